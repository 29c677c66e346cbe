# See benchmarks/docs/ci.md. The runner needs Linux, a JDK 25 and any Maven, as GitHub's Ubuntu images have them.
name: Track performance with Ackmark
description: Fails a pull request or a nightly run if JMH benchmarks or a log have become slower.
inputs:
  build:
    description: The command that builds your project. It runs in each of the two commits.
  jmh:
    description: A command that runs JMH benchmarks and writes their JSON to the file $JMH_JSON. It may take $JMH_PATTERN. Omit it for a log.
  name:
    description: The name of the log, or of the suite if you have several.
  log-path:
    description: The jar or directory that the build of a log creates.
  margin:
    description: The slowdown to tolerate, such as 5%.
  init:
    description: If true, starts the baseline unless there is one.
runs:
  using: composite
  steps:
    - id: sources
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH/../../.."
        hash=$(find pom.xml ./*/pom.xml ./*/src/main -type f -exec sha256sum {} + | LC_ALL=C sort | sha256sum)
        printf 'home=%s\nkey=ackmark-%s\n' "$PWD" "${hash:0:32}" >>"$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.sources.outputs.home }}/benchmarks/target/launcher
        key: ${{ steps.sources.outputs.key }}
    - if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      working-directory: ${{ steps.sources.outputs.home }}
      run: |
        maven=$(.ci/maven "$RUNNER_TEMP/ackmark-maven")
        PATH=$maven:$PATH ./ackmark --version # only here, so that the project's build keeps its own Maven
    - if: steps.cache.outputs.cache-hit == 'true'
      shell: bash
      working-directory: ${{ steps.sources.outputs.home }}
      run: |
        touch benchmarks/target/launcher/built # a cached build is older than this checkout
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6 # now, because a job that fails would save nothing
      with:
        path: ${{ steps.sources.outputs.home }}/benchmarks/target/launcher
        key: ${{ steps.sources.outputs.key }}
    - shell: bash
      env:
        ACKMARK_HOME: ${{ steps.sources.outputs.home }}
        BUILD: ${{ inputs.build }}
        JMH: ${{ inputs.jmh }}
        LOG: ${{ inputs.name || inputs.jmh && 'jmh' || 'my-log' }}
        LOG_PATH: ${{ inputs.log-path }}
        MARGIN: ${{ inputs.margin }}
        INIT: ${{ inputs.init }}
        BASE: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha }}
        # A schedule always runs on the default branch.
        MAIN_BRANCH: ${{ env.MAIN_BRANCH || github.event.repository.default_branch || github.event_name == 'schedule' && github.ref_name }}
      run: |
        export ACCEPTED_BRANCH=${ACCEPTED_BRANCH:-ackmark-accepted/$LOG}
        if [ "$GITHUB_EVENT_NAME" = pull_request_target ]; then
          echo "::error::Use the event pull_request. This one checks out the base, and may write to your repository."
          exit 2
        fi
        # GitHub's merge commit may have a newer base than the event names.
        if [ "$GITHUB_EVENT_NAME" = pull_request ] && [ "$(git rev-parse HEAD)" = "$GITHUB_SHA" ]; then BASE=HEAD^1; fi
        if [ -n "$BASE" ]; then exec "$ACKMARK_HOME/ackmark-ci" pull-request "$BASE"; fi
        if [ "$INIT" = true ]; then "$ACKMARK_HOME/ackmark-ci" init; fi
        code=0
        "$ACKMARK_HOME/ackmark-ci" nightly || code=$?
        [ $code = 3 ] || exit $code # inconclusive: the next night tries again
    - if: always()
      uses: actions/upload-artifact@v7
      with:
        name: ackmark-${{ inputs.name || 'results' }}
        # Saved crash states hold the log's files.
        path: |
          ${{ env.OUT || 'ackmark-out' }}
          !${{ env.OUT || 'ackmark-out' }}/crash/failed
        if-no-files-found: ignore
