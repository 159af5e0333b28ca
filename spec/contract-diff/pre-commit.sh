#!/bin/sh
# As .git/hooks/pre-commit, executable, with contract-diff.jar in tools/: refuses a commit that breaks somebody. --no-verify goes past it.
# It runs whatever a commit changes, since parts of the document may be anywhere. Name the document by no link: git follows none in what is staged.
document=api/openapi.yaml
if [ "$(echo "HEAD:$document" | git cat-file --batch-check --follow-symlinks)" != "HEAD:$document missing" ]; then
  exec java -jar tools/contract-diff.jar "HEAD:$document" ":$document"
fi
echo "contract-diff: this branch has no $document to compare with" >&2
