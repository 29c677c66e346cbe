#!/usr/bin/env python3
"""Checks that the column `client p99` ranks the four logs as an open loop does, on a disk that stalls.

The emulated disk of limits.py stands still for 60 ms in every 400. `run` measures the four logs of its first table
on it, and `load` then measures each at 70 % of its rate there. Prints both latencies beside the plain p99, and exits
with 1 if `client p99` puts two logs in the opposite order of `load`, where both differ by over a quarter. Needs what
limits.py needs, and takes about 3 minutes.
"""
import argparse
import itertools
import json
import os
import sys
from pathlib import Path

from limits import ACKMARK, Machine, build_emulator, call, disk, rows

MACHINE = Machine("sync,group,async,mmap", sync_us=1000, disk_mb=400, rehearsal_s=30, window_ms=1200)
LOAD_SHARE = 0.7
APART = 1.25


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--out", type=Path, required=True, help="a new directory for the runs")
    folder = parser.parse_args().out.resolve()
    folder.mkdir()
    os.environ.update(STALL_MS="60", STALL_EVERY_MS="400")
    emulator = build_emulator(folder)
    found = []
    print(f"{'log':6}{'puts/s':>9}{'p99':>11}{'client p99':>12}{'p99 of load':>13}")
    for log, row in rows(MACHINE, folder, emulator).items():
        with disk(MACHINE, emulator) as data:
            call(ACKMARK, "load", "--store", "--variant", log, "--time", "6s", "--allow-busy", "--dir", data,
                 "--rate", f"{LOAD_SHARE * row['operationsPerSecond']:.0f}/s", "--out", folder / log)
        load = json.loads((folder / log / "observations.jsonl").read_text().splitlines()[-1])
        found.append((row["clientP99Ns"], load["metrics"]["responseP99Ns"]))
        print(f"{log:6}{row['operationsPerSecond']:9,.0f}{row['p99Ns'] / 1e6:8.2f} ms{found[-1][0] / 1e6:9.1f} ms"
              f"{found[-1][1] / 1e6:10.1f} ms", flush=True)
    return int(any(a[0] > APART * b[0] and b[1] > APART * a[1] for a, b in itertools.permutations(found, 2)))


if __name__ == "__main__":
    sys.exit(main())
