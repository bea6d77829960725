#!/bin/sh
# Root runs the commands for operators as the user of the relay, and with its configuration. Files that belong to root would
# keep the relay from starting. The user gets the right to use port 443, as the service has it.
program=/usr/libexec/posthouse-relay
[ "$(id -u)" = 0 ] || exec "$program" "$@"
export POSTHOUSE_CONFIG="${POSTHOUSE_CONFIG-/etc/posthouse/relay.toml}"
exec setpriv --reuid posthouse --regid posthouse --init-groups \
    --inh-caps +net_bind_service --ambient-caps +net_bind_service "$program" "$@"
