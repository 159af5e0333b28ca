#!/bin/sh
# Writes the class-data archives of all commands beside this file, for the Java that the launchers select. Needs git and bash.
# "train.sh NAME FILE" writes only that of one command, to an absolute path.
set -eu
_agwp_lib=$(dirname -- "$(readlink -f -- "$0")")
bin=${_agwp_lib%/*}/bin
if [ $# = 0 ] && [ ! -w "$_agwp_lib" ]; then
  echo "train.sh needs write access to $_agwp_lib." >&2
  exit 1
fi
scratch=$(mktemp -d)
services='' partial=''
trap 'stop_services; rm -rf "$scratch" "$partial"' EXIT
trap 'exit 1' HUP INT TERM

fail() {
  cat "$1" >&2
  exit 1
}

stop_services() {
  for service in $services; do
    kill "$service" 2> /dev/null || true
    wait "$service" || true
  done
  services=''
}

# recorded LIST NAME ARGUMENT... replaces the current shell with a command, which lists the classes that it loads in NAME.LIST.loaded.
recorded() {
  export JAVA_OPTS="-Xshare:off -Xmx256m -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=$2.$1.loaded"
  program=$bin/$2
  shift 2
  exec "$program" "$@"
}

# record STATUS LIST NAME ARGUMENT... runs a command, which must exit with STATUS.
record() {
  expected=$1 status=0
  shift
  (recorded "$@") > output 2> errors || status=$?
  [ "$status" = "$expected" ] || { cat output >&2; fail errors; }
}

record_comparison() {
  cat > before.yaml <<'END'
openapi: 3.0.3
info: {title: Shop, version: 1.0.0}
paths:
  /orders/{id}:
    put:
      operationId: putOrder
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, pattern: '^[a-z]+$'}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
      responses:
        '200': {description: The order., content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
components:
  schemas:
    Order:
      type: object
      required: [state]
      properties:
        state: {type: string, enum: [open, paid]}
        quantity: {type: integer, maximum: 500}
        note: {type: string}
        items: {type: array, items: {oneOf: [{type: string}, {type: integer}]}}
END
  sed 's/500/100/; s/paid/sent/; s/a-z/a-f/; s/note:/comment:/; s/The order/An order/' before.yaml > after.yaml
  record 1 compare contract-diff before.yaml after.yaml
}

# Runs a gate with a temporary server and worker. The token keeps other users of the machine from sending commands to that worker.
record_gate() {
  # shellcheck disable=SC2046 # The output is a list of names.
  unset $(git rev-parse --local-env-vars) $(env | grep -Eo '^(AGWP|OTEL)_[A-Z0-9_]+') GITHUB_BASE_REF
  export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
  echo 'checks: {test: {run: exit 0, inputs: ["*.txt"]}}' > checks.yaml
  echo input > input.txt
  git init --quiet
  git add checks.yaml input.txt
  git -c user.name=Training -c user.email=training@example.com commit --quiet --message Training
  record 0 token agwp-server token create --db jdbc:sqlite:agwp.db --principal training --scope enqueue,work,read
  AGWP_TOKEN=$(grep ^agwp_ output)
  mkfifo address
  recorded serve agwp-server serve --port 0 > address 2> server.log &
  services=$!
  read -r _ _ _ AGWP_SERVER < address || fail server.log
  export AGWP_TOKEN AGWP_SERVER
  recorded check ag-worker --queue checks --run-checks --checkout . --sandbox none > worker.log 2>&1 &
  services="$! $services"
  record 0 gate agwp gate --timeout 5m
  record 0 list agwp jobs list
  record 0 lease ag-lease --repo training --path input.txt -- true
  stop_services
}

# dump NAME FILE archives the recorded classes of a command.
dump() {
  # The server's jar also runs local gates.
  if [ "$1" = agwp-server ]; then lists='ag*.loaded'; else lists="$1.*.loaded"; fi
  # The archive is static, because a dynamic one omits picocli, whose class files are too old.
  # An entry for a lambda or a constant pool makes the JVM link the classes of picocli, and then omit them too.
  # The IDs of several lists would collide, and only the classes of other class loaders need them.
  # shellcheck disable=SC2086 # $lists is a pattern.
  awk '/^@(lambda-proxy.*|cp )picocli| source: / { next } { sub(/ id: [0-9]+$/, "") } !seen[$0]++' $lists > classes
  JAVA_OPTS='-Xshare:dump -XX:SharedClassListFile=classes -XX:SharedArchiveFile=archive' "$bin/$1" > output 2>&1 || fail output
  # The JVM can crash on an incomplete archive, so the archive gets its name atomically, and only when it is on disk.
  partial=$2.$$
  mv archive "$partial"
  sync "$partial"
  mv -f "$partial" "$2"
  echo "Wrote $2"
}

settings=$(JAVA_OPTS='-Xshare:auto -XshowSettings:properties -version' "$bin/agwp" 2>&1) || { echo "$settings" >&2; exit 1; }
_agwp_java_home=$(echo "$settings" | sed -n 's/^ *java[.]home = //p')
_agwp_major=$(echo "$settings" | sed -n 's/^ *java[.]specification[.]version = //p')
# A version manager could select another Java in the scratch directory.
export JAVA_HOME="$_agwp_java_home"
cd "$scratch"

if [ $# != 0 ]; then
  if [ "$1" = contract-diff ]; then record_comparison; else record_gate; fi
  dump "$@"
  exit
fi

# shellcheck source=server/dist/src/lib/class-data.sh disable=SC1091
. "$_agwp_lib/class-data.sh"
record_comparison
record_gate
for _agwp_program in agwp agwp-server ag-worker ag-lease contract-diff; do
  remove_installed_archives
  dump "$_agwp_program" "$(installed_archive)"
done
