description: The log beside those of other projects, called as programs call it.
blocks: 2
observation:
  time: 1500ms
  bytes: 448MiB
  warmUpBytes: 576MiB
finalists: 3
openLoadPercent: 50
log:
  segmentBytes: 16MiB
# The logs of other projects join by themselves. They grow, and are told how far.
variants:
  - group # is cleaned, and reuses its segments
  - {variant: group, label: group-prepared, log: {preallocation: prepared}} # grows, and is told how far
  - {variant: group, label: group-growing, log: {preallocation: zero-filled}} # grows, and is not told
workloads:
  - {benchmark: commit, threadKind: [event-loop, virtual], writers: [1, 8, 64, 256], recordBytes: 1KiB}
  - {benchmark: commit, threadKind: platform, writers: 64, recordBytes: 1KiB}
