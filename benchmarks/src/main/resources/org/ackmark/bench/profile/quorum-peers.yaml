description: The same puts on Ackmark's replicated store, on Apache Ratis and on etcd, in three processes.
blocks: 1 # each takes five minutes, most of them for warming up
observation:
  time: 8s
  bytes: 512MiB # of each replica
  warmUpBytes: 2GiB
variants: [group]
workloads:
  - benchmark: store-put
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    keys: 2000
    protocol: [log, ratis, etcd]
    quorum: 3/2/2
    placement: processes
