# For changes to Ackmark: fails a pull request that makes one of its logs slower on your own disk. For your own disk, setting
# or log there is ackmark-watch.yml. Needs a self-hosted runner with Linux, a JDK 25 and any Maven,
# which runs nothing else meanwhile; set TARGET_DIR to a folder on the disk that counts.
#
# NOT FOR A PUBLIC REPOSITORY: whoever opens a pull request from a fork runs their own code on your runner, and what it leaves
# there meets the next run. GitHub says the same: https://docs.github.com/actions/reference/security/secure-use
name: ackmark gate
on:
  pull_request:
concurrency:
  group: ackmark-gate # one disk, one measurement
  queue: max # the others wait; without it a new run cancels the one that waits, and its commit is never measured
permissions:
  contents: read
jobs:
  gate:
    runs-on: [self-hosted, ackmark]
    timeout-minutes: 45
    env:
      TARGET_DIR: /var/tmp/ackmark-data
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # what is checked out is the merge, and its first parent the base as it was then
      - run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Measure both builds side by side # the lock waits for the jobs of other repositories
        run: |
          mkdir -p "$TARGET_DIR"
          TMPDIR=$RUNNER_TEMP flock "$TARGET_DIR" ./ackmark run gate --against HEAD^1 --time 25m --dir "$TARGET_DIR" --out out
      # 1 (regressed), 2 (unreadable) and 5 (a benchmark failed or is missing) fail the build. 3 (nothing can be concluded)
      # warns, and fails at the third time in a row on this machine: by then the gate guards nothing.
      - name: Verdict
        run: |
          undecided="$HOME/.ackmark-undecided-$GITHUB_REPOSITORY_ID"
          code=0
          ./ackmark gate out --junit out/junit.xml || code=$?
          if [ "$code" -ne 3 ]; then
            rm -f "$undecided"
            exit "$code"
          fi
          echo "${{ github.sha }}" >>"$undecided"
          times=$(wc -l <"$undecided")
          echo "::warning title=Ackmark can't tell::$times time(s) in a row; the third fails. Quiet the machine, or raise --time."
          [ "$times" -lt 3 ]
      - name: Keep the run
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ackmark-run
          path: out
