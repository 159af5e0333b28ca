#!/bin/sh
# Runs contract-diff.jar, which lies beside this script or at $CONTRACT_DIFF_JAR, with JVM options for a short run.
# "contract-diff.sh archive BEFORE AFTER" records the classes of that comparison in a class-data archive beside the jar, from which later runs start
# faster. The JVM ignores an archive of another jar or JDK: make it again after an upgrade.
set -eu
jar=${CONTRACT_DIFF_JAR:-$(dirname "$0")/contract-diff.jar}
if [ ! -f "$jar" ]; then
  echo "$jar is missing: put contract-diff.jar beside this script, or set CONTRACT_DIFF_JAR" >&2
  exit 2
fi
case $jar in /*) ;; *) jar=$PWD/$jar ;; esac
archive=${jar%.jar}.jsa

if [ "${1:-}" = archive ]; then
  shift
  trap 'rm -f "$archive.loaded" "$archive.classes" "$archive.new"' EXIT
  java -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList="$archive.loaded" -jar "$jar" "$@" > /dev/null || [ $? = 1 ] || exit 2
  # A static archive, because a dynamic one leaves out picocli, whose class files are too old.
  # A lambda for one of its interfaces would keep every class that implements that interface out of this one too.
  grep -v '^@lambda-proxy.*picocli' "$archive.loaded" > "$archive.classes"
  java -Xshare:dump -Xlog:disable -XX:SharedClassListFile="$archive.classes" -XX:SharedArchiveFile="$archive.new" -cp "$jar" || exit 2
  mv -f "$archive.new" "$archive"
  exit
fi

set -- -jar "$jar" "$@"
if [ -f "$archive" ]; then set -- -XX:SharedArchiveFile="$archive" "$@"; fi
# No collector is named: one in JDK_JAVA_OPTIONS would clash with it, and the default, G1, also takes objects from the archive.
# With this young generation most runs never collect; on a small machine the JVM would warn of it in the middle of the report.
# JDK 25 would warn there of a stale archive, too.
exec java -XX:TieredStopAtLevel=1 -XX:C1MaxInlineSize=10 -Xmn128m '-Xlog:gc*=off,cds*=off' -XX:-UsePerfData "$@"
