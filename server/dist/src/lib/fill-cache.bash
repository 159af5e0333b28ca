# shellcheck shell=bash
# "fill-cache.bash NAME FILE" writes the class-data archive of a command to the working directory, which is the user's cache.
# A launcher starts this script in the background.
set -eu
name=$1 archive=$2

# An inherited descriptor could keep a pipe open or a file locked. Unlike sh, bash can close those above 9.
for path in /dev/fd/*; do
  descriptor=${path##*/}
  if [ "$descriptor" -gt 2 ]; then eval "exec $descriptor>&-"; fi
done

is_due() {
  [ ! -e training ] && [ ! -e "$archive" ] && [ ! -e "$archive.tried" ]
}

# Training needs up to 1 GB, which must not push a small container over its limit. The default heap is a quarter of the available memory.
has_memory() {
  [[ $("$JAVA_HOME/bin/java" -XX:+PrintCommandLineFlags -version) =~ MaxHeapSize=([0-9]+) ]] && ((BASH_REMATCH[1] >= 450 << 20))
}

# Expires the lock of a killed run, and the markers that limit each archive to one attempt per hour.
find . -maxdepth 1 \( -name training -o -name '*.jsa.*' \) -mmin +60 -exec rm -rf {} +
is_due || exit 0
# The command starts first, and a container that exists for one short command ends before any work is done.
sleep 3
if ! is_due || ! mkdir -m 700 training; then exit 0; fi
trap 'rm -rf training' EXIT
trap 'exit 1' HUP TERM

umask 077
if has_memory && HOME=$PWD/training TMPDIR=$PWD/training sh "${0%/*}/train.sh" "$name" "$PWD/$archive"; then
  # Keeps the command's two newest archives.
  # shellcheck disable=SC2012 # The names contain no special characters.
  ls -t "$name"-java*.jsa | tail -n +3 | xargs rm -f
fi
touch "$archive.tried"
