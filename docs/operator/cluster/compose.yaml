# Three nodes behind HAProxy. PostgreSQL and the bucket are your own. See ../cluster.md.
# Set your domain here and in haproxy.cfg. Put the files that both name into ./secrets, readable for the user 10001.
# Then: docker compose up --detach; docker compose exec node1 posthouse-relay doctor
x-environment: &environment
  POSTHOUSE_DOMAIN: a.example
  POSTHOUSE_PUBLIC_URL: https://a.example
  POSTHOUSE_REGISTRATION: invite
  POSTHOUSE_HTTP_LISTEN: "[::]:8443"
  POSTHOUSE_HTTP_CERTIFICATE: /etc/posthouse/tls.crt
  POSTHOUSE_HTTP_KEY: /etc/posthouse/tls.key
  POSTHOUSE_HTTP_TRUSTED_PROXIES: private # only the balancer reaches the nodes
  POSTHOUSE_PEERS_LISTEN: "[::]:6481"
  # Other relays try the port of each node. Only the owner answers.
  POSTHOUSE_PEERS_ANNOUNCE: /dns/a.example/tcp/6491,/dns/a.example/tcp/6492,/dns/a.example/tcp/6493
  POSTHOUSE_STORE_URL: postgres://posthouse@db1.internal,db2.internal,db3.internal/posthouse?sslmode=verify-full&sslrootcert=/etc/posthouse/postgres-ca.pem
  POSTHOUSE_STORE_PASSWORD_FILE: /etc/posthouse/postgres.password
  POSTHOUSE_STORE_SECRET_FILE: /etc/posthouse/store.secret
  POSTHOUSE_MEDIA_STORE: s3://posthouse/files
  POSTHOUSE_MEDIA_REGION: eu-central-1 # or POSTHOUSE_MEDIA_ENDPOINT, for another service than Amazon's
  POSTHOUSE_MEDIA_ACCESS_KEY_FILE: /etc/posthouse/s3.key
  POSTHOUSE_CLUSTER_LISTEN: "[::]:6483"

x-service: &service
  image: posthouse-relay:0.4.0-dev
  user: "10001:10001"
  restart: unless-stopped
  stop_grace_period: 60s
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  ulimits:
    nofile: 65536 # one for each connection

services:
  node1:
    <<: *service
    environment:
      <<: *environment
      POSTHOUSE_CLUSTER_ANNOUNCE: node1:6483
    volumes:
      - ./secrets:/etc/posthouse:ro
      - node1:/var/lib/posthouse
    ports:
      - "6491:6481"
  node2:
    <<: *service
    environment:
      <<: *environment
      POSTHOUSE_CLUSTER_ANNOUNCE: node2:6483
    volumes:
      - ./secrets:/etc/posthouse:ro
      - node2:/var/lib/posthouse
    ports:
      - "6492:6481"
  node3:
    <<: *service
    environment:
      <<: *environment
      POSTHOUSE_CLUSTER_ANNOUNCE: node3:6483
    volumes:
      - ./secrets:/etc/posthouse:ro
      - node3:/var/lib/posthouse
    ports:
      - "6493:6481"
  # It reads the database, whether node1 runs or not, and restores into the folder of node1. See ../backup.md.
  backups:
    <<: *service
    command: [backup, daily, /backups, --keep=7]
    environment:
      <<: *environment
      POSTHOUSE_CLUSTER_ANNOUNCE: node1:6483
    volumes:
      - ./secrets:/etc/posthouse:ro
      - node1:/var/lib/posthouse
      - backups:/backups
    depends_on: [node1]
  balancer:
    <<: *service
    image: haproxy:lts
    volumes:
      - ./secrets:/etc/posthouse:ro
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    ports:
      - "443:8443"

# Without IPv6 in this network, Docker shows all clients that come by IPv6 under one address, and they share its limits.
networks:
  default:
    enable_ipv6: true

# Each node keeps a copy of the keys. After a restore of the database they are the only current ones.
volumes:
  node1:
  node2:
  node3:
  backups:
