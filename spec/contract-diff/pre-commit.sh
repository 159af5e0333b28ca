#!/bin/sh
# As .git/hooks/pre-commit, executable, with contract-diff.jar in tools/: refuses a commit that breaks somebody. --no-verify goes past it.
# It runs whatever a commit changes, since parts of the document may be anywhere.
if git cat-file -e HEAD:api/openapi.yaml 2>/dev/null; then
  exec java -jar tools/contract-diff.jar HEAD:api/openapi.yaml :api/openapi.yaml
fi
echo "contract-diff: this branch has no api/openapi.yaml to compare with" >&2
