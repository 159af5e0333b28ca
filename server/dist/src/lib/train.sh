#!/bin/sh
# Writes the class-data archives of agwp and contract-diff beside this file, for the Java that their launchers select. Needs git and bash.
set -eu
lib=$(dirname -- "$(readlink -f -- "$0")")
bin=${lib%/*}/bin
if [ ! -w "$lib" ]; then
  echo "train.sh needs write access to $lib." >&2
  exit 1
fi
java=$(JAVA_OPTS=--version "$bin/agwp")
major=$(echo "$java" | sed -En '1s/^[^ ]+ ([0-9]+).*/\1/p')
scratch=$(mktemp -d)
server=
trap '[ -z "$server" ] || { kill "$server" && wait; } || true; rm -rf "$scratch" "$lib"/*.jsa.$$' EXIT
trap 'exit 1' INT TERM
cd "$scratch"

# record STATUS NAME ARGUMENT... runs a command, which must exit with STATUS, and archives the classes that it loaded.
record() {
  expected=$1 name=$2 status=0
  shift 2
  JAVA_OPTS="-Xshare:off -XX:DumpLoadedClassList=$name.loaded" "$bin/$name" "$@" > log 2>&1 || status=$?
  [ "$status" = "$expected" ] || { cat log >&2; exit 1; }
  # The archive is static, because a dynamic one omits picocli, whose class files are too old.
  # An entry for a lambda or a constant pool makes the JVM link the classes of picocli, and then omit them too.
  grep -Ev '^@(lambda-proxy.*|cp )picocli' "$name.loaded" > "$name.classes"
  JAVA_OPTS="-Xshare:dump -XX:SharedClassListFile=$name.classes -XX:SharedArchiveFile=$name.jsa" "$bin/$name" > log 2>&1 || { cat log >&2; exit 1; }
  # The second move is atomic, so a command that starts meanwhile never reads part of an archive.
  archive=$lib/$name-java$major.jsa
  mv "$name.jsa" "$archive.$$"
  mv -f "$archive.$$" "$archive"
  echo "Wrote $archive"
}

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
record 1 contract-diff before.yaml after.yaml

# A plan loads the HTTP client and the JSON mapper, which the other subcommands also use.
# shellcheck disable=SC2046 # The output is a list of names.
unset $(git rev-parse --local-env-vars) $(env | grep -Eo '^(AGWP|OTEL)_[A-Z0-9_]+')
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
echo 'checks: {test: {run: exit 0}}' > checks.yaml
git init --quiet
git add checks.yaml
git -c user.name=Training -c user.email=training@example.com commit --quiet --message Training
mkfifo address
"$bin/agwp-server" serve --port 0 > address 2> server.log &
server=$!
read -r _ _ _ url < address || { cat server.log >&2; exit 1; }
record 0 agwp gate --plan --server "$url" checks.yaml
