description: Every variant at 1, 8, 64 and 256 writers in twelve blocks.
blocks: 12
observation:
  time: 3s
  bytes: 768MiB # a quarter of a second at 3 GB/s
powerCuts: 5s
log:
  segmentBytes: 16MiB # filled with zeros before each observation
# Not "all": a new variant would change the profile's hash, by which baselines find their runs.
variants: [memory, buffered, sync, sync-full, dsync, direct, direct-unsynced, group, group-direct, async,
           mmap, mmap-sync, mmap-group, mmap-async]
workloads:
  - benchmark: commit
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
  - benchmark: commit
    threadKind: callbacks
    writers: [8, 64, 256]
    recordBytes: 1KiB
