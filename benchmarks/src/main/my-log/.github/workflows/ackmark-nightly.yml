# Needs the same runner each time. To accept a slowdown, start it by hand with "accept".
name: ackmark nightly
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      accept:
        description: Accept the slowdown of the last failed run
        type: boolean
concurrency:
  group: ackmark-gate # one disk, one measurement
  queue: max
permissions:
  contents: read
jobs:
  nightly:
    runs-on: [self-hosted, ackmark]
    timeout-minutes: 45
    env: # a schedule always runs on the default branch
      MAIN_BRANCH: ${{ github.event.repository.default_branch || github.ref_name }}
    steps:
      - uses: actions/checkout@v7
      - if: inputs.accept
        run: ./ackmark-ci accept
      - if: ${{ !inputs.accept }} # 3 is inconclusive, as in the first runs, or if the margin is below the noise
        run: ./ackmark-ci nightly || [ $? = 3 ]
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ackmark
          path: ackmark-out
