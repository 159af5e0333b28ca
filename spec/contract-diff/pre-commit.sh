#!/bin/sh
# As .git/hooks/pre-commit, executable, with contract-diff.jar in tools/: refuses a commit that breaks somebody. --no-verify goes past it.
# It runs for every commit but the one that adds the document, whose parts may be anywhere.
added=$(git diff --cached --name-only --diff-filter=A -- api/openapi.yaml)
[ -n "$added" ] || exec java -jar tools/contract-diff.jar HEAD:api/openapi.yaml :api/openapi.yaml
