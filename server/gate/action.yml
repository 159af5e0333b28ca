# uses: OWNER/REPO/server/gate@REF. It needs a checkout and JDK 17 or later, and Maven unless REF is a release or the input jar is set.
name: agwp gate
description: Runs a commit's checks on AGWP workers, writes the results to the job summary, and fails unless every check passes.
inputs:
  server:
    description: The URL of the AGWP server.
    required: true
  token:
    description: A token with the scopes enqueue, read and operate.
  oidc-audience:
    description: Instead of a token, use and renew the job's OIDC token for this audience. The job needs write permission for id-token.
  ca-file:
    description: The path of a PEM file with the CA certificates to trust. By default, the CAs that Java trusts.
  checks:
    description: >-
      The path of the checks file, in the commit and in its base: the base branch of the pull request or merge queue, or else the default branch.
      The commit must pass the base's checks, and its own new or changed ones.
    default: checks.yaml
  base:
    description: The base branch outside pull requests and merge queues, such as a release branch. By default, the default branch.
  commit:
    description: The commit to check.
    default: HEAD
  timeout:
    description: How long to wait for a decision before unfinished checks are cancelled.
    default: 30m
  supersede:
    description: If true, a run for a pull request cancels the unfinished checks of the workflow's earlier runs for that pull request.
    default: 'false'
  attestations:
    description: A directory to save the attestations in. If set, a passed check without a matching attestation fails the step.
  junit:
    description: The path of a JUnit report to write.
  jar:
    description: The path of an agwp.jar to run. By default the action downloads the jar of its release, or else builds and caches the jar.
runs:
  using: composite
  steps:
    - name: Locate agwp
      id: tool
      shell: bash
      env:
        JAR: ${{ inputs.jar }}
        # GitHub sets these two only in env, not in run.
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
      run: |
        if [ -z "$JAR" ]; then
          JAR=$("$GITHUB_ACTION_PATH/../../.github/download-jar" "$ACTION_REPOSITORY" "$ACTION_REF" agwp.jar)
        fi
        if [ -z "$JAR" ]; then
          cd "$GITHUB_ACTION_PATH/../.." || exit
          sources=(.mvn pom.xml spec/openapi.yaml sdk-java/{generator.yaml,templates})
          sources+=({spec{,/attestation,/checks},sdk-java{,/worker},server/cli}/{pom.xml,src/main})
          key=agwp-$(find "${sources[@]}" -type f -exec cksum {} + | LC_ALL=C sort | cksum)
          echo "cache-key=${key%% *}" >> "$GITHUB_OUTPUT"
          JAR=$RUNNER_TEMP/${key%% *}.jar
        fi
        echo "jar=$JAR" >> "$GITHUB_OUTPUT"
    - if: steps.tool.outputs.cache-key
      id: cache
      uses: actions/cache/restore@v5
      with:
        key: ${{ steps.tool.outputs.cache-key }}
        path: ${{ steps.tool.outputs.jar }}
    - name: Build agwp
      if: steps.tool.outputs.cache-key
      shell: bash
      env:
        JAR: ${{ steps.tool.outputs.jar }}
      run: |
        if [ ! -f "$JAR" ]; then
          cd "$GITHUB_ACTION_PATH/../.." || exit
          # The variable CI would activate the profile for AGWP's own checks.
          env -u CI mvn --batch-mode --quiet -Dmaven.test.skip -pl server/cli -am package
          cp server/cli/target/agwp.jar "$JAR"
        fi
    # A separate step, because actions/cache saves nothing when a failed check fails the job.
    - if: steps.tool.outputs.cache-key && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        key: ${{ steps.tool.outputs.cache-key }}
        path: ${{ steps.tool.outputs.jar }}
    - name: Gate
      shell: bash
      # Passed as variables, so that an input is never read as code.
      env:
        SERVER: ${{ inputs.server }}
        TOKEN: ${{ inputs.token }}
        OIDC_AUDIENCE: ${{ inputs.oidc-audience }}
        CA_FILE: ${{ inputs.ca-file }}
        CHECKS: ${{ inputs.checks }}
        MERGE_QUEUE_BASE: ${{ github.event.merge_group.base_ref }}
        DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
        BASE: ${{ inputs.base }}
        COMMIT: ${{ inputs.commit }}
        TIMEOUT: ${{ inputs.timeout }}
        ATTESTATIONS: ${{ inputs.attestations }}
        JUNIT: ${{ inputs.junit }}
        SUPERSEDE: ${{ inputs.supersede }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        JAR: ${{ steps.tool.outputs.jar }}
      run: |
        if [ -n "$TOKEN" ] && [ -n "$OIDC_AUDIENCE" ]; then
          echo '::error::Set only one input: token or oidc-audience.'
          exit 2
        fi
        export AGWP_SERVER=${SERVER:?set the input server}
        if [ -n "$TOKEN" ]; then export AGWP_TOKEN=$TOKEN; fi
        if [ -n "$CA_FILE" ]; then export AGWP_CA_FILE=$CA_FILE; fi
        # git does not search for a repository that another user owns, as in a container job. Naming it works in every version of git.
        if [ -e .git ]; then export GIT_DIR=$PWD/.git GIT_WORK_TREE=$PWD; fi
        base=$("$GITHUB_ACTION_PATH/fetch-base" "${GITHUB_BASE_REF:-${MERGE_QUEUE_BASE#refs/heads/}}" "${BASE:-$DEFAULT_BRANCH}")
        options=(--base "$base" --commit "$COMMIT" --timeout "$TIMEOUT" --rerun-failed --markdown "$GITHUB_STEP_SUMMARY")
        if [ -n "$OIDC_AUDIENCE" ]; then options+=(--github-oidc-audience "$OIDC_AUDIENCE"); fi
        if [ -n "$ATTESTATIONS" ]; then options+=(--attestations "$ATTESTATIONS"); fi
        if [ -n "$JUNIT" ]; then options+=(--junit "$JUNIT"); fi
        if [ "$SUPERSEDE" = true ] && [ -n "$PULL_REQUEST" ]; then
          # Run numbers count per workflow, so the key includes the workflow.
          workflow=$(printf '%s\n' "$GITHUB_WORKFLOW" "$GITHUB_JOB" "$CHECKS" | cksum)
          options+=(--supersede "github/$GITHUB_REPOSITORY_ID/${workflow%% *}/pull/$PULL_REQUEST" --supersede-version "$GITHUB_RUN_NUMBER")
        elif [ "$SUPERSEDE" != true ] && [ "$SUPERSEDE" != false ]; then
          echo '::error::The input supersede must be true or false.'
          exit 2
        fi
        # With exec, agwp receives the signal when the workflow is cancelled, and cancels the unfinished checks.
        exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$JAR" gate "$CHECKS" "${options[@]}"
