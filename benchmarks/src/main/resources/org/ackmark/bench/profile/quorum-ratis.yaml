description: A store over Apache Ratis, by when it syncs, beside one over Ackmark's replicated log.
blocks: 1
observation:
  time: 5s
  bytes: 1GiB # of each replica
log:
  segmentBytes: 4MiB
variants: [group]
workloads:
  - benchmark: store-put
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 2000
    protocol: [log, ratis]
    quorum: [1/1/1, 3/2/2, 5/3/3]
    level: synced # of the log
    sync: [forced, async-flush, unsafe-flush, in-memory] # of Ratis: says its level; none is in memory alone
  - benchmark: store-get
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 2000
    protocol: ratis
    quorum: 3/2/2
    reads: [linearizable, default] # asks a majority once for each commit index, so hardly ever here; or nobody
