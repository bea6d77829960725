#!/usr/bin/env bash
# make.sh PROGRAMS FOLDER: creates test data with the programs of a release: two relays, four users and their groups, in FOLDER.
# The store of b.localhost is in the empty PostgreSQL database whose URL is in DATABASE. The script also needs Node.js.
set -euo pipefail
programs=$1 folder=$2
mkdir -p "$folder"/{a.localhost,b.localhost,people}
# The secret of all stores in tests.
printf 'the secret that all nodes of a test share' >"$folder/people/store.secret"
chmod 600 "$folder/people/store.secret"
printf '"a.localhost" = "http://127.0.0.1:26480"\n"b.localhost" = "http://127.0.0.1:27480"\n' > "$folder/overrides.toml"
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
[media]
days = 3650
[limits]
retention_days = 3650
[directory]
enabled = true
colleagues = false
${4:-}
TOML
    "$programs/posthouse-relay" serve --config "$folder/$1/relay.toml" > "$folder/$1/out" 2> "$folder/$1/log" &
    pids+=($!)
    timeout 20 sh -c "until grep -qs ready $folder/$1/out; do sleep 0.1; done"
}
serve a.localhost 26480 26481
serve b.localhost 27480 27481 "[store]
url = '$DATABASE'
secret_file = '$folder/people/store.secret'"
as() {
    local name=$1; shift
    POSTHOUSE_HOME="$folder/people/$name" POSTHOUSE_PASSPHRASE="the passphrase of $name" "$programs/posthouse" --json "$@"
}
admin() { "$programs/posthouse-relay" "$@" --config "$folder/a.localhost/relay.toml"; }
# number NAME CHAT TEXT: prints the number of the message with this text.
number() { as "$1" history "$2" | sed -n "/$3/s/.*\"local\":\([0-9]*\).*/\1/p"; }
settle() { for _ in 1 2 3; do for name; do as "$name" inbox >/dev/null; done; done; }
words() { sed -n 's/.*"recovery_code":"\([^"]*\)".*/\1/p'; }
url() { sed -n 's/.*"url":"\([^"]*\)".*/\1/p'; }
# Her words open her backup.
as alice register alice@a.localhost --relay http://127.0.0.1:26480 | words >"$folder/alice.words"
as bob register bob@a.localhost --relay http://127.0.0.1:26480
as carol register carol@b.localhost --relay http://127.0.0.1:27480
for name in bob@a.localhost carol@b.localhost; do as alice send $name "hello"; done
as bob inbox; as carol inbox
as bob accept alice@a.localhost; as carol accept alice@a.localhost
as bob send alice@a.localhost "hello yourself"; as carol send alice@a.localhost "hello yourself"
as alice inbox
as alice room create Garden bob@a.localhost carol@b.localhost
settle bob carol alice
as alice send Garden "the tulips are out"; as bob inbox; as carol inbox
as bob send Garden "at last"; as carol send Garden "and the beans?"
for name in alice bob carol; do as $name inbox; done
# Each file contains its name, 3,000 times. Bob has saved the first, and the last is for a draft.
for name in seeds harvest tools pruning; do for _ in $(seq 3000); do echo $name.txt; done >"$folder/people/$name.txt"; done
as alice send bob@a.localhost --file "$folder/people/seeds.txt"
as alice send carol@b.localhost --file "$folder/people/harvest.txt"
as carol send alice@a.localhost --file "$folder/people/tools.txt"
as bob save "$(number bob alice@a.localhost seeds.txt)" --to "$folder/people/saved"
# Dora moves to Alice's relay, and her group with her.
as dora register dora@b.localhost --relay http://127.0.0.1:27480 | words >"$folder/people/dora.words"
as dora send alice@a.localhost "hello"; as alice inbox; as alice accept dora@b.localhost
as dora room create Shed alice@a.localhost
settle dora alice
as dora send Shed "before the move"
as dora account move dora@a.localhost --relay http://127.0.0.1:26480 --yes <"$folder/people/dora.words"
settle dora alice
# A group follows a team.
admin teams create Growers
admin teams add Growers alice bob
as alice room create Greenhouse
as alice room teams Greenhouse Growers
settle alice bob
as alice send me "buy twine"
mkdir "$folder/people/export"
printf 'the old plan' >"$folder/people/export/plan.pdf"
printf '15/03/2024, 10:05 - Bob: zinnias?\n15/03/2024, 10:06 - Alice: plan.pdf (file attached)\n' \
    >"$folder/people/export/WhatsApp Chat with Bob.txt"
as alice import "$folder/people/export" --me Alice --yes
# A group has history for newcomers, an invite link and a webhook. Its message is pinned, so that newcomers get it at any age.
as bob room create Orchard alice@a.localhost
as bob room history Orchard 30d
settle alice bob
as alice send Orchard "@bob the apples are ripe"
settle bob
as bob pin "$(number bob Orchard 'are ripe')"
as bob react "$(number bob Orchard 'are ripe')" apple
as bob room link Orchard | url >"$folder/orchard.link"
as bob webhook create Orchard | url >"$folder/orchard.webhook"
# Bob misses a call, which Alice can start only once she is connected.
{ sleep 5 && echo '{"jsonrpc":"2.0","id":1,"method":"call_start","params":{"with":"bob@a.localhost"}}' && sleep 2; } |
    as alice rpc | grep call-session
admin people add scarecrow --bot
admin people set dora --alias dora.roth
settle dora bob alice
# Bob has a draft with a file.
export POSTHOUSE_HOME=$folder/people/bob POSTHOUSE_PASSPHRASE="the passphrase of bob"
"$programs/posthouse-desktop" --no-window | {
    trap '"$programs/posthouse-desktop" --quit' EXIT
    read -r address
    node "$(dirname "$0")/../../app/tests/released-draft.mjs" "$address" alice@a.localhost "$folder/people/pruning.txt"
}
as alice backup create "$folder/people/alice.backup"
# Waits at the relay for Carol.
as bob send carol@b.localhost "are you there?"
admin backup create "$folder/a.localhost.backup"
kill "${pids[@]}"
wait
trap - EXIT
# Older versions of psql do not know the commands with a backslash.
dump() { pg_dump --no-owner --no-privileges --inserts "$DATABASE" | grep -v '^\\'; }
dump >"$folder/b.localhost.sql"
"$programs/posthouse-relay" migrate --shards 2 --config "$folder/b.localhost/relay.toml"
dump >"$folder/b.localhost.shards.sql"

for domain in a.localhost b.localhost; do
    mv "$folder/$domain/data" "$folder/data"
    rm -r "${folder:?}/$domain"
    mv "$folder/data" "$folder/$domain"
done
for name in alice bob carol dora; do mv "$folder/people/$name/default" "$folder/$name"; done
mv "$folder"/people/{alice.backup,export} "$folder/"
rm -rf "$folder/people" "$folder/bob/desktop" "$folder/overrides.toml" "$folder"/*/*.lock "$folder"/*/*-shm
