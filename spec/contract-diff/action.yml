# As .github/actions/contract-diff/action.yml. It needs a checkout and Java 17; other options go into contract-diff.yaml.
name: contract-diff
description: Annotates breaking changes of an OpenAPI document, writes all changes to the job summary, and fails on a break.
inputs:
  document:
    description: The path of the OpenAPI document in the repository.
    required: true
  base:
    description: The branch, tag or commit to compare with.
    # By its whole name: git would prefer a tag that is called as the branch is.
    default: ${{ github.base_ref && format('refs/heads/{0}', github.base_ref) }}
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
        JAR: ${{ inputs.jar }}
      run: |
        depth=()
        if [ "$(git rev-parse --is-shallow-repository)" = true ]; then depth=(--depth 1); fi
        git fetch --quiet "${depth[@]}" -- origin "${BASE:?outside a pull request, set the input base}"
        compare() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$JAR" "FETCH_HEAD:$DOCUMENT" "$DOCUMENT" "$@"; }
        # The second run decides the result.
        compare --format markdown --output "$GITHUB_STEP_SUMMARY" || true
        compare --format github
