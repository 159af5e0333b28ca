#!/bin/bash
# The first process in a sandbox. Arguments: START_MARKER CHECKOUT SCRIPT [GRACE_TENTHS_OF_A_SECOND].
# Standard input holds records that are terminated by NUL: one that is empty unless the check has services, the script's variables, and an empty one.
# Unlike arguments, no other process can see them there.
IFS= read -r -d '' agwp_services || exit
agwp_marker=$1
agwp_variables=()
while :; do
  # Input that ends early means that the worker has not finished the sandbox.
  IFS= read -r -d '' agwp_variable || exit
  [ -n "$agwp_variable" ] || break
  agwp_variables+=("$agwp_variable")
done
cd "$2" || exit
# Whatever happens after this line is the result of the script or a service, and not a failure of the sandbox.
echo "$1"

# The interpreter is an argument, because the script's variables can include BASH.
agwp_run() {
  export "${agwp_variables[@]}"
  exec "$1" -eo pipefail "${@:2}" < /dev/null 2>&1 3>&-
}

# Writes each line as "START_MARKER ID TEXT", in chunks that every system writes to a pipe atomically.
agwp_relay() {
  local LC_ALL=C
  while IFS= read -r -n 400 agwp_chunk; do
    printf '%s %s %s\n' "$agwp_marker" "$1" "$agwp_chunk"
  done
}

# Starts a background command for each pair of records ID and SCRIPT, up to an empty record. Its last line of output is "START_MARKER STATUS".
agwp_serve() {
  set -m
  while IFS= read -r -d '' agwp_id || return; [ -n "$agwp_id" ]; do
    IFS= read -r -d '' agwp_command || return
    { (agwp_run "$BASH" -c -- "$agwp_command" bash); printf '\n%s %s\n' "$agwp_marker" $?; } | agwp_relay "$agwp_id" >&3 &
  done
  set +m
}

# Exits with the script's status. With services, the worker first tests them again.
agwp_finish() {
  if [ -n "$agwp_services" ]; then
    echo "$agwp_marker ended" >&3
    agwp_serve
  fi
  exit "$1"
}

# Where there is no /proc, the worker cannot find an orphan that has overwritten its environment, as Redis does.
# shellcheck disable=SC2317,SC2329 # The trap calls it.
agwp_end_services() {
  for agwp_group in $(jobs -p); do
    kill -TERM -- "-$agwp_group"
  done
}

if [ -n "$agwp_services" ]; then
  # Standard error carries the output of services, apart from the script's.
  exec 3>&2 2> /dev/null
  [ -e /proc/self ] || trap agwp_end_services EXIT
  agwp_serve || exit
fi

# Without a process namespace of its own, the worker finds and stops the script's processes.
if [ -z "$4" ] || [ $$ != 1 ]; then
  [ -n "$agwp_services" ] || agwp_run "$BASH" "$3"
  # The script's grace period lasts while this process lives.
  trap : TERM
  (agwp_run "$BASH" "$3")
  agwp_finish $?
fi

# shellcheck disable=SC2317,SC2329 # The trap calls it.
agwp_stop() {
  kill -TERM -1
  # Services get no grace period beyond that of the script's process group.
  agwp_awaited=${agwp_services:+$agwp_script}
  for ((agwp_waited = 0; agwp_waited < agwp_grace; agwp_waited++)); do
    kill -0 -- "-${agwp_awaited:-1}" || break
    sleep 0.1
  done
  exit 143
}

agwp_grace=$4
trap agwp_stop USR1
# Without job control, background commands would ignore SIGINT. Its messages are not the script's output.
exec 2> /dev/null
set -m
agwp_run "$BASH" "$3" &
agwp_script=$!
# Standard input ends when the worker stops the check, or has died.
{ read -r; kill -USR1 1; } <&0 &
agwp_watcher=$!
wait "$agwp_script"
agwp_status=$?
kill -KILL "$agwp_watcher"
wait "$agwp_watcher"
# When this process exits, the kernel kills all others in the namespace.
agwp_finish "$agwp_status"
