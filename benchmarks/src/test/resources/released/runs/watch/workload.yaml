# A program's writes and syncs on one disk. To test another disk with them:
#   ackmark check --workload workload.yaml
version: 2
program: "dd"
watchedFor: 759ms
watchedDisk: "54e42bf2503f"   # a hash; delete it if you change the load
cpuBusyPercent: 90            # delete it to time the disk with idle CPUs
files:                        # the first is the log, used by load and tune
  - name: "log"
    sync: dsync
    direct: false             # O_DIRECT
    blocks: growing           # overwritten, reserved or growing
    writeRate: 263/s
    bytesPerWrite: 4KiB       # the mean; in total 1.03 MiB/s
    bursts: percent=76 within=273ms period=759ms at=23ms
    syncRate: 263/s
    peakSyncRate: 263/s       # in the busiest second
    bytesPerSync: 4KiB        # the median
    syncSizes: 4KiB:200
    concurrentSyncs: 1
    watchedP50: 937us         # observed sync latency, for comparison
    watchedMax: 19464us
