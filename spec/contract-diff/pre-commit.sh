#!/bin/sh
# As .git/hooks/pre-commit, executable, with contract-diff.jar in tools/: refuses a commit that breaks somebody.
# It runs whatever a commit changes, since parts of the document may be anywhere. Name the document by no link: git follows none in what is staged.
# contract-diff.yaml and the accepted breaks count as they are in the folder, staged or not.
document=api/openapi.yaml
export GIT_NO_REPLACE_OBJECTS=1
if [ "$(echo "HEAD:$document" | git cat-file --batch-check --follow-symlinks)" != "HEAD:$document missing" ]; then
  # Remove --breaks if you publish generated SDKs, so that breaks of their source also fail.
  java -jar tools/contract-diff.jar "HEAD:$document" ":$document" --breaks old-clients,wire-only && exit
  status=$?
  echo "contract-diff: git commit --no-verify goes past this check, as for a merge, or to take back what nobody has yet" >&2
  exit $status
fi
folder=$(dirname "$document")
while [ "$folder" != . ] && [ "$folder" != / ]; do
  if [ -e "$folder/.git" ]; then
    echo "contract-diff: $document is in the submodule $folder, whose files no commit here has; put this hook into that repository" >&2
    exit 2
  fi
  folder=$(dirname "$folder")
done
if [ -e "$document" ] && ! git cat-file -e ":$document" 2> /dev/null; then
  echo "contract-diff: git does not track $document, so it would never be compared; stage it with git add, also if it is generated" >&2
  exit 2
fi
echo "contract-diff: this branch has no $document to compare with" >&2
