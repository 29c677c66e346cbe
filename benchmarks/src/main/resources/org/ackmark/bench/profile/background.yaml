description: Commits with and without a checkpoint on the same disk; with --background-dir, whether a second disk helps.
blocks: 3
observation:
  time: 4s # two bursts
  bytes: 4GiB
log:
  segmentBytes: 16MiB
variants: [sync, group]
workloads:
  - {benchmark: commit, variants: sync, writers: 1, background: checkpoint}
  - {benchmark: commit, variants: group, threadKind: callbacks, writers: 64, background: checkpoint}
