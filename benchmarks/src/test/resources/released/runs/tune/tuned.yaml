# ackmark tune, asked for p99<200ms,500/s,lose nothing,survive power
# Take group: p99 30.1 ms at 500/s (1.22 ms to 127 ms in 5 blocks), with the upper confidence bound
# 37 % below the limit of p99<200ms; when the power fails it loses nothing (simulated: lost nothing
# in 1,335 crash states).
variant: group
segmentBytes: 67108864
preallocation: recycled
spareSegments: 2
bufferBytes: 8388608
groupCapBytes: 4194304
groupDelayNs: 0
groupSiblings: 5
groupsInFlight: 4
intervalNs: 10000000
lagNs: 20000000
lagBytes: 4194304
idleMarkNs: 100000000
