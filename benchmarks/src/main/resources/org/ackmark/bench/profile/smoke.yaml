description: Checks that every log variant runs; the measurements are too short to be valid results.
figures: none # each observation is too short to be a valid result
blocks: 1
observation:
  time: 1s
  bytes: 64MiB
  warmUp: 250ms
log:
  segmentBytes: 16MiB # filled with zeros before each observation
# Not "all": a new variant would change the profile's hash, by which baselines find their runs.
variants: [memory, buffered, sync, sync-full, dsync, direct, direct-unsynced, group, group-direct, async,
           mmap, mmap-sync, mmap-group, mmap-async]
workloads:
  # Each variant once, with the thread kinds distributed among them.
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
    variants: [sync, sync-full, dsync, direct, mmap-sync]
  - benchmark: commit
    threadKind: platform
    writers: 8
    recordBytes: 1KiB
    variants: [buffered, group, mmap]
  - benchmark: commit
    threadKind: virtual
    writers: 64
    recordBytes: 1KiB
    variants: [direct-unsynced, async, mmap-group]
  - benchmark: commit
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
    variants: [memory, group-direct, mmap-async]
