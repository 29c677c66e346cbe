description: Compares replica counts, write quorums and acknowledgement levels for a replicated log; all replicas share one process and one disk.
blocks: 6
observation:
  time: 600ms
  bytes: 384MiB # of each replica
  keptWarmUp: 15s # all observations share the JVMs, which take long to warm up
powerCuts: 12s
log:
  segmentBytes: 4MiB
variants: [group]
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
    protocol: log
    quorum: [1/1/1, 3/3/1, 3/2/2, 5/3/3]
    level: [received, written, synced]
