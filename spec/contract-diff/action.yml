# As .github/actions/contract-diff/action.yml. It needs a checkout and Java 17; other options go into contract-diff.yaml.
name: contract-diff
description: Annotates breaking changes of an OpenAPI document, writes all changes to the job summary, and fails on a break.
inputs:
  document:
    description: The path of the OpenAPI document in the repository.
    required: true
  base:
    description: The branch, tag or commit to compare with. Without it, what the pull request is merged into.
  base-document:
    description: The path of the document there, for the one pull request that moves it.
  jar:
    description: The path of contract-diff.jar.
    default: tools/contract-diff.jar
runs:
  using: composite
  steps:
    - shell: bash
      # Passed as variables, so that the name of a branch is never read as code.
      env:
        DOCUMENT: ${{ inputs.document }}
        BASE: ${{ inputs.base }}
        BASE_DOCUMENT: ${{ inputs.base-document }}
        PULL_REQUEST: ${{ github.event.pull_request.head.sha }}
        JAR: ${{ inputs.jar }}
      run: |
        if [ -z "$BASE" ] && [ "$(git cat-file commit HEAD | sed -n 3p)" = "parent $PULL_REQUEST" ]; then
          # The checkout is its merge, and the branch may have moved on since: what it has gained would look removed.
          BASE=$(git cat-file commit HEAD | sed -n '2s/^parent //p')
        fi
        # By its whole name: git would prefer a tag that is called as the branch is.
        BASE=${BASE:-refs/heads/${GITHUB_BASE_REF:?outside a pull request, set the input base}}
        depth=()
        if [ "$(git rev-parse --is-shallow-repository)" = true ]; then depth=(--depth 1); fi
        git fetch --quiet "${depth[@]}" -- origin "$BASE"
        compare() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$JAR" "FETCH_HEAD:${BASE_DOCUMENT:-$DOCUMENT}" "$DOCUMENT" "$@"; }
        # The second run decides the result.
        compare --format markdown --output "$GITHUB_STEP_SUMMARY" || true
        compare --format github
