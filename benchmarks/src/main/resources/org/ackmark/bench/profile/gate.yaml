description: Four log variants, measured often enough to distinguish a regression from noise.
blocks: 12 # a comparison of builds measures until it is decided
observation:
  time: 2s
  bytes: 1GiB
log:
  segmentBytes: 16MiB # filled with zeros before each observation
variants:
  - variant: sync
    primaryMetric: commitsPerSecond
  - variant: group
    primaryMetric: commitsPerSecond
  - variant: group-direct
    primaryMetric: commitsPerSecond
  # The disk bounds how many commits async acknowledges, by how far it may lag; the median is the
  # variant's own.
  - variant: async
    primaryMetric: p50Ns
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
