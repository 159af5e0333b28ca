#!/bin/sh
# The entry point of .pre-commit-hooks.yaml: pre-commit-entry.sh DOCUMENT [OPTION...].
# It reads the working tree, because pre-commit stashes unstaged changes during a commit.
set -eu
export GIT_NO_REPLACE_OBJECTS=1
here=$(dirname "$0")
document=${1:-}
# pre-commit hides the output of a hook that passes, so a misspelled path must fail.
if ! git --literal-pathspecs ls-files --error-unmatch -- "$document" > /dev/null 2>&1; then
  echo "contract-diff: git does not track '$document'. In .pre-commit-config.yaml, start the hook's args with the path of the OpenAPI document." >&2
  exit 2
fi
shift

base=HEAD
if [ -n "${PRE_COMMIT_FROM_REF:-}" ] && ! base=$(git merge-base "$PRE_COMMIT_FROM_REF" HEAD); then
  echo "contract-diff: $PRE_COMMIT_FROM_REF and HEAD have no merge base. In a shallow clone, run: git fetch --unshallow" >&2
  exit 2
fi
if ! git rev-parse --quiet --verify "$base:$document" > /dev/null; then
  echo "contract-diff: $document is new, so there is nothing to compare."
  exit 0
fi

CONTRACT_DIFF_JAR=${CONTRACT_DIFF_JAR:-$("$here/build.sh")}
export CONTRACT_DIFF_JAR
exec "$here/contract-diff.sh" "$base:$document" "$document" "$@"
