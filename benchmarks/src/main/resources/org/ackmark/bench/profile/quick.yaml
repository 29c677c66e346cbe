description: A first table in under three minutes; two blocks, so no intervals.
blocks: 2
observation:
  time: 1s
  bytes: 256MiB
  warmUp: 1500ms # with less, the compiler is what is measured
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
