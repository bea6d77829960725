#!/usr/bin/env bash
# make.sh PROGRAMS FOLDER: creates test data with the programs of a release: two relays, three users and a group, in FOLDER.
set -euo pipefail
programs=$1 folder=$2
mkdir -p "$folder"/{a.localhost,b.localhost,people}
printf '"a.localhost" = "http://127.0.0.1:46480"\n"b.localhost" = "http://127.0.0.1:47480"\n' > "$folder/overrides.toml"
pids=()
trap 'kill "${pids[@]}"; wait' EXIT
serve() {
    cat > "$folder/$1/relay.toml" <<TOML
domain = "$1"
data = '$folder/$1/data'
public_url = "http://127.0.0.1:$2"
[http]
listen = "127.0.0.1:$2"
[peers]
listen = "127.0.0.1:$3"
overrides = '$folder/overrides.toml'
TOML
    "$programs/posthouse-relay" serve --config "$folder/$1/relay.toml" > "$folder/$1/out" 2> "$folder/$1/log" &
    pids+=($!)
    timeout 20 sh -c "until grep -q ready $folder/$1/out; do sleep 0.1; done"
}
serve a.localhost 46480 46481
serve b.localhost 47480 47481
as() {
    local name=$1; shift
    POSTHOUSE_HOME="$folder/people/$name" POSTHOUSE_PASSPHRASE="the passphrase of $name" "$programs/posthouse" --json "$@"
}
# Her words open her backup.
as alice register alice@a.localhost --relay http://127.0.0.1:46480 |
    sed -n 's/.*"recovery_code":"\([^"]*\)".*/\1/p' >"$folder/alice.words"
as bob register bob@a.localhost --relay http://127.0.0.1:46480
as carol register carol@b.localhost --relay http://127.0.0.1:47480
for name in bob@a.localhost carol@b.localhost; do as alice send $name "hello"; done
as bob inbox; as carol inbox
as bob accept alice@a.localhost; as carol accept alice@a.localhost
as bob send alice@a.localhost "hello yourself"; as carol send alice@a.localhost "hello yourself"
as alice inbox
as alice room create Garden bob@a.localhost carol@b.localhost
for _ in 1 2 3; do for name in bob carol alice; do as $name inbox > /dev/null; done; done
as alice send Garden "the tulips are out"; as bob inbox; as carol inbox
as bob send Garden "at last"; as carol send Garden "and the beans?"
for name in alice bob carol; do as $name inbox; done
as alice backup create "$folder/people/alice.backup"
# Waits at the relay for Carol.
as bob send carol@b.localhost "are you there?"
kill "${pids[@]}"
wait
trap - EXIT

for domain in a.localhost b.localhost; do
    mv "$folder/$domain/data" "$folder/data"
    rm -r "${folder:?}/$domain"
    mv "$folder/data" "$folder/$domain"
done
for name in alice bob carol; do mv "$folder/people/$name/default" "$folder/$name"; done
mv "$folder/people/alice.backup" "$folder/"
rm -r "$folder/people" "$folder/overrides.toml" "$folder"/*/*.lock "$folder"/*/*-shm
