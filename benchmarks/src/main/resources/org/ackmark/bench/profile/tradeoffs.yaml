description: Puts into the store on four logs, unreplicated and on three and five replicas, with what each survives; two to three minutes.
blocks: 9
observation:
  time: 500ms # 200 ms unless the disk's bandwidth is a limit
  bytes: 256MiB # of log that may await a snapshot
  rehearsal: 20s
  sustain: 6s # half of that after such short windows
powerCuts: 1s
variants: [sync, group, async, mmap]
workloads:
  - benchmark: store-put
    threadKind: platform
    writers: 1
    recordBytes: 1KiB
    keys: 1000
    alone: on
    quorum: [3/2/2, 5/3/3]
    level: own
  - benchmark: store-put
    threadKind: callbacks
    writers: 64
    recordBytes: 1KiB
    keys: 1000
    alone: on
    quorum: [3/2/2, 5/3/3]
    level: own
