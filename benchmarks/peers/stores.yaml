description: The key-value store beside RocksDB, LMDB and MVStore; every put survives a power loss.
blocks: 2
observation:
  time: 10s # a million keys are saved after each million puts
  bytes: 2GiB
  warmUpBytes: 1GiB
# The stores of other projects join by themselves.
variants: [group]
workloads:
  # The bare log, with records as long as those of the puts.
  - {benchmark: commit, threadKind: virtual, writers: 64, recordBytes: 117B, thirdParty: off}
  - {benchmark: store-put, threadKind: virtual, writers: 64, recordBytes: 100B, keys: [100000, 1000000], snapshots: auto}
  - {benchmark: store-get, recordBytes: 100B, keys: [100000, 1000000]}
  - {benchmark: store-scan, recordBytes: 100B, keys: [100000, 1000000]}
  - {benchmark: store-reopen, recordBytes: 100B, keys: [100000, 1000000]}
