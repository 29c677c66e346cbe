# Needs a self-hosted Linux runner that runs nothing else meanwhile; ackmark-ci lists its settings.
# Not for a public repository: a pull request from a fork would run its code on your runner, as root if sudo allows it.
name: ackmark
on:
  pull_request:
concurrency:
  group: ackmark-gate # one disk, one measurement
  queue: max
permissions:
  contents: read
jobs:
  gate:
    runs-on: [self-hosted, ackmark]
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # the merge, and its first parent
      - run: ./ackmark-ci pull-request HEAD^1
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ackmark
          path: ackmark-out
