#!/usr/bin/env python3
"""Compares how long the manual's main commands take, and how much they write, with another checkout.

    benchmarks/rigs/answer_times.py ../ackmark-before --out times --rounds 2 [--sync-us 5000] [table curve tune own-log]

The two checkouts take turns, in the opposite order in every second round. The bytes are the kernel's count for the
device. `interval` is the median over the rows of the confidence interval of their rates. Runs that are already in --out
are not repeated. With --sync-us it needs what limits.py needs.
"""
import argparse
import json
import os
import shlex
import shutil
import subprocess
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import geometric_mean, median

from limits import RIGS, Machine, build_emulator, call, disk

COMMANDS = {
    "table": "run tradeoffs",
    "curve": "load --variant sync,group,async,mmap",
    "tune": "tune --slo p99<{slo} --rate {rate} --lose nothing --store --record-bytes 1KiB --quorum 1,3,5 --loopback",
    "own-log": "run --log-path {my_log} --variant my-log,group --writers 64 -p blocks=6",
}
ANSWERS = (0, 1, 3, 5)  # "no", "inconclusive" and a missed rate are answers too


def written_bytes(folder: Path) -> int:
    device = folder.stat().st_dev
    return 512 * int(Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat").read_text().split()[6])


def compile_my_log(checkout: Path, folder: Path) -> None:
    call(checkout / "ackmark", "--version")  # builds it
    shutil.copytree(checkout / "benchmarks/src/main/my-log", folder, dirs_exist_ok=True)
    javac = Path(call(checkout / "ackmark", "--java-home"), "bin/javac")
    call(javac, "-cp", checkout / "benchmarks/target/launcher/lib/*", folder / "MyLog.java")


def measure(checkout: Path, words: list[str], data: Path, out: Path) -> dict[str, float]:
    """Runs a command in a folder that knows no earlier run, and returns its figures."""
    saved = out.with_suffix(".figures.json")
    if not saved.exists():
        shutil.rmtree(out, ignore_errors=True)
        os.sync()
        before, start = written_bytes(data.parent), time.monotonic()
        with out.with_suffix(".json").open("w") as result, out.with_suffix(".err").open("w") as notes:
            code = subprocess.call([str(checkout / "ackmark"), *words, "--json", "--dir", str(data), "--out", str(out)],
                                   stdout=result, stderr=notes, cwd=out.parent)
        if code not in ANSWERS:
            raise SystemExit(f"{out.name} ended with exit code {code}; see {out.with_suffix('.err')}")
        figures = {"s": time.monotonic() - start, "GiB": (written_bytes(data.parent) - before) / 2**30}
        tables = json.loads(out.with_suffix(".json").read_text()).get("tradeoffs", [])
        widths = [row["interval"]["high"] / row["operationsPerSecond"] - 1
                  for table in tables for row in table["rows"] if "interval" in row]
        saved.write_text(json.dumps(figures | ({"% interval": 100 * median(widths)} if widths else {})))
    return dict(json.loads(saved.read_text()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("base", type=Path, help="the other checkout")
    parser.add_argument("commands", nargs="*", default=list(COMMANDS))
    parser.add_argument("--out", type=Path, required=True)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--sync-us", type=int, default=0, help="emulates a disk, instead of that of --out")
    parser.add_argument("--slo", default="10ms", help="for tune")
    parser.add_argument("--rate", default="20k/s", help="for tune")
    options = parser.parse_intermixed_args()
    out = options.out.resolve()
    out.mkdir(exist_ok=True)
    builds = {"before": options.base.resolve(), "now": RIGS.parents[1]}
    with ExitStack() as undo:
        data = out / "data"
        if options.sync_us:
            emulator = build_emulator(Path(undo.enter_context(tempfile.TemporaryDirectory())))
            data = undo.enter_context(disk(Machine(sync_us=options.sync_us), emulator))
        for build, checkout in builds.items():
            compile_my_log(checkout, out / f"my-log-{build}")
        for name in options.commands:
            found: dict[str, list[dict[str, float]]] = {build: [] for build in builds}
            for number in range(options.rounds):
                for build in reversed(builds) if number % 2 else builds:
                    words = [word.format(slo=options.slo, rate=options.rate, my_log=out / f"my-log-{build}")
                             for word in shlex.split(COMMANDS[name])]
                    found[build].append(measure(builds[build], words, data, out / f"{name}-{build}-{number + 1}"))
            for unit in found["now"][0]:
                before, now = ([run[unit] for run in found[build] if unit in run] for build in builds)
                ratio = f"{geometric_mean(now) / geometric_mean(before):.2f}" if before else "-"
                listed = [" ".join(f"{value:.1f}" for value in values) for values in (before, now)]
                print(f"{name:8} {unit:11} before {listed[0]}, now {listed[1]}, ratio {ratio}", flush=True)


if __name__ == "__main__":
    main()
