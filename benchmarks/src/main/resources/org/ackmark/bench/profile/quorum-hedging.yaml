description: Hedged register reads that query two of three replicas first, with and without a slow replica.
blocks: 1
observation:
  time: 6s
  bytes: 256MiB
log:
  segmentBytes: 4MiB
variants: [group]
workloads:
  - benchmark: store-get
    threadKind: virtual
    writers: 16
    recordBytes: 1KiB
    keys: 2000
    protocol: abd
    quorum: 3/2/2
    level: written
    placement: processes
    hedging: [off, 2ms, p95]
    fault: [none, slow] # one of the two that are asked first
