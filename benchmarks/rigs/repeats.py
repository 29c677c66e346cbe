#!/usr/bin/env python3
"""Says how well several runs of the same profile agree.

    for i in 1 2 3 4 5; do ./ackmark run tradeoffs --json >run$i.json; done
    benchmarks/rigs/repeats.py run?.json

It prints each run's recommendations, each row's rates, and how many confidence intervals contain the row's median over
all runs. A run's speed is the geometric mean of its rows; dividing by it removes the machine's drift between runs.
"""
import json
import sys
from pathlib import Path
from statistics import geometric_mean, median
from typing import Any

Row = dict[str, Any]
RATE = "operationsPerSecond"


def covering(rows: list[Row], speeds: list[float]) -> int:
    """Returns how many of one row's intervals contain its median, with each run divided by its speed."""
    center = median(row[RATE] / speed for row, speed in zip(rows, speeds))
    return sum("interval" in row and row["interval"]["low"] <= center * speed <= row["interval"]["high"]
               for row, speed in zip(rows, speeds))


def main(files: list[str]) -> None:
    runs = [json.loads(Path(name).read_text()) for name in files]
    tables: list[list[Row]] = [run["tradeoffs"][-1]["rows"] for run in runs]
    speeds = [geometric_mean(row[RATE] for row in table) for table in tables]
    for run, table, speed in zip(runs, tables, speeds):
        picks = ", ".join(pick["variant"] for answer in run["answers"]["all"] for pick in answer["picks"][:1])
        width = median(row["interval"]["high"] / row[RATE] - 1 for row in table if "interval" in row)
        drops = sum("fall" in row for row in table)
        print(f"speed {speed / median(speeds):.2f}, median interval ±{width:.0%}, {drops} drops: {picks}")

    by_row = [list(rows) for rows in zip(*tables, strict=True)]
    for rows in by_row:
        shares = [row[RATE] / speed for row, speed in zip(rows, speeds)]
        furthest = max(abs(share / median(shares) - 1) for share in shares)
        rates = "".join(f"{row[RATE]:9,.0f}" for row in rows)
        print(f"{rows[0]['name']:13}{rates}  within {furthest:.0%} without the drift")
    plain = sum(covering(rows, [1.0] * len(runs)) for rows in by_row)
    steady = sum(covering(rows, speeds) for rows in by_row)
    print(f"{plain} of {len(by_row) * len(runs)} intervals contain the median; {steady} without the drift")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1:])
