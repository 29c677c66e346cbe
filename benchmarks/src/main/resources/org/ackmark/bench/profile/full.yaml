description: The standard profile plus further parameters, varied one at a time, in six blocks.
extends: standard
blocks: 6
workloads:
  # As in standard.
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
  - benchmark: commit
    threadKind: callbacks
    writers: [8, 64, 256]
    recordBytes: 1KiB
  # How writers wait.
  - benchmark: commit
    threadKind: [platform, virtual]
    writers: [8, 64, 256]
    recordBytes: 1KiB
    variants: [memory, buffered, sync, group, group-direct, async, mmap-group, mmap-async]
  # Size of a record.
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: [128B, 16KiB, 256KiB]
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: [128B, 16KiB, 256KiB]
  # Another writer on the same disk.
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
    backgroundWriter: 32MiB/s
    variants: [sync, group, group-direct, async, mmap-group, mmap-async]
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
    backgroundWriter: 32MiB/s
    variants: [sync, group, group-direct, async, mmap-group, mmap-async]
  # Appending without waiting.
  - benchmark: append
    writers: [1, 8]
    recordBytes: 1KiB
    variants: [memory, buffered, group, group-direct, async, mmap]
  # The store on top.
  - benchmark: store-put
    writers: [1, 64]
    recordBytes: 1KiB
    variants: [memory, buffered, sync, group, group-direct, async, mmap-group]
  - benchmark: store-mix
    writers: 64
    recordBytes: 1KiB
    getPercent: 50
    variants: [memory, buffered, sync, group, group-direct, async, mmap-group]
  - benchmark: store-get
    writers: [1, 64]
    recordBytes: 1KiB
    variants: [memory, group]
  # A log is recovered the same way whichever variant wrote it.
  - benchmark: recovery
    recordBytes: [128B, 16KiB]
    logBytes: [16MiB, 256MiB, 1GiB]
    variants: group
  - benchmark: snapshot
    recordBytes: 1KiB
    keys: [10000, 100000, 1000000]
    variants: group
