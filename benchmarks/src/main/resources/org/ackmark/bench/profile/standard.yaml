description: Every variant at 1, 8, 64 and 256 writers in twelve blocks; about 75 minutes.
blocks: 12
observation:
  time: 3s
  bytes: 768MiB # a quarter of a second at 3 GB/s
powerCuts: 5s
log:
  segmentBytes: 16MiB # filled with zeros before each observation
variants: all
workloads:
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
  - benchmark: commit
    threadKind: callbacks
    writers: [8, 64, 256]
    recordBytes: 1KiB
