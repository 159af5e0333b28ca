#!/bin/bash
# The first process in a sandbox. Arguments: START_MARKER CHECKOUT SCRIPT [GRACE_TENTHS_OF_A_SECOND].
# Standard input holds the script's variables, each terminated by NUL, and then an empty one. Unlike arguments, no other process can see them there.
agwp_variables=()
while :; do
  # Input that ends early means that the worker has not finished the sandbox.
  IFS= read -r -d '' agwp_variable || exit
  [ -n "$agwp_variable" ] || break
  agwp_variables+=("$agwp_variable")
done
cd "$2" || exit
# Whatever happens after this line is the script's result, and not a failure of the sandbox.
echo "$1"

# The interpreter is an argument, because the script's variables can include BASH.
agwp_run() {
  export "${agwp_variables[@]}"
  exec "$1" -eo pipefail "$2" < /dev/null 2>&1
}

# Without a process namespace of its own, the worker finds and stops the script's processes.
if [ -z "$4" ] || [ $$ != 1 ]; then
  agwp_run "$BASH" "$3"
fi

# shellcheck disable=SC2317,SC2329 # The trap calls it.
agwp_stop() {
  kill -TERM -1
  for ((agwp_waited = 0; agwp_waited < agwp_grace; agwp_waited++)); do
    kill -0 -1 || break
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
# When this process exits, the kernel kills all others in the namespace.
wait "$agwp_script"
