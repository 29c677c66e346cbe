#!/usr/bin/env python3
"""Compares the curves of `ackmark load` with queueing theory, on the emulated disks of limits.py.

A plain loop of writes and syncs times each disk. With that time, a simulated queue with random arrivals predicts the
latency of `sync`, which syncs each record, and of `group`, which syncs all that wait. The records are small, because
the prediction knows no bandwidth. Prints each rate up to 80 % of a log's highest, and exits with 1 if a p50 or a p99
is more than 20 % off. Needs what limits.py needs, and takes about 25 minutes.
"""
import argparse
import bisect
import itertools
import json
import os
import random
import statistics
import sys
import time
from collections import defaultdict
from pathlib import Path

from limits import ACKMARK, Machine, build_emulator, call, disk

RECORDS = 1_000_000
MAX_LOAD = 0.8
MAX_ERROR = 0.2


def sync_ms(folder: Path) -> float:
    """Returns the mean time of a small write and its sync."""
    folder.mkdir()
    with open(folder / "plain", "wb", buffering=0) as file:
        file.write(bytes(4096))
        os.fsync(file.fileno())
        start = time.perf_counter()
        for _ in range(500):
            os.pwrite(file.fileno(), bytes(4096), 0)
            os.fdatasync(file.fileno())
        ms = 1000 * (time.perf_counter() - start) / 500
    (folder / "plain").unlink()
    folder.rmdir()
    return ms


def predicted_ms(log: str, rate: int, sync: float) -> tuple[float, float]:
    """Returns the p50 and the p99."""
    draws = random.Random(1)
    due = list(itertools.accumulate(draws.expovariate(rate / 1000) for _ in range(RECORDS)))
    waits: list[float] = []
    free = 0.0
    while len(waits) < RECORDS:
        first = len(waits)
        start = max(free, due[first])
        free = start + sync
        waits += [free - it for it in due[first:bisect.bisect_right(due, start) if log == "group" else first + 1]]
    percentiles = statistics.quantiles(waits, n=100)
    return percentiles[49], percentiles[98]


def measured_ms(run: Path) -> dict[tuple[str, int], tuple[float, float]]:
    """Returns the median p50 and p99 of each log at each rate that it sustained."""
    blocks = defaultdict(list)
    for line in (run / "observations.jsonl").read_text().splitlines():
        it = json.loads(line)
        blocks[it["variant"], it["params"]["ratePerSecond"]].append(it)
    return {step: (statistics.median(it["metrics"]["responseP50Ns"] for it in own) / 1e6,
                   statistics.median(it["metrics"]["responseP99Ns"] for it in own) / 1e6)
            for step, own in sorted(blocks.items()) if all(it["status"] in ("ok", "disturbed") for it in own)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--out", type=Path, required=True, help="a new directory for the runs")
    parser.add_argument("--sync-us", type=int, nargs="+", default=[1000, 5000], help="the sync times of the disks")
    options = parser.parse_args()
    folder = options.out.resolve()
    folder.mkdir()
    emulator = build_emulator(folder)
    errors = []
    print(f"{'disk':>5}{'plain sync':>12}  {'log':6}{'rate':>9}{'p50':>8}{'theory':>8}{'p99':>8}{'theory':>8}  (ms)")
    for us in options.sync_us:
        with disk(Machine(sync_us=us, disk_mb=100_000), emulator) as data:
            sync = sync_ms(data)
            call(ACKMARK, "load", "--variant", "sync,group", "--record-bytes", "64B", "--allow-busy", "--dir", data,
                 "--out", folder / str(us))
        steps = measured_ms(folder / str(us))
        for (log, rate), (p50, p99) in steps.items():
            if rate <= MAX_LOAD * max(other for name, other in steps if name == log):
                theory = predicted_ms(log, rate, sync)
                errors.append(max(abs(p50 / theory[0] - 1), abs(p99 / theory[1] - 1)))
                print(f"{us / 1000:5.0f}{sync:12.2f}  {log:6}{rate:9,}{p50:8.2f}{theory[0]:8.2f}{p99:8.2f}"
                      f"{theory[1]:8.2f}{'  off' if errors[-1] > MAX_ERROR else ''}", flush=True)
    return int(max(errors) > MAX_ERROR)


if __name__ == "__main__":
    sys.exit(main())
