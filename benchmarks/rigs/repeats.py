#!/usr/bin/env python3
"""Checks that runs of one profile agree: repeats.py FILE..., each the output of `ackmark run tradeoffs --json`.

Exits with 1 unless nine in ten intervals hold the median ratio of all runs, and any two runs make the same choice or
one of them calls the other's choice not told apart.
"""
import itertools
import json
import pathlib
import statistics
import sys


def main() -> int:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    runs = [json.loads(pathlib.Path(name).read_text()) for name in sys.argv[1:]]
    tables = [{row["name"]: row.get("ratio", {}) for row in run["tradeoffs"][0]["rows"][1:]} for run in runs]
    held: list[bool] = []
    for name in tables[0]:
        ratios = [table[name] for table in tables]
        median = statistics.median(ratio["estimate"] for ratio in ratios if ratio)
        held += ["low" in ratio and ratio["low"] <= median <= ratio["high"] for ratio in ratios]
        cells = ("{estimate:.3g} ({low:.3g}-{high:.3g})".format(**it) if "low" in it else "none" for it in ratios)
        print(f"{name:13}", *(f"{cell:20}" for cell in cells))
    print(f"{sum(held)} of {len(held)} intervals hold the median ratio")
    agree = True
    for answers in zip(*(run["answers"]["all"] for run in runs), strict=True):
        picks = [answer["picks"][0] for answer in answers]
        same = all(a["variant"] in [b["variant"], *b["notToldApart"]] or b["variant"] in a["notToldApart"]
                   for a, b in itertools.combinations(picks, 2))
        print(f"{answers[0]['need']}:", ", ".join(pick["variant"] for pick in picks), "(agree)" if same else "(DIFFER)")
        agree &= same
    return 0 if agree and 10 * sum(held) >= 9 * len(held) else 1


if __name__ == "__main__":
    sys.exit(main())
