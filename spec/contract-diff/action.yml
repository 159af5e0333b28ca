# uses: OWNER/REPO/spec/contract-diff@REF. It needs a checkout and JDK 17 or later, and Maven unless REF is a release or the input jar is set.
# Other options go into contract-diff.yaml.
name: contract-diff
description: Annotates breaking changes of OpenAPI documents, writes all changes to the job summary, and fails on a break.
inputs:
  documents:
    description: The OpenAPI documents, as one path or glob per line. By default, the documents of contract-diff.yaml.
  document:
    description: Instead of documents, the path of a single OpenAPI document in the repository.
  base:
    description: The branch, tag or commit to compare with. Without it, what the pull request is merged into.
  base-document:
    description: The path of the input document in the base, for the one pull request that moves it.
  breaks:
    description: >-
      The kinds of break that fail the job, separated by commas: old-clients, generated-source, wire-only or old-servers. By default, the breaks of
      contract-diff.yaml, or else all but old-servers.
  approval-label:
    description: >-
      A pull request label that accepts all breaks. Anyone with triage rights can set labels, so there is no default. The approval holds only in the
      run that adding the label starts, so the workflow must run on the types labeled and unlabeled.
  keep-approval:
    description: If true, approval-label holds for as long as the pull request has the label, even for commits that are pushed later.
    default: 'false'
  comment:
    description: If true, keep one pull request comment up to date with the report. The job needs write permission for pull-requests.
    default: 'false'
  comment-key:
    description: Identifies the comment among those of this job. By default, the inputs that select the documents, the base and the breaks.
  token:
    description: The token that writes the comment.
    default: ${{ github.token }}
  jar:
    description: The path of a contract-diff.jar to run. By default the action downloads the jar of its release, or else builds and caches the jar.
runs:
  using: composite
  steps:
    - name: Locate contract-diff
      id: tool
      shell: bash
      env:
        JAR: ${{ inputs.jar }}
        # GitHub sets these two only in env, not in run.
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
      run: |
        # A copy of this file in another repository has no sources to build.
        if [ -z "$JAR" ] && [ -f "$GITHUB_ACTION_PATH/pom.xml" ]; then
          JAR=$("$GITHUB_ACTION_PATH/../../.github/download-jar" "$ACTION_REPOSITORY" "$ACTION_REF" contract-diff.jar)
          if [ -z "$JAR" ]; then
            JAR=$("$GITHUB_ACTION_PATH/build.sh" --print-path)
            echo "cache-key=$(basename "$JAR" .jar)" >> "$GITHUB_OUTPUT"
          fi
        fi
        echo "jar=${JAR:-tools/contract-diff.jar}" >> "$GITHUB_OUTPUT"
    - if: steps.tool.outputs.cache-key
      id: cache
      uses: actions/cache/restore@v5
      with:
        key: ${{ steps.tool.outputs.cache-key }}
        path: ${{ steps.tool.outputs.jar }}
    - name: Build contract-diff
      if: steps.tool.outputs.cache-key
      shell: bash
      run: |
        "$GITHUB_ACTION_PATH/build.sh"
    # A separate step, because actions/cache saves nothing when a breaking change fails the job.
    - if: steps.tool.outputs.cache-key && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        key: ${{ steps.tool.outputs.cache-key }}
        path: ${{ steps.tool.outputs.jar }}
    - name: Compare
      id: compare
      shell: bash
      # Passed as variables, so that the name of a branch is never read as code.
      env:
        DOCUMENTS: ${{ inputs.documents }}
        DOCUMENT: ${{ inputs.document }}
        BASE: ${{ inputs.base }}
        BASE_DOCUMENT: ${{ inputs.base-document }}
        BREAKS: ${{ inputs.breaks }}
        COMMENT: ${{ inputs.comment }}
        LABEL: ${{ inputs.approval-label }}
        KEEP_APPROVAL: ${{ inputs.keep-approval }}
        PULL_REQUEST: ${{ github.event.pull_request.head.sha }}
        JAR: ${{ steps.tool.outputs.jar }}
      run: |
        reject() { echo "::error::$1"; exit 2; }
        if [ -n "$DOCUMENT" ] && [ -n "$DOCUMENTS" ]; then reject 'Set only one input: document or documents.'; fi
        if [ -n "$BASE_DOCUMENT" ] && [ -z "$DOCUMENT" ]; then reject 'The input base-document needs the input document.'; fi
        if [ "${COMMENT:-false}" != false ] && [ "$COMMENT" != true ]; then reject 'The input comment must be true or false.'; fi
        if [ "${KEEP_APPROVAL:-false}" != false ] && [ "$KEEP_APPROVAL" != true ]; then reject 'The input keep-approval must be true or false.'; fi
        export GIT_NO_REPLACE_OBJECTS=1
        # git does not search for a repository that another user owns, as in a container job. Naming it works in every version of git.
        if [ -e .git ]; then export GIT_DIR=$PWD/.git GIT_WORK_TREE=$PWD; fi
        if [ -z "$BASE" ] && [ "$(git cat-file commit HEAD | sed -n 3p)" = "parent $PULL_REQUEST" ]; then
          # The checkout is its merge, and the branch may have moved on since: what it has gained would look removed.
          BASE=$(git cat-file commit HEAD | sed -n '2s/^parent //p')
        fi
        # By its whole name: git would prefer a tag that is called as the branch is.
        BASE=${BASE:-refs/heads/${GITHUB_BASE_REF:?outside a pull request, set the input base}}
        depth=()
        if [ "$(git rev-parse --is-shallow-repository)" = true ]; then depth=(--depth 1); fi
        git fetch --quiet "${depth[@]}" -- origin "$BASE"
        is_missing() { [ "$(echo "$1" | git cat-file --batch-check --follow-symlinks)" = "$1 missing" ]; }
        # A document that the job generates is in neither commit, and must not pass as new.
        is_new() { is_missing "FETCH_HEAD:$1" && ! is_missing "HEAD:$1"; }
        if [ -n "$BASE_DOCUMENT" ] || { [ -n "$DOCUMENT" ] && ! is_new "$DOCUMENT"; }; then
          # Jars from before the option --documents also accept this form.
          arguments=("FETCH_HEAD:${BASE_DOCUMENT:-$DOCUMENT}" "$DOCUMENT")
        else
          arguments=(--base FETCH_HEAD)
          while read -r pattern; do
            if [ -n "$pattern" ]; then arguments+=("--documents=$pattern"); fi
          done <<< "$DOCUMENT${DOCUMENTS//$'\r'/}"
        fi
        if [ -n "$BREAKS" ]; then arguments+=("--breaks=${BREAKS//[[:space:]]/}"); fi
        if [ -n "$LABEL" ]; then
          command -v jq > /dev/null || reject 'The input approval-label needs jq.'
          # Only the event that adds the label proves that the label is newer than the last commit.
          label_state=$(jq -r --arg name "$LABEL" 'def approves: (.name // "" | ascii_downcase) == ($name | ascii_downcase);
            if any(.pull_request.labels[]?; approves) | not then "absent"
            elif .action == "labeled" and (.label | approves) then "added" else "present" end' "$GITHUB_EVENT_PATH")
          if [ "$label_state" = added ] || { [ "$label_state" = present ] && [ "$KEEP_APPROVAL" = true ]; }; then
            arguments+=("--accept-all=The pull request has the label $LABEL.")
          elif [ "$label_state" = present ]; then
            echo "::notice::The label $LABEL was added before this run. To approve the current commit, remove the label and add it again."
          fi
        fi
        compare() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$JAR" "${arguments[@]}" "$@"; }
        # The last run decides the result.
        compare --format markdown --output "$GITHUB_STEP_SUMMARY" || true
        if [ "$COMMENT" = true ] && [ -s "$GITHUB_STEP_SUMMARY" ]; then
          # Each step has its own summary file.
          report=$(mktemp "$RUNNER_TEMP/contract-diff.XXXXXX")
          cat "$GITHUB_STEP_SUMMARY" > "$report"
          echo "report=$report" >> "$GITHUB_OUTPUT"
          if changes=$(compare --format oneline 2> /dev/null) && [ -z "$changes" ]; then echo unchanged=true >> "$GITHUB_OUTPUT"; fi
        fi
        compare --format github
    # The script is inline, so that a copy of this file works alone.
    - name: Comment
      if: ${{ !cancelled() && inputs.comment == 'true' && github.event.pull_request.number }}
      shell: bash
      env:
        TOKEN: ${{ inputs.token }}
        NUMBER: ${{ github.event.pull_request.number }}
        REPORT: ${{ steps.compare.outputs.report }}
        UNCHANGED: ${{ steps.compare.outputs.unchanged }}
        KEY: ${{ inputs.comment-key }}
        DOCUMENTS: ${{ inputs.documents }}
        DOCUMENT: ${{ inputs.document }}
        BASE: ${{ inputs.base }}
        BREAKS: ${{ inputs.breaks }}
      run: |
        give_up() { echo "::warning::Cannot comment on the pull request. $1"; exit 0; }
        for program in curl jq; do command -v "$program" > /dev/null || give_up "Install $program."; done
        api() {
          curl --fail --silent --show-error --max-time 60 --header @<(echo "Authorization: Bearer $TOKEN") \
            --header 'Accept: application/vnd.github+json' --header 'Content-Type: application/json' "$GITHUB_API_URL/$1" "${@:2}"
        }
        denied='The token needs write permission for pull-requests, which the default token lacks for a fork. The job summary has the report.'
        issues=repos/$GITHUB_REPOSITORY/issues

        # A commit ID can change with every push, so it does not identify the comment.
        if [[ $BASE =~ ^[0-9a-f]{40,}$ ]]; then BASE=''; fi
        key=$(printf '%s\n' "$GITHUB_WORKFLOW" "$GITHUB_JOB" "${KEY:-$DOCUMENT$DOCUMENTS $BASE $BREAKS}" | cksum)
        marker="<!-- contract-diff ${key%% *} -->"
        # The default token and the token of an app have no user, and comment as a bot.
        login=$(api user 2> /dev/null | jq -r .login) || login=''
        id='' page=0 count=100
        while [ -z "$id" ] && [ "$count" = 100 ]; do
          page=$((page + 1))
          found=$(api "$issues/$NUMBER/comments?per_page=100&page=$page" | jq -r --arg marker "$marker" --arg login "$login" '
            map(select((.body // "" | startswith($marker)) and (if $login == "" then .user.type == "Bot" else .user.login == $login end))) as $own
            | "\(length) \($own[0].id // "")"') || give_up "$denied"
          read -r count id <<< "$found"
        done

        if [ -n "$id" ]; then
          request=("$issues/comments/$id" --request PATCH)
        elif [ "$UNCHANGED" = true ]; then
          exit 0
        else
          request=("$issues/$NUMBER/comments")
        fi
        run="[workflow run]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID)"
        {
          echo "$marker"
          if [ -n "$REPORT" ]; then cat "$REPORT"; else echo "contract-diff could not compare the documents. See the log of the $run."; fi
        } | jq --raw-input --slurp '{body: .}' | api "${request[@]}" --data-binary @- > /dev/null || give_up "$denied"
