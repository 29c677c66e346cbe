#!/usr/bin/env python3
"""Runs the example project's nightly job on runners that keep nothing, with its baseline in a Git branch.

Each job gets a new home directory and a new clone of a local bare repository. Each downloads the archive of
`ackmark package`. A commit slows the log: the job must fail, keep failing, and pass once that is accepted.
The rig prints how the branch grows. With --together, two jobs push at once instead. Exits with 1 if a verdict is wrong.
"""

import argparse
import os
import pathlib
import subprocess
import sys
import tempfile
import time

from pull_requests import SYNC, commit, git

BRANCH = "ackmark-baselines"
SLOWER = [(SYNC, SYNC + " java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);")]
SHORT = "--allow-busy -p blocks=3 -p observation.time=2s"
# Holds each push until a second one has arrived, so that both are based on the same commit.
MEET = """#!/bin/sh
touch arrived-$$
for _ in $(seq 600); do [ "$(ls arrived-* | wc -l)" -lt 2 ] || break; sleep 0.5; done
"""


class Team:
    def __init__(self, scratch: pathlib.Path, settings: dict[str, str]) -> None:
        self.scratch, self.settings, self.origin = scratch, settings, scratch / "origin.git"
        self.jobs, self.right = 0, True

    def start(self, command: str) -> tuple[subprocess.Popen[bytes], pathlib.Path]:
        self.jobs += 1
        home = self.scratch / f"runner-{self.jobs}"
        git(self.scratch, "clone", "-q", "--depth", "1", self.origin.as_uri(), str(home / "clone"))
        own = {"HOME": str(home), "XDG_STATE_HOME": "", "GITHUB_STEP_SUMMARY": str(home / "summary.md"),
               "DATA": str(home / "data")}
        with (home / "log").open("wb") as log:
            return subprocess.Popen([self.scratch / "ackmark-ci", command], cwd=home / "clone", stdout=log, stderr=log,
                                    env=os.environ | self.settings | own), home

    def end(self, title: str, expected: set[int], job: tuple[subprocess.Popen[bytes], pathlib.Path]) -> None:
        code, home = job[0].wait(), job[1]
        summary, page = home / "summary.md", home / "clone/ackmark-out/history.html"
        said = summary.read_text().splitlines()[0] if summary.exists() else "no summary"
        heading = page.read_text().split('<h1 id="results">')[1].split("<")[0] if page.exists() else "no page"
        print(f"{time.strftime('%T')} {title}: exit code {code}; {said}; {heading}", flush=True)
        if code not in expected:
            print((home / "log").read_text(), f"WRONG: expected one of {expected}", flush=True)
            self.right = False

    def job(self, title: str, expected: set[int], command: str = "nightly") -> None:
        self.end(title, expected, self.start(command))

    def output(self, *words: str, given: bytes = b"") -> bytes:
        return subprocess.run(["git", *words], cwd=self.origin, input=given, check=True, capture_output=True).stdout

    def size(self) -> tuple[int, int, int]:
        """Returns the stored runs, the bytes of the branch's files, and the bytes of a fetch of the whole branch."""
        files = [line.split() for line in self.output("ls-tree", "-rl", BRANCH).decode().splitlines()]
        runs = sum("/baselines/" in it[4] and it[4].endswith("/run.json") for it in files)
        pack = self.output("pack-objects", "-q", "--revs", "--stdout", "--no-reuse-delta", given=f"{BRANCH}\n".encode())
        return runs, sum(int(it[3]) for it in files), len(pack)


def month(team: Team, source: pathlib.Path) -> None:
    team.job("before init", {2})
    team.job("init", {0}, "init")
    for night in range(1, 4):
        team.job(f"night {night}", {3})
    first = team.size()
    for night in range(4, 7):
        team.job(f"night {night}", {0, 3})
    commit(source, "main", "main", SLOWER)
    git(source, "push", "-q", str(team.origin), "main")
    team.job("night 7, slower", {1, 3})
    team.job("night 8, slower", {1, 3})
    team.job("night 9, slower", {1})
    team.job("night 10, slower", {1})
    team.job("accept", {0}, "accept")
    team.job("night 11, accepted", {0, 3})
    team.job("night 12, accepted", {0, 3})
    last = team.size()
    files, fetched = ((last[it] - first[it]) / (last[0] - first[0]) * 365 / 2**20 for it in (1, 2))
    print(f"{last[0]} runs are stored. At this rate a year has {files:.1f} MiB of files, or {fetched:.1f} MiB in Git.")
    team.right &= last[0] == 12
    team.output("branch", "-D", BRANCH)
    team.job("after the branch was deleted", {2})


def together(team: Team) -> None:
    """The second job measures while the push of the first one waits for it."""
    team.job("init", {0}, "init")
    hook = team.origin / "hooks/pre-receive"
    hook.write_text(MEET)
    hook.chmod(0o755)
    first = team.start("nightly")
    while first[0].poll() is None and not list(team.origin.glob("arrived-*")):
        time.sleep(1)
    team.job("the second job", {3})
    team.end("the first job", {3}, first)
    pushes, runs = len(list(team.origin.glob("arrived-*"))), team.size()[0]
    print(f"{runs} runs are stored, after {pushes} pushes.")
    team.right &= (runs, pushes) == (2, 3)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive", type=pathlib.Path)
    parser.add_argument("--short", action="store_true", help="measure three blocks, and crash 30 times")
    parser.add_argument("--together", action="store_true", help="only let two jobs push at once")
    parser.add_argument("--in", dest="parent", default="/var/tmp", help="a directory on the disk to measure")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=options.parent) as name:
        scratch = pathlib.Path(name)
        subprocess.run(["tar", "-xzf", options.archive, "-C", scratch, "--strip-components=1"], check=True)
        source = scratch / "my-log"
        settings = {"BASELINE_BRANCH": BRANCH, "GITHUB_REF_NAME": "main"}
        team = Team(scratch, settings | ({"RUN_OPTIONS": SHORT, "STATES": "30"} if options.short else {}))
        git(scratch, "init", "-q", "--bare", "-b", "main", str(team.origin))
        git(source, "init", "-qb", "main")
        git(source, "add", ".")
        git(source, "commit", "-qm", "The example project")
        git(source, "push", "-q", str(team.origin), "main")
        if options.together:
            together(team)
        else:
            month(team, source)
    return 0 if team.right else 1


if __name__ == "__main__":
    sys.exit(main())
