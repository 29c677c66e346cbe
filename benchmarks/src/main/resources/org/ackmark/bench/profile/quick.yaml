description: A first overview in under four minutes; only two measurement blocks, so no confidence intervals.
blocks: 2
observation:
  time: 1s
  bytes: 1536MiB # half a second at 3 GB/s
powerCuts: 2s
log:
  segmentBytes: 16MiB # filled with zeros before each observation
variants: [memory, buffered, sync, group, group-direct, async, mmap, mmap-group]
workloads:
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
