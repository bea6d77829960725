#!/bin/sh
# When root runs a command, this script runs it as the relay's system user and with the relay's configuration, because files
# owned by root would keep the relay from starting. Like the service, the command is allowed to use port 443.
program=/usr/libexec/posthouse-relay
[ "$(id -u)" = 0 ] || exec "$program" "$@"
export POSTHOUSE_CONFIG="${POSTHOUSE_CONFIG-/etc/posthouse/relay.toml}"
exec setpriv --reuid posthouse --regid posthouse --init-groups \
    --inh-caps +net_bind_service --ambient-caps +net_bind_service "$program" "$@"
