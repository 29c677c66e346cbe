# Watches a disk, a setting or a built log in nightly runs, and fails if it has become slower. Needs a
# self-hosted runner with Linux that runs nothing else meanwhile, and on it the archive that `./ackmark package` writes:
# neither Java nor Maven. (ackmark-gate.yml compares two commits of Ackmark.)
name: ackmark watch
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      init: {type: boolean, description: Start the baseline}
concurrency:
  group: ackmark-gate # one disk, one measurement
  queue: max # without it this run cancels a gate that waits, and that commit is never measured
permissions: {}
jobs:
  watch:
    runs-on: [self-hosted, ackmark]
    timeout-minutes: 45
    env:
      ARCHIVE: /opt/ackmark-1.4.0-linux-x64.tar.gz
      TARGET_DIR: /var/tmp/ackmark-data # on the disk that counts
      MAIN_BRANCH: ${{ github.event.repository.default_branch || github.ref_name }} # only its runs are stored
      INIT: ${{ inputs.init }}
      # Add --tuned FILE for a setting of your own, or --log NAME --log-path JAR for a log of your own.
      RUN: run gate
    steps:
      - name: Unpack
        working-directory: ${{ runner.temp }} # which the runner empties for each job
        run: |
          mkdir ackmark
          tar -xzf "$ARCHIVE" -C ackmark --strip-components=1
      - name: Measure # the lock waits for the jobs of other repositories
        working-directory: ${{ runner.temp }}
        run: |
          mkdir -p "$TARGET_DIR"
          # shellcheck disable=SC2086 # several words
          TMPDIR=$RUNNER_TEMP flock "$TARGET_DIR" ackmark/ackmark $RUN --dir "$TARGET_DIR" --out out
      # 1 (regressed, also slowly or after an update), 2 (unreadable), 5 (a benchmark failed, is missing, or had
      # no valid value ten times in a row) and 6 (a broken guarantee) fail the job. 3 (nothing can be concluded) warns: so
      # it is until there are three runs to compare with. A run that keeps its guarantee joins them, but never
      # lowers their level. To accept a worse level, run the command that the gate prints. See
      # benchmarks/docs/baselines.md.
      - name: Verdict
        working-directory: ${{ runner.temp }}
        run: |
          baselines=${XDG_STATE_HOME:-$HOME/.local/state}/ackmark/$GITHUB_REPOSITORY/watch
          if [ ! -d "$baselines" ] && [ "$INIT" != true ]; then
            echo "::error::There is no baseline in $baselines. Restore it, or start this workflow by hand with init."
            exit 2
          fi
          [ "$GITHUB_REF_NAME" != "$MAIN_BRANCH" ] || mkdir -p "$baselines"
          code=0
          ackmark/ackmark gate --baseline "$baselines" out --junit out/junit.xml --history out/history.html || code=$?
          case $code in 0 | 1 | 3 | 5) ;; *) exit "$code" ;; esac
          [ "$code" -ne 3 ] || echo "::warning title=Ackmark can't tell::the line above says why"
          [ "$GITHUB_REF_NAME" != "$MAIN_BRANCH" ] || ackmark/ackmark baseline promote out --to "$baselines"
          [ "$code" -eq 3 ] || exit "$code"
      - name: Keep the run
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ackmark-run
          path: ${{ runner.temp }}/out
