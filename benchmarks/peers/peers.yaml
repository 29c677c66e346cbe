description: The log beside those of other projects, in under ten minutes; two blocks, so no intervals.
blocks: 2
observation:
  time: 2s
  bytes: 768MiB # a quarter of it ends the warm-up
  warmUp: 3s # the others have more code to compile
log:
  segmentBytes: 16MiB
# The logs of other projects join by themselves.
variants:
  - group
  - {variant: group, label: group-growing, log: {preallocation: zero-filled}} # new files, none made beforehand or deleted
workloads:
  - benchmark: commit
    threadKind: callbacks
    writers: [1, 8, 64, 256]
    recordBytes: 1KiB
