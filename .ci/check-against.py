#!/usr/bin/env python3
"""Checks that `ackmark run --against COMMIT` measured that commit as often as this build.

    check-against.py RUN_DIRECTORY COMMIT     exits 1 and says why if it did not
"""

import collections
import json
import pathlib
import sys


def problem(run: pathlib.Path, commit: str) -> str | None:
    arms = json.loads((run / "run.json").read_text(encoding="utf-8")).get("arms", [])
    if not any(arm["build"].startswith(commit) for arm in arms):
        return f"no arm is a build of {commit}"
    measured: collections.Counter[str] = collections.Counter()
    for line in (run / "observations.jsonl").read_text(encoding="utf-8").splitlines():
        observation = json.loads(line)
        if not observation.get("commitsPerSecond", 0) > 0:
            return f"an observation of arm {observation['arm']} has no rate: {line}"
        measured[observation["arm"]] += 1
    counts = {arm["name"]: measured[arm["name"]] for arm in arms}
    if len(set(counts.values())) != 1 or not measured:
        return f"the arms were not measured equally often: {counts}"
    return None


if __name__ == "__main__":
    sys.exit(problem(pathlib.Path(sys.argv[1]), sys.argv[2]))
