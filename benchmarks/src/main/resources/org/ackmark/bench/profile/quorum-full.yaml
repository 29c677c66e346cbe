description: Logs and registers on up to seven replicas, with every protocol and acknowledgement level, and confidence intervals.
blocks: 6
observation:
  time: 2s
  bytes: 192MiB # of each replica
  keptWarmUp: 15s
powerCuts: 12s
log:
  segmentBytes: 4MiB
variants: [sync, group, group-direct, async]
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: [1, 64]
    recordBytes: 1KiB
    protocol: log
    quorum: [1/1/1, 3/3/1, 3/2/2, 3/1/3, 5/5/1, 5/4/2, 5/3/3, 5/2/4, 5/1/5, 7/4/4]
    level: [received, written, synced]
  - benchmark: store-put
    variants: [sync, group]
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 10000
    protocol: [abd, lww]
    quorum: [1/1/1, 3/1/1, 3/2/2, 3/1/3, 3/3/1, 5/3/3, 7/4/4]
    level: [received, written, synced]
  - benchmark: store-get
    variants: [group]
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 10000
    protocol: [abd, lww]
    quorum: [1/1/1, 3/1/1, 3/2/2, 3/3/1, 5/3/3, 7/4/4]
    level: [written, synced]
