#!/usr/bin/env python3
"""Checks what Ackmark says about commits beside background I/O.

fio    compares the slowdown of one-writer `sync` beside each preset with that of fio jobs of the same shape.
slow   does the same on a throttled loop device, where the slowdown is large.
disks  asks whether a second disk pays: with two throttled loop devices, and with two directories on one.

Each takes about four minutes, and exits with 1 if Ackmark is wrong. Throttling needs root and version 1 of the cgroup
controller blkio.
"""
import argparse
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ACKMARK = str(Path(__file__).resolve().parents[2] / "ackmark")
SECONDS = 4
BURSTS_AT_MS = (200, 2200)
ROUNDS = 2
FIO_BLOCKS = 3
THROTTLE = 150 << 20  # bytes per second


def output(*words: str) -> str:
    ended = subprocess.run(words, check=False, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    if ended.returncode != 3:  # an inconclusive comparison is a result too
        ended.check_returncode()
    return ended.stdout


def ackmark(folder: Path, *words: str) -> Any:
    with tempfile.TemporaryDirectory() as out:
        return json.loads(output(ACKMARK, *words, "--dir", str(folder), "--out", out, "--json", "--allow-busy"))


def fio_bursts(preset: str, at_ms: int) -> list[str]:
    """Returns the jobs of one burst. fio's compaction needs one to write and one to read."""
    job = [f"--name=burst-{at_ms}", f"--startdelay={at_ms}ms"]
    if preset == "checkpoint":
        return [*job, "--filename=pages", "--size=128m", "--bs=8k", "--rw=write", "--overwrite=1", "--invalidate=0",
                "--sync_file_range=write:32", "--end_fsync=1"]
    return [*job, f"--filename=new-{at_ms}", "--size=64m", "--bs=1m", "--rw=write", "--fallocate=none",
            "--create_on_open=1", "--end_fsync=1", "--unlink=1",
            f"--name=input-{at_ms}", f"--startdelay={at_ms}ms", f"--filename=old-{at_ms}",
            "--size=64m", "--bs=1m", "--rw=read"]


def fio_log(folder: Path, preset: str) -> tuple[float, float]:
    """Returns the commits per second and the longest sync in ns, alone for an empty preset."""
    bursts = [word for at_ms in BURSTS_AT_MS for word in fio_bursts(preset, at_ms)] if preset else []
    text = output("fio", f"--directory={folder}", "--ioengine=psync", "--output-format=json",
                  "--name=log", "--filename=log", "--size=64m", "--bs=1064", "--rw=write", "--overwrite=1",
                  "--invalidate=0", "--fdatasync=1", "--time_based=1", f"--runtime={SECONDS}", *bursts)
    job = json.loads(text[text.index("{"):])["jobs"][0]
    return job["write"]["iops"], job["sync"]["lat_ns"]["max"]


def against_fio(folder: Path) -> bool:
    presets = ("checkpoint", "compaction")
    ours: dict[str, list[tuple[float, float]]] = {preset: [] for preset in ("", *presets)}
    theirs: dict[str, list[tuple[float, float]]] = {preset: [] for preset in ours}
    (folder / "fio").mkdir()
    for preset in presets:
        fio_log(folder / "fio", preset)  # lays out the files
    for _ in range(ROUNDS):
        run = ackmark(folder / "data", "run", "background", "--variant", "sync",
                      "-p", "workloads.background=" + ",".join(presets))
        for each in sorted(run["observations"], key=lambda each: int(each["block"])):
            ours[each["params"].get("background", "")].append((each["commitsPerSecond"], each["maxNs"]))
        for _ in range(FIO_BLOCKS):
            for preset, blocks in theirs.items():
                blocks.append(fio_log(folder / "fio", preset))
    agree = True
    for preset in presets:
        slowdowns = []
        for name, side in (("ackmark", ours), ("fio", theirs)):
            each = [alone[0] / beside[0] for alone, beside in zip(side[""], side[preset])]
            slowdowns.append(statistics.median(each))
            print(f"{preset} {name:8} slowdown {slowdowns[-1]:.2f} ({min(each):.2f} to {max(each):.2f}), "
                  f"longest {statistics.median(ns for _, ns in side[preset]) / 1e6:.1f} ms, "
                  f"alone {statistics.median(rate for rate, _ in side['']):.0f}/s")
        agree &= 0.75 <= slowdowns[0] / slowdowns[1] <= 1.25
    return agree


@contextlib.contextmanager
def throttled_disk(folder: Path, name: str) -> Iterator[Path]:
    """Yields the mount point of a loop device whose writes are limited for all processes."""
    image, point = folder / f"{name}.img", folder / name
    point.mkdir()
    Path("/sys/fs/cgroup/blkio/cgroup.procs").write_text(str(os.getpid()), encoding="ascii")
    output("dd", "if=/dev/zero", f"of={image}", "bs=1M", "count=1500", "conv=fsync")
    device = output("losetup", "--find", "--show", "--direct-io=on", str(image)).strip()
    number = output("lsblk", "-dno", "MAJ:MIN", device).strip()
    limit = Path("/sys/fs/cgroup/blkio/blkio.throttle.write_bps_device")
    with contextlib.ExitStack() as undo:
        undo.callback(output, "losetup", "--detach", device)
        output("mkfs.ext4", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=0", device)
        output("mount", device, str(point))
        undo.callback(output, "umount", str(point))
        limit.write_text(f"{number} {THROTTLE}", encoding="ascii")
        undo.callback(limit.write_text, f"{number} 0")
        yield point


def against_fio_when_slow(folder: Path) -> bool:
    with throttled_disk(folder, "slow") as point:
        return against_fio(point)


def two_disks(folder: Path) -> bool:
    right = True
    with throttled_disk(folder, "first") as first, throttled_disk(folder, "second") as second:
        for place, expected in ((second, "pays"), (first, "one-disk")):
            answer = ackmark(first / "data", "load", "--rate", "1k/s", "--time", "4s", "--background", "checkpoint",
                             "--background-dir", str(place / "background"))["background"][0]
            print(answer["sentence"])
            right &= answer["conclusion"] == expected
    return right


def main() -> int:
    checks = {"fio": against_fio, "slow": against_fio_when_slow, "disks": two_disks}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("check", choices=checks)
    parser.add_argument("--dir", type=Path, required=True, help="a directory on the disk")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=options.dir) as folder:
        return int(not checks[options.check](Path(folder)))


if __name__ == "__main__":
    sys.exit(main())
