#!/usr/bin/env bash
# Shows, without Ackmark, whether SQLite (WAL, synchronous = FULL) on ext4 loses commits that it acknowledges AFTER a
# failed device write. The device is a sparse file on a tmpfs that is full during commit 9, so writes to new blocks
# fail. The writer goes on and crashes, and ext4 is cleanly remounted. The first run is a control without the fault.
# Commit 9 starts a new extent (at 64 KiB), so a whole request fails: a loop device may hide a partial failure.
# Usage: sudo ./sqlite-failed-write.sh [MOUNT_OPTIONS]   (needs python3 and e2fsprogs)
set -euo pipefail
work=$(mktemp -d)
trap 'umount -q "$work/disk" "$work/store" || true; rm -rf --one-file-system "$work"' EXIT
mkdir "$work/disk" "$work/store"
mount -t tmpfs -o size=64m,huge=never tmpfs "$work/store"

write() {
  python3 -u - "$work" "$1" <<'PYTHON'
import os, sqlite3, subprocess, sys
work, run = sys.argv[1:]
db = sqlite3.connect(work + "/disk/test.db", isolation_level=None)
db.executescript("pragma journal_mode = wal; pragma synchronous = full; create table t (id, value)")
acknowledged = 0
for i in range(1, 41):
    with open(work + "/store/filler", "wb") as filler:  # truncating it ends the fault
        if run == "fault" and i == 9:
            subprocess.run(["cat", "/dev/zero"], stdout=filler, stderr=subprocess.DEVNULL)
    try:
        db.execute("insert into t values (?, randomblob(1024))", (i,))
        acknowledged += 1
    except sqlite3.Error as error:
        print("commit", i, "failed:", error)
print("SQLite", sqlite3.sqlite_version, "acknowledged", acknowledged, "commits")
if run == "fault" and acknowledged == 40:
    sys.exit("invalid run: SQLite saw no error")
os._exit(0)  # like a crash: closing would checkpoint the WAL from the page cache
PYTHON
}

for run in control fault; do
  echo "== $run, $(uname -sr)"
  truncate -s 256M "$work/store/$run"
  mkfs.ext4 -q -b 4096 "$work/store/$run"
  mount -o "loop,${1:-defaults}" "$work/store/$run" "$work/disk"
  # Allocate the journal, so that only a write of data can fail.
  journal=$(debugfs -R 'bmap <8> 0' "$work/store/$run" 2>/dev/null)
  fallocate -o $((journal * 4096)) -l 16M "$work/store/$run"
  write "$run"
  cp "$work/disk/test.db-wal" "$work/cached"
  umount "$work/disk"
  mount -o loop "$work/store/$run" "$work/disk"
  (cd "$work/disk" && filefrag -v test.db-wal | grep -E '^ +(ext|[0-9]+):')
  { cmp -l "$work/cached" "$work/disk/test.db-wal" || true; } |
    awk '$3 == 0 { zero++ } END { printf "WAL bytes changed by the remount: %d (to zero: %d)\n", NR, zero }'
  python3 -c 'import sqlite3, sys
query = "select count(*), (select * from pragma_integrity_check) from t"
print("recovered %d commits; integrity check: %s" % sqlite3.connect(sys.argv[1]).execute(query).fetchone())
' "$work/disk/test.db"
  umount "$work/disk"
done
