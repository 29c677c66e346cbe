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
import statistics
import subprocess
import sys
import tempfile

ACKMARK = pathlib.Path(__file__).resolve().parents[2] / "ackmark"
SHARDS = (1, 4, 16)


def ackmark(directory: str, profile: dict[str, object]) -> dict[int, float]:
    """Returns the commits per second for each number of shards."""
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        (pathlib.Path(scratch) / "shards.yaml").write_text(json.dumps(profile), encoding="utf-8")
        subprocess.run([str(ACKMARK), "run", "shards.yaml", "--allow-busy", "--dir", "data", "--out", "out"],
                       cwd=scratch, capture_output=True, check=True)
        lines = (pathlib.Path(scratch) / "out/observations.jsonl").read_text(encoding="utf-8").splitlines()
    return {row.get("params", {}).get("shards", 1): row["commitsPerSecond"] for row in map(json.loads, lines)}


def fio(directory: str, jobs: int) -> float:
    """Returns the synced writes per second of all jobs."""
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        common = ["fio", "--name=shard", "--size=16m", "--rw=write", f"--numjobs={jobs}", "--invalidate=0"]
        subprocess.run([*common, "--bs=4k", "--end_fsync=1"], cwd=scratch, capture_output=True, check=True)
        report = subprocess.check_output([*common, "--bs=1k", "--fdatasync=1", "--time_based", "--runtime=2",
                                          "--group_reporting", "--output-format=json"], cwd=scratch)
    return float(json.loads(report)["jobs"][0]["write"]["iops"])


def agrees_with_fio(directory: str) -> bool:
    workloads = [{"benchmark": "commit", "writers": count, "shards": count} for count in SHARDS]
    rounds = []
    for _ in range(5):
        own = ackmark(directory, {"variants": ["sync"], "observation": {"bytes": "2GiB"}, "workloads": workloads})
        other = {count: fio(directory, count) for count in SHARDS}
        print("Ackmark", *(f"{own[it]:8,.0f}" for it in SHARDS), "  fio", *(f"{other[it]:8,.0f}" for it in SHARDS))
        rounds.append((own, other))
    agrees = True
    for count in SHARDS[1:]:
        gain, expected = (statistics.median(pair[side][count] / pair[side][1] for pair in rounds) for side in (0, 1))
        print(f"gain of {count} shards: {gain:.2f}, with fio {expected:.2f}; ratio {gain / expected:.2f}")
        agrees &= abs(gain / expected - 1) <= 0.2
    return agrees


def memory(directory: str, shards: int) -> float:
    workload = {"benchmark": "commit", "threadKind": "callbacks", "writers": 64 * shards, "shards": shards}
    window = {"warmUp": "3s", "time": "8s", "bytes": "1TiB"}
    return ackmark(directory, {"variants": ["memory"], "observation": window, "workloads": [workload]})[shards]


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
