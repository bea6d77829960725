# A single relay for Docker or Podman. Set your domain, and then run: docker compose up --detach
# Run operator commands like this: docker compose exec relay posthouse-relay invite --link
services:
  relay:
    image: &image posthouse-relay:0.4.0-dev
    environment: &environment
      POSTHOUSE_DOMAIN: a.example
      POSTHOUSE_PUBLIC_URL: https://a.example
      POSTHOUSE_REGISTRATION: invite
      POSTHOUSE_HTTP_LISTEN: "[::]:8443"
      POSTHOUSE_HTTP_TRUSTED_PROXIES: ""
      POSTHOUSE_PEERS_LISTEN: "[::]:6481"
      POSTHOUSE_ACME_AUTHORITY: letsencrypt # setting this accepts the authority's terms of service
    ports:
      - "443:8443"
      - "6481:6481/tcp"
      - "6481:6481/udp"
      - "3478:3478/tcp" # calls
      - "3478:3478/udp"
    volumes:
      - data:/var/lib/posthouse
    healthcheck:
      test: ["CMD", "posthouse-relay", "metrics"]
    restart: unless-stopped
    stop_grace_period: 60s
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
    ulimits:
      nofile: 65536 # each connection needs a file descriptor
  # backup.md explains how to copy a backup out and how to restore it.
  backups:
    image: *image
    command: [backup, daily, /backups, --keep=7]
    environment: *environment
    volumes:
      - data:/var/lib/posthouse
      - backups:/backups
    depends_on: [relay]
    network_mode: none
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges]

# Without IPv6 on this network, all IPv6 clients would appear to have the same address, and would share its limits.
networks:
  default:
    enable_ipv6: true

volumes:
  data:
  backups:
