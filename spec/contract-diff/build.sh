#!/bin/sh
# Builds contract-diff.jar unless the cache has a jar of the same sources, and prints its path. With --print-path it builds nothing.
set -eu
case "$*" in
  '' | --print-path) ;;
  *) echo 'Usage: build.sh [--print-path]' >&2; exit 2 ;;
esac
cd "$(dirname "$0")/../.."

sources() {
  find .mvn pom.xml spec/openapi.yaml spec/src/main spec/attestation/src/main spec/contract-diff/src/main -type f | LC_ALL=C sort
  # Maven reads the pom of every module, even of those that it does not build.
  sed -n 's|^    <module>\(.*\)</module>.*|\1/pom.xml|p' pom.xml
}

fail() {
  echo "contract-diff: $1" >&2
  exit 2
}

build() {
  command -v mvn > /dev/null || fail 'mvn is not on the PATH. Install Maven and JDK 17 or later to build the tool.'
  echo "contract-diff: building $jar"
  mkdir -p "$cache"
  # Building in a private copy and renaming the result lets concurrent runs share the cache.
  scratch=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$scratch"' EXIT
  trap 'exit 2' INT TERM
  sources | tar -cf - -T - | tar -xf - -C "$scratch"
  # The variable CI would activate the profile for AGWP's own checks.
  (cd "$scratch" && unset CI && mvn --batch-mode --quiet -Dmaven.test.skip -pl spec/contract-diff -am package) ||
    fail 'the build failed; see the Maven output above.'
  mv -f "$scratch/spec/contract-diff/target/contract-diff.jar" "$jar"
}

cache=${XDG_CACHE_HOME:-$HOME/.cache}/agwp
jar=$cache/contract-diff-$(sources | xargs cksum | cksum | cut -d ' ' -f 1).jar
if [ "$*" != --print-path ] && [ ! -f "$jar" ]; then build >&2; fi
echo "$jar"
