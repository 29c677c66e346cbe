description: Finds the best zone for the leader, and measures the cost of a zone outage.
blocks: 6
observation:
  time: 1s
  bytes: 96MiB # of each replica
  keptWarmUp: 15s
log:
  segmentBytes: 4MiB
powerCuts: 4s
variants: [group]
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: 16 # few, so that a commit waits for the network and not for a processor
    recordBytes: 1KiB
    protocol: log
    quorum: 3/2/2
    zones: three-zones
    failures: zone
