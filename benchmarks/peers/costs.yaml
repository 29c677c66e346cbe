description: One client with records of 1 KiB, for the column commits/s of ackmark systems.
blocks: 3
observation:
  time: 2s
  bytes: 448MiB
  warmUpBytes: 576MiB
variants: [group, async, buffered]
workloads:
  - {benchmark: commit, threadKind: platform, writers: 1, recordBytes: 1KiB}
