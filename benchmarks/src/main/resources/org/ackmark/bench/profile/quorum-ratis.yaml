description: A key-value store on Apache Ratis in each sync mode, compared with a store on Ackmark's replicated log.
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
    sync: [forced, async-flush, unsafe-flush, in-memory] # for Ratis; implies the level; in-memory needs several replicas
  - benchmark: store-get
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 2000
    protocol: ratis
    quorum: 3/2/2
    reads: [linearizable, default] # linearizable contacts a majority once per commit index, so rarely here
