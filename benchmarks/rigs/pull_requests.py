#!/usr/bin/env python3
"""Opens pull requests against the example project, and checks the verdict of its CI script on each.

Unpacks an archive of `ackmark package`, and turns its my-log into a Git repository in a temporary directory.
Exits with 1 if a verdict is wrong. "early" and "known-flaws" need root, or sudo without a password.
"""

import argparse
import os
import pathlib
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

SYNC = "attempt(() -> file.getFD().sync());"
AWAIT = "      synchronized (syncing) {"
LOCK = "java.util.concurrent.locks.ReentrantLock"
FIELDS = "private volatile long syncs;"


class Change(NamedTuple):
    exit_code: int
    edits: list[tuple[str, str]]


CHANGES = {
    "none": Change(0, [("A small log", "A little log")]),
    # Each sync takes a quarter longer than the whole cycle before it. No append gets in meanwhile, so groups stay.
    "slower": Change(1, [
        (FIELDS, FIELDS + " private long endNs;"),
        (SYNC, SYNC + """synchronized (this) {
            long nowNs = System.nanoTime();
            endNs = nowNs + (nowNs - endNs < 20_000_000 ? (nowNs - endNs) / 4 : 0);
            while (System.nanoTime() < endNs) Thread.onSpinWait();
        }"""),
    ]),
    "no-sync": Change(6, [(SYNC, "")]),
    "timer": Change(6, [
        (FIELDS, FIELDS + " private long lastNs;"),
        (SYNC, "if (System.nanoTime() - lastNs > 2_000_000) { " + SYNC + " lastNs = System.nanoTime(); }"),
    ]),
    # Followers see their records as synced while the leader's sync still runs.
    "early": Change(6, [(AWAIT, "if (synced >= token) return;" + AWAIT), (SYNC, "synced = written;" + SYNC)]),
    # With a fair lock, the writers that one sync has served append again before the next.
    "batching": Change(0, [
        ("Object syncing = new Object()", f"{LOCK} syncing = new {LOCK}(true)"),
        (AWAIT, "syncing.lock(); try {"),
        ("syncs++;\n        }\n      }", "syncs++; } } finally { syncing.unlock(); }"),
    ]),
}

SHORT = "--allow-busy -p blocks=1 -p observation.warmUp=200ms -p observation.time=400ms"


def git(repository: pathlib.Path, *words: str) -> None:
    identity = ["-c", "user.name=rig", "-c", "user.email=rig@example.invalid"]
    subprocess.run(["git", *identity, *words], cwd=repository, check=True, stdout=subprocess.DEVNULL)


def job(repository: pathlib.Path, title: str, expected: int, *words: str) -> bool:
    start = time.monotonic()
    code = subprocess.run([os.environ["ACKMARK_HOME"] + "/ackmark-ci", *words], cwd=repository, check=False).returncode
    summary = repository / "ackmark-out" / "summary.md"
    print(summary.read_text() if summary.exists() else "", end="")
    print(f"=== {title}: exit code {code}, expected {expected}, {time.monotonic() - start:.0f} s\n", flush=True)
    return code == expected


def commit(repository: pathlib.Path, name: str, base: str, edits: list[tuple[str, str]]) -> None:
    git(repository, "switch", "-qC", name, base)
    source = repository / "MyLog.java"
    text = source.read_text()
    for old, new in edits:
        if text.count(old) != 1:
            sys.exit(f"MyLog.java must contain this once: {old}")
        text = text.replace(old, new)
    source.write_text(text)
    git(repository, "commit", "-qam", name)


def pull_request(repository: pathlib.Path, name: str, base: str = "main") -> bool:
    commit(repository, name, base, CHANGES[name].edits)
    return job(repository, name, CHANGES[name].exit_code, "pull-request", base)


def known_flaws(repository: pathlib.Path) -> bool:
    """A log that refuses to open after a torn record passes, until it also acknowledges too early."""
    (repository / "known-flaws.txt").write_text("power:error/torn-record\n")
    git(repository, "add", "known-flaws.txt")
    refusal = 'if (end < file.length()) { file.close(); throw new IOException("torn record"); }'
    commit(repository, "flawed", "main", [("file.setLength(end);", refusal)])
    right = [pull_request(repository, name, "flawed") for name in ("none", "early")]
    summary = (repository / "ackmark-out/summary.md").read_text()
    return all(right) and "failure group" in summary and "replay" in summary


def nights(repository: pathlib.Path) -> bool:
    """Two runs are too few for a verdict, but both must join the baseline unless they were disturbed."""
    git(repository, "switch", "-q", "main")
    right, valid = [job(repository, "init", 0, "init")], 0
    for night in (1, 2):
        right.append(job(repository, f"night {night}", 3, "nightly"))
        observations = (repository / "ackmark-out/run/observations.jsonl").read_text()
        valid += 2 * observations.count('"status":"ok"') >= observations.count("\n")
        if not valid:
            print("WARNING: THE BASELINE SKIPPED: the first night was disturbed, so it can't be stored")
            break  # without a baseline, the second night would only repeat the first
    kept = list(pathlib.Path(os.environ["BASELINES"]).rglob("run.json"))
    right.append(not valid or (repository / "ackmark-out/history.html").exists())
    return all(right) and len(kept) == valid and job(repository, "nothing to accept", 2, "accept")


def main() -> int:
    stories = {"nights": nights, "known-flaws": known_flaws}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive")
    parser.add_argument("jobs", nargs="*", metavar="JOB",
                        help=f"nights, known-flaws, or some of {list(CHANGES)} (the default)")
    parser.add_argument("--short", action="store_true", help="measure too briefly for a verdict on speed")
    parser.add_argument("--in", dest="parent", default="/var/tmp", help="a directory on the disk to measure")
    options = parser.parse_args()
    for name in set(options.jobs) - {*stories, *CHANGES}:
        parser.error(f"there is no job {name}")
    with tempfile.TemporaryDirectory(dir=options.parent) as scratch:
        home, repository = pathlib.Path(scratch, "ackmark"), pathlib.Path(scratch, "team")
        home.mkdir()
        subprocess.run(["tar", "-xzf", options.archive, "-C", home, "--strip-components=1"], check=True)
        (home / "my-log").rename(repository)
        git(repository, "init", "-qb", "main")
        git(repository, "add", ".")
        git(repository, "commit", "-qm", "The example project")
        os.environ.update(ACKMARK_HOME=str(home), DATA=f"{scratch}/data", BASELINES=f"{scratch}/baselines",
                          STATE_DIR=f"{scratch}/state", GITHUB_REF_NAME="main")
        if options.short:
            os.environ.update(RUN_OPTIONS=SHORT, STATES="30")
        names = options.jobs or list(CHANGES)
        right = [stories[name](repository) if name in stories else pull_request(repository, name) for name in names]
    return 0 if all(right) else 1


if __name__ == "__main__":
    sys.exit(main())
