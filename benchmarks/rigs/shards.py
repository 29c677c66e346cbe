#!/usr/bin/env python3
"""Checks `ackmark run --shards` against fio, and against separate processes.

    benchmarks/rigs/shards.py DIRECTORY [fio|memory]

fio: `sync` with one writer on each of 1, 4 and 16 shards alternates with as many jobs of fio, each of which overwrites
a file of its own and calls fdatasync. The gains over one shard must agree within 20 %.
memory: two shards alternate with two processes at once, and must reach 0.85 of their sum.
Each part takes about three minutes. Exits with 1 if a median misses its bound.
"""

import concurrent.futures
import json
import pathlib
import random
import re
import signal
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable

ACKMARK = pathlib.Path(__file__).resolve().parents[2] / "ackmark"
SHARDS = (1, 4, 16)


def ackmark(directory: str, profile: dict[str, object], between: Callable[[], None]) -> dict[int, list[float]]:
    """Returns the commits per second in each block, by shards. After each block, Ackmark stops for `between`."""
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        (pathlib.Path(scratch) / "shards.yaml").write_text(json.dumps(profile), encoding="utf-8")
        with subprocess.Popen([str(ACKMARK), "run", "shards.yaml", "--allow-busy", "--dir", "data", "--out", "out"],
                              cwd=scratch, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as run:
            for _ in filter(re.compile(r"block \d+ of").match, run.stderr or ()):
                run.send_signal(signal.SIGSTOP)
                try:
                    between()
                finally:
                    run.send_signal(signal.SIGCONT)
        if run.returncode != 0:
            sys.exit(f"ackmark run ended with {run.returncode}")
        lines = (pathlib.Path(scratch) / "out/observations.jsonl").read_text(encoding="utf-8").splitlines()
    rates: dict[int, list[float]] = {}
    for row in map(json.loads, lines):
        rates.setdefault(row.get("params", {}).get("shards", 1), []).append(row["commitsPerSecond"])
    return rates


def fio(directory: str, jobs: int, options: str) -> float:
    """Returns the writes per second of all jobs."""
    command = f"fio --name=shard --size=16m --rw=write --numjobs={jobs} --invalidate=0 --group_reporting {options}"
    report = subprocess.check_output([*command.split(), "--output-format=json"], cwd=directory)
    return float(json.loads(report)["jobs"][0]["write"]["iops"])


def agrees_with_fio(directory: str) -> bool:
    other: dict[int, list[float]] = {count: [] for count in SHARDS}
    with tempfile.TemporaryDirectory(dir=directory) as files:
        def fio_block() -> None:
            for count in random.sample(SHARDS, len(SHARDS)):
                other[count].append(fio(files, count, "--bs=1k --fdatasync=1 --time_based --runtime=1"))

        fio(files, max(SHARDS), "--bs=4k --end_fsync=1")
        own = ackmark(directory, {
            "variants": ["sync"], "blocks": 16, "observation": {"time": "1s", "bytes": "2GiB", "rehearsal": "20s"},
            "workloads": [{"benchmark": "commit", "writers": count, "shards": count} for count in SHARDS]}, fio_block)
    agrees = True
    for count in SHARDS:
        gain, expected = (statistics.median(a / b for a, b in zip(side[count], side[1])) for side in (own, other))
        print(f"{count:2} shards: {statistics.median(own[count]):,.0f}/s, gain {gain:.2f};"
              f" fio {statistics.median(other[count]):,.0f}/s, gain {expected:.2f}; ratio {gain / expected:.2f}")
        agrees &= abs(gain / expected - 1) <= 0.2
    return agrees


def memory(directory: str, shards: int) -> float:
    workload = {"benchmark": "commit", "threadKind": "callbacks", "writers": 64 * shards, "shards": shards}
    window = {"warmUp": "3s", "time": "8s", "bytes": "1TiB"}
    profile: dict[str, object] = {"variants": ["memory"], "observation": window, "workloads": [workload]}
    return ackmark(directory, profile, lambda: None)[shards][0]


def scales_like_processes(directory: str) -> bool:
    ratios = []
    for _ in range(3):
        sharded = memory(directory, 2)
        with concurrent.futures.ThreadPoolExecutor() as threads:
            separate = sum(threads.map(memory, [directory] * 2, [1] * 2))
        ratios.append(sharded / separate)
        print(f"two shards {sharded:,.0f}, two processes {separate:,.0f}; ratio {ratios[-1]:.2f}")
    return statistics.median(ratios) >= 0.85


def main() -> int:
    parts = {"fio": agrees_with_fio, "memory": scales_like_processes}
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(parts):
        sys.exit(__doc__)
    return int(not all([parts[name](sys.argv[1]) for name in sys.argv[2:] or parts]))


if __name__ == "__main__":
    sys.exit(main())
