#!/usr/bin/env python3
"""Measures `ackmark watch` against fio: its counts and times, how much it slows fio, and its memory.

Needs fio and all that watch needs. Takes about 75 s once Ackmark is built.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

FILE_NAME = "overwritten"


@dataclass(frozen=True)
class Watched:
    """One job as fio and the watch report it, and the peak resident memory of the watch."""

    job: Any
    family: Any
    memory_mib: float


def fio(folder: Path, *options: str) -> list[str]:
    return ["fio", "--name=rig", f"--directory={folder}", f"--filename={FILE_NAME}", "--size=64m", "--bs=4k",
            "--rw=write", "--overwrite=1", "--ioengine=psync", "--refill_buffers=1", "--randrepeat=0",
            "--output-format=json", f"--output={folder / 'fio.json'}", *options]


def syncing(folder: Path, seconds: int, ramp_seconds: int) -> list[str]:
    return fio(folder, "--fdatasync=1", "--time_based=1", f"--runtime={seconds}", f"--ramp_time={ramp_seconds}")


def last_job(folder: Path) -> Any:
    text = (folder / "fio.json").read_text()
    return json.loads(text[text.index("{"):])["jobs"][0]  # notes may come first


def alone(folder: Path, command: list[str]) -> Any:
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return last_job(folder)


def peak_mib(pid: int) -> float:
    """Returns the peak resident memory of a process without its children; 0 once it has ended."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith("VmHWM:")) / 1024


def watched(ackmark: str, folder: Path, command: list[str]) -> Watched:
    out = tempfile.mkdtemp(dir=folder)
    memory_mib = 0.0
    with (folder / "watch.log").open("w") as log:
        watch = subprocess.Popen([ackmark, "watch", "--time", "1h", "--out", out, "--", *command],
                                 stdout=subprocess.DEVNULL, stderr=log)
    while watch.returncode is None:
        memory_mib = max(memory_mib, peak_mib(watch.pid))  # the launcher becomes the JVM
        try:
            watch.wait(0.25)
        except subprocess.TimeoutExpired:
            continue
    if watch.returncode:  # lost events too
        sys.exit(f"watch ended with exit code {watch.returncode}:\n{(folder / 'watch.log').read_text()}")
    families = json.loads(Path(out, "watch.json").read_text())["families"]
    return Watched(last_job(folder), next(each for each in families if each["name"].endswith(FILE_NAME)), memory_mib)


def print_agreement(seen: Watched) -> None:
    print(f"{'':16}{'fio':>10}{'watch':>10}{'difference':>12}")
    for calls, theirs in ("writes", seen.job["write"]["clat_ns"]), ("syncs", seen.job["sync"]["lat_ns"]):
        ours = seen.family[calls]
        print(f"{calls:16}{theirs['N']:10,}{ours['count']:10,}{ours['count'] - theirs['N']:+12,}")
        for percent in 50, 99:
            fio_ns, watch_ns = theirs["percentile"][f"{percent:f}"], ours["latency"].get(f"p{percent}Ns")
            shown = f"{watch_ns / 1e3:10.1f}{watch_ns / fio_ns - 1:+12.1%}" if watch_ns else "  too few calls"
            print(f"  p{percent} in us     {fio_ns / 1e3:10.1f}{shown}")


def print_slowdown(ackmark: str, folder: Path, pairs: int) -> None:
    command = syncing(folder, seconds=1, ramp_seconds=2)  # the watch's JVM compiles during the ramp
    losses, added_us = [], []
    print(f"\n{'syncs/s':16}{'alone':>10}{'watched':>10}{'slowdown':>12}")
    for pair in range(1, pairs + 1):
        if pair % 2:
            without, under = alone(folder, command), watched(ackmark, folder, command).job
        else:  # in reverse order, so that a drift favours neither
            under, without = watched(ackmark, folder, command).job, alone(folder, command)
        free, slowed = without["write"]["iops"], under["write"]["iops"]
        losses.append(1 - slowed / free)
        added_us.append(1e6 / slowed - 1e6 / free)
        print(f"  pair {pair:<9}{free:10,.0f}{slowed:10,.0f}{losses[-1]:12.1%}", flush=True)
    print(f"median slowdown {statistics.median(losses):.1%} (pairs from {min(losses):.1%} to {max(losses):.1%}),"
          f" {statistics.median(added_us):.1f} us for each write and sync")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dir", default=os.curdir, help="a folder on the disk to write to (default: this one)")
    parser.add_argument("--pairs", type=int, default=7, help="pairs of about 9 s each (default: 7)")
    parser.add_argument("--ackmark", default=str(Path(__file__).resolve().parents[2] / "ackmark"), help="the launcher")
    options = parser.parse_args()
    if options.pairs < 1:
        parser.error("--pairs must be at least 1")
    with tempfile.TemporaryDirectory(prefix="watch-rig-", dir=options.dir) as name:
        folder = Path(name).resolve()
        alone(folder, fio(folder, "--end_fsync=1"))  # fio does not count the writes that create its file
        seen = watched(options.ackmark, folder, syncing(folder, seconds=5, ramp_seconds=0))
        print_agreement(seen)
        print(f"\npeak resident memory of the watch: {seen.memory_mib:.0f} MiB")
        print_slowdown(options.ackmark, folder, options.pairs)


if __name__ == "__main__":
    main()
