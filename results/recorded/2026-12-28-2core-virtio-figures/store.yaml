description: What the log costs a put, and that it costs a get nothing.
blocks: 2
observation:
  time: 1s
  warmUpBytes: 512MiB
variants: [memory, buffered, async, group, sync]
workloads:
  - {benchmark: store-put, writers: [1, 64], recordBytes: 1KiB}
  - {benchmark: store-get, writers: 1, recordBytes: 1KiB, variants: group}
