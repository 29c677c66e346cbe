#!/usr/bin/env python3
"""Checks that the short windows of `ackmark run` show the steady state.

    benchmarks/rigs/steady.py OUT [OPTIONS OF ackmark run]

Alternates three runs of `quick` with three runs of one block that warm up for 30 s on the disk and measure for 10 s,
which takes 45 minutes. Runs that OUT already holds are not repeated. Prints the ratios of the medians of each row, and
exits with 1 if one is neither within its tolerance nor within the range of the long runs.
"""

import collections
import json
import pathlib
import statistics
import subprocess
import sys

ACKMARK = pathlib.Path(__file__).resolve().parents[2] / "ackmark"
PAIRS = 3
LONG = ("blocks=1", "powerCuts=0s", "observation.warmUp=30s", "observation.time=10s", "observation.bytes=64GiB")
TOLERANCES = {"commitsPerSecond": (0.85, 1.15), "cpuNsPerCommit": (0.75, 1.25), "p99Ns": (1 / 1.5, 1.5)}

Rows = dict[tuple[str, int], dict[str, float]]


def measure(out: pathlib.Path, arguments: list[str]) -> Rows:
    """Returns the values of a run's table: medians of the valid blocks, or else of the marked ones."""
    if not out.exists():
        with out.with_suffix(".txt").open("w", encoding="utf-8") as output:
            subprocess.run([str(ACKMARK), "run", "quick", "--out", str(out), *arguments],
                           stdout=output, stderr=output, check=True)
    blocks = collections.defaultdict(list)
    for line in (out / "observations.jsonl").read_text(encoding="utf-8").splitlines():
        block = json.loads(line)
        if block["status"] != "skipped":
            blocks[block["variant"], block["writers"]].append(block)
    used = {row: [each for each in found if each["status"] == "ok"] or found for row, found in blocks.items()}
    return {
        row: {metric: statistics.median(each[metric] for each in found) for metric in TOLERANCES}
        for row, found in used.items()
    }


def compare(short: list[Rows], long: list[Rows]) -> int:
    """Prints a line for each row, and returns the number of values that disagree."""
    misses = 0
    print("short / long (range of the long runs)")
    print(f"{'':16}{'commits/s':>21}{'processor time':>21}{'p99':>21}")
    for row in sorted(long[0]):
        line = f"{row[0]:13}{row[1]:3}"
        for metric, (least, most) in TOLERANCES.items():
            values = [run[row][metric] for run in long]
            centre = statistics.median(values)
            low, high = min(values) / centre, max(values) / centre
            ratio = statistics.median(run[row][metric] for run in short) / centre
            agrees = min(least, low) <= ratio <= max(most, high)
            misses += not agrees
            line += f"{'' if agrees else '!'}{ratio:.2f} ({low:.2f}-{high:.2f})".rjust(21)
        print(line)
    print(f"{misses} of {len(long[0]) * len(TOLERANCES)} values disagree (!)")
    return misses


def main(out: pathlib.Path, arguments: list[str]) -> int:
    out.mkdir(parents=True, exist_ok=True)
    short, long = [], []
    for pair in range(1, PAIRS + 1):
        short.append(measure(out / f"short-{pair}", arguments))
        long.append(measure(out / f"long-{pair}", [word for key in LONG for word in ("-p", key)] + arguments))
    return int(compare(short, long) > 0)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    sys.exit(main(pathlib.Path(sys.argv[1]), sys.argv[2:]))
