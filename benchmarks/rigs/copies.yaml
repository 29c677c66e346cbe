description: The CPU time of a put by virtual threads, alone and on three replicas.
blocks: 4
observation: {time: 1s, bytes: 768MiB, keptWarmUp: 20s}
powerCuts: 0s
log: {segmentBytes: 16MiB}
variants: [group]
workloads:
  - {benchmark: store-put, threadKind: virtual, writers: 64, keys: 10000, alone: on, quorum: 3/2/2}
