#!/usr/bin/env python3
"""Checks the recommendation of `ackmark tune` against an exhaustive search.

It tunes a store, and measures every group variant with every delay in four interleaved blocks. The best of that grid
may have been lucky, so it and the recommendation are then measured again, alternately and in fresh JVMs. Exits with 1
if the median ratio of their p99 exceeds 1.25. Takes about 12 minutes, or 20 with replicas, on an idle machine.
"""

import argparse
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

ACKMARK = pathlib.Path(__file__).resolve().parents[2] / "ackmark"
VARIANTS = ("mmap-group", "group-direct", "group")  # the last is a prefix of the second
MAX_RATIO = 1.25
PAIRS = 4


class Runs:
    """Runs commands with the same load, each into a directory of its own."""

    def __init__(self, scratch: pathlib.Path, rate: str) -> None:
        self.scratch = scratch
        self.load = ["--store", "--rate", rate, "--allow-busy", "--dir", str(scratch / "data")]
        self.count = 0

    def run(self, command: str, options: list[str], codes: tuple[int, ...]) -> pathlib.Path:
        self.count += 1
        out = self.scratch / f"run-{self.count}"
        ended = subprocess.run([str(ACKMARK), command, *self.load, "--out", str(out), *options],
                               stdout=sys.stderr, check=False)
        if ended.returncode not in codes:
            sys.exit(f"ackmark {command} ended with {ended.returncode}")
        return out

    def p99s(self, options: list[str]) -> dict[tuple[str, int], float]:
        """Returns the median p99 in ms by variant and delay. A setting may miss its rate, which gives code 5."""
        blocks: dict[tuple[str, int], list[float]] = {}
        lines = (self.run("load", options, (0, 5)) / "observations.jsonl").read_text(encoding="utf-8").splitlines()
        for row in map(json.loads, lines):
            if "responseP99Ns" in row.get("metrics", {}):
                variant = next(it for it in VARIANTS if row["variant"].startswith(it))
                setting = (variant, row["knobs"]["groupDelayNs"])
                blocks.setdefault(setting, []).append(row["metrics"]["responseP99Ns"] / 1e6)
        return {setting: statistics.median(times) for setting, times in blocks.items()}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", help="on the disk to measure")
    parser.add_argument("--rate", default="10k/s")
    parser.add_argument("--slo", default="p99<10ms")
    parser.add_argument("--quorum", help="such as 3 (default: unreplicated)")
    parser.add_argument("--delays", default="0s,250us,500us,750us,1ms,2ms,4ms")
    options = parser.parse_args()
    quorum = ["--quorum", options.quorum] if options.quorum else []
    with tempfile.TemporaryDirectory(dir=options.directory) as scratch:
        runs = Runs(pathlib.Path(scratch).resolve(), options.rate)
        tuned = runs.run("tune", ["--slo", options.slo, "--lose", "nothing", *quorum], (0,))
        chosen = json.loads((tuned / "tune.json").read_text(encoding="utf-8"))["settings"][0]["setting"]
        grid = runs.p99s(["--variant", ",".join(VARIANTS), "-p", f"group.maxDelay={options.delays}",
                          "-p", "group.siblings=0", "--time", "1500ms", *quorum])
        variant, delay_ns = min(grid, key=lambda setting: grid[setting])
        sides = [["--tuned", str(tuned / "tuned.yaml")],
                 ["--variant", variant, "-p", f"group.maxDelay={delay_ns}ns", "-p", "group.siblings=0", *quorum]]
        again: list[list[float]] = [[], []]
        for pair in range(PAIRS):
            for side in (0, 1) if pair % 2 == 0 else (1, 0):
                again[side].extend(runs.p99s(sides[side]).values())
    for (name, ns), ms in sorted(grid.items()):
        print(f"{name:13} {ns / 1e6:5.2f} ms   p99 {ms:7.2f} ms")
    ratio = statistics.median(ours / best for ours, best in zip(*again))
    print(f"recommended, {chosen}: p99", *(f"{ms:.2f}" for ms in again[0]), "ms")
    print(f"best of {len(grid)}, {variant} with {delay_ns / 1e6:g} ms: p99", *(f"{ms:.2f}" for ms in again[1]), "ms")
    print(f"median ratio {ratio:.2f}")
    return 0 if ratio <= MAX_RATIO else 1


if __name__ == "__main__":
    sys.exit(main())
