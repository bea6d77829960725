# A cluster of three nodes behind HAProxy. You provide PostgreSQL and the S3 bucket. See ../cluster.md.
# 1. Set your domain here and in haproxy.cfg.
# 2. Put the secret files that this file and haproxy.cfg refer to in ./secrets, and make them readable by user 10001.
# 3. Run: docker compose up --detach; docker compose exec node1 posthouse-relay doctor
# To let all nodes carry messages, split the store into shards: docker compose stop; docker compose run --rm shards
x-environment: &environment
  POSTHOUSE_DOMAIN: a.example
  POSTHOUSE_PUBLIC_URL: https://a.example
  POSTHOUSE_REGISTRATION: invite
  POSTHOUSE_HTTP_LISTEN: "[::]:8443"
  POSTHOUSE_HTTP_CERTIFICATE: /etc/posthouse/tls.crt
  POSTHOUSE_HTTP_KEY: /etc/posthouse/tls.key
  POSTHOUSE_HTTP_TRUSTED_PROXIES: private # only the load balancer can reach the nodes
  POSTHOUSE_PEERS_LISTEN: "[::]:6481"
  # Other relays try each node's port. Only the current owner node answers.
  POSTHOUSE_PEERS_ANNOUNCE: /dns/a.example/tcp/6491,/dns/a.example/tcp/6492,/dns/a.example/tcp/6493
  POSTHOUSE_STORE_URL: postgres://posthouse@db1.internal,db2.internal,db3.internal/posthouse?sslmode=verify-full&sslrootcert=/etc/posthouse/postgres-ca.pem
  # Further database servers for the shards. Without them, the shards are on the server above.
  # POSTHOUSE_STORE_SERVERS: '{ one = "postgres://posthouse@db4.internal,db5.internal,db6.internal/posthouse?sslmode=verify-full&sslrootcert=/etc/posthouse/postgres-ca.pem" }'
  POSTHOUSE_STORE_PASSWORD_FILE: /etc/posthouse/postgres.password
  POSTHOUSE_STORE_SECRET_FILE: /etc/posthouse/store.secret
  POSTHOUSE_MEDIA_STORE: s3://posthouse/files
  POSTHOUSE_MEDIA_REGION: eu-central-1 # or POSTHOUSE_MEDIA_ENDPOINT for a provider other than Amazon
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
    nofile: 65536 # each connection needs a file descriptor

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
  # Backups read the database directly, so node1 need not be running. A restore writes to node1's data folder.
  # See ../backup.md.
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
  # Splits the store into shards, or changes their number. It runs only when you ask for it, and all nodes must be stopped.
  shards:
    <<: *service
    profiles: [tools]
    restart: "no"
    command: [migrate, --shards=3]
    environment:
      <<: *environment
      POSTHOUSE_CLUSTER_ANNOUNCE: node1:6483
    volumes:
      - ./secrets:/etc/posthouse:ro
      - node1:/var/lib/posthouse
  balancer:
    <<: *service
    image: haproxy:lts
    volumes:
      - ./secrets:/etc/posthouse:ro
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    ports:
      - "443:8443"

# Without IPv6 on this network, all IPv6 clients would appear to have the same address, and would share its limits.
networks:
  default:
    enable_ipv6: true

# Each node keeps a copy of the relay's keys. After a database restore, these are the only up-to-date copies.
volumes:
  node1:
  node2:
  node3:
  backups:
