description: Three replica processes under load, while one replica is slow, down or restarting.
blocks: 1
observation:
  time: 12s
  bytes: 512MiB # of each replica: not reached, the time is what counts
powerCuts: 2s
log:
  segmentBytes: 4MiB
variants: [group]
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: 16
    recordBytes: 1KiB
    protocol: log
    quorum: [3/2/2, 3/1/3]
    placement: processes
    fault: [slow, down, back]
