description: The delay that the log chooses, beside fixed delays and other logs, at three rates.
extends: peers.yaml
blocks: 3
observation: {time: 3s, bytes: 1GiB}
finalists: 1
openLoadPercent: [10, 33, 67]
variants:
  - group
  - {variant: group, label: auto, group: {maxDelay: auto}}
  - {variant: group, label: delay-400us, group: {maxDelay: 400us}}
  - {variant: group, label: delay-800us, group: {maxDelay: 800us}}
  - {variant: group, label: delay-1600us, group: {maxDelay: 1600us}}
workloads:
  - {benchmark: commit, threadKind: event-loop, writers: 256, recordBytes: 1KiB}
