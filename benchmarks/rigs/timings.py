#!/usr/bin/env python3
"""Times each command and each library call of the manual once, on a small input and on one ten times as large.

A command whose time is a planned measurement is timed with --dry-run, or by what it takes beyond the planned time.
`package` and `quorum node` are left out: one waits for Maven, and the other never ends. Stored runs are copies of
recorded ones with more blocks or other dates. The library calls are in LibraryCalls.java; they run in one JVM, after a
pass that warms it up. `watch` needs root.

Start the script in the root of a built checkout, which may be that of another commit.
"""

import argparse
import datetime
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

RIGS = pathlib.Path(__file__).resolve().parent
RECORDED = RIGS.parents[1] / "results/recorded"
FACTOR = 10
TIMEOUT_SECONDS = 60
VERDICTS = (0, 1, 3)  # the exit codes of a command that has done its work


@dataclass(frozen=True)
class Case:
    """A command. `words` returns its arguments for a size, and makes the files that they name."""

    name: str
    words: Callable[[int], list[object]]
    size: int = 0  # of the small input; 0 if the command has no input that grows
    unit: str = ""
    planned_seconds: float = 0


class Inputs:
    """Makes each input once, in a directory of its own."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder

    def new(self) -> pathlib.Path:
        return pathlib.Path(tempfile.mkdtemp(dir=self.folder)) / "out"

    def run(self, recorded: str, blocks: int, day: int = 0) -> pathlib.Path:
        """Returns a recorded run whose blocks are repeated with a little noise, as if it had run on another day."""
        model, copy = RECORDED / recorded, self.folder / f"{recorded}-{blocks}" / f"day-{day}"
        if copy.exists():
            return copy
        shutil.copytree(model, copy, ignore=shutil.ignore_patterns("*.hlog", "compare.json"))
        head = json.loads((model / "run.json").read_text())
        lines = [json.loads(it) for it in (model / "observations.jsonl").read_text().splitlines()]
        period = head["profile"]["blocks"]
        date = str(datetime.date.fromisoformat(head["startedAt"][:10]) + datetime.timedelta(day))
        head.update(id=copy.name, startedAt=date + head["startedAt"][10:], endedAt=date + head["endedAt"][10:])
        head["profile"]["blocks"] = blocks
        (copy / "run.json").write_text(json.dumps(head))
        with (copy / "observations.jsonl").open("w") as out:
            for block in range(blocks):
                for line in (it for it in lines if it["block"] == block % period):
                    print(json.dumps(repeated(line, block, model, copy)), file=out)
        return copy

    def runs(self, count: int) -> pathlib.Path:
        return self.linked(f"runs-{count}", [self.run("commits", 6, day) for day in range(count)])

    def linked(self, name: str, runs: list[pathlib.Path]) -> pathlib.Path:
        for run in runs:
            if not (self.folder / name / run.name).exists():
                shutil.copytree(run, self.folder / name / run.name, copy_function=os.link)
        return self.folder / name

    def baselines(self, count: int) -> pathlib.Path:
        """Returns a baseline directory with so many runs, of which the command has promoted only the first."""
        baselines = self.folder / f"baselines-{count}"
        if not baselines.exists():
            ackmark(["baseline", "promote", self.run("commits", 6), "--to", baselines])
            series = next(baselines.glob("*/main")).relative_to(self.folder)
            self.linked(str(series), [self.run("commits", 6, day) for day in range(1, count)])
        return baselines

    def jmh(self, name: str, benchmarks: int) -> pathlib.Path:
        model = json.loads((RECORDED / "jmh-files" / name).read_text())[0]
        file = self.folder / f"{benchmarks}-{name}"
        file.write_text(json.dumps([model | {"benchmark": f"org.example.Suite.case{it}"} for it in range(benchmarks)]))
        return file

    def segment(self, records: int) -> pathlib.Path:
        """Returns the first segment of a new log."""
        log = self.new()
        java(RIGS / "LibraryCalls.java", log, f"records={records}")
        return min(log.glob("segment-*"))


def repeated(line: dict[str, Any], block: int, model: pathlib.Path, copy: pathlib.Path) -> dict[str, Any]:
    histogram = re.sub(r"\d+$", str(block + 1), line["histogram"])
    file = next(model.rglob(f"{line['histogram']}.hlog"))
    shutil.copy(file, copy / file.relative_to(model).with_stem(histogram))
    rate = line["commitsPerSecond"] * random.lognormvariate(0, 0.02)
    return line | {"block": block, "histogram": histogram, "commitsPerSecond": rate}


def numbers(count: int, suffix: str = "") -> str:
    return ",".join(f"{it + 1}{suffix}" for it in range(count))


def cases(inputs: Inputs) -> Iterator[Case]:
    data: list[object] = ["--dir", inputs.folder / "data"]
    plan, second = [*data, "--dry-run"], [*data, "--time", "1s"]
    yield Case("--version", lambda _: ["--version"])
    yield Case("run --help", lambda _: ["run", "--help"])
    yield Case("explain", lambda _: ["explain", "postgresql"])
    yield Case("systems", lambda _: ["systems"])
    yield Case("doctor", lambda _: ["doctor", *data, "--allow-busy"])
    yield Case("jmh -l", lambda _: ["jmh", "-l"])
    yield Case("quorum amnesia", lambda _: ["quorum", "amnesia", "--replicas", 3])
    yield Case("quorum run --dry-run", lambda _: ["quorum", "run", *plan])
    yield Case("tune --dry-run", lambda _: ["tune", "--slo", "p99<2ms", "--rate", "20k/s", *plan])
    yield Case("crash --dry-run", lambda _: ["crash", "--class", "simulated", *plan])
    yield Case("check, beyond --time", lambda _: ["check", "etcd", *second, "--allow-busy"], planned_seconds=1)
    yield Case("probe, beyond --time", lambda _: ["probe", *second], planned_seconds=1)
    yield Case("run --dry-run", lambda n: ["run", "quick", "--writers", numbers(n), *plan], 4, "writer counts")
    yield Case("load --dry-run", lambda n: ["load", "--rate", numbers(n, "k/s"), *plan], 4, "rates")
    if os.geteuid() == 0:
        yield Case("watch, with dd's own time", lambda n: [
            "watch", "--out", inputs.new(), "--",
            "dd", "if=/dev/zero", f"of={inputs.new()}", "bs=4k", f"count={n}", "oflag=dsync"], 300, "writes")
    yield Case("quorum check", lambda n: ["quorum", "check", "--operations", n], 500, "operations")
    yield Case("quorum stale", lambda n: ["quorum", "stale", "--samples", n, "--after", "0us"], 20, "samples")
    yield Case("dump", lambda n: ["dump", inputs.segment(n)], 1000, "records")
    yield Case("report", lambda n: ["report", inputs.run("commits", n), "--out", inputs.new()], 6, "blocks")
    yield Case("export", lambda n: ["export", inputs.run("commits", n), "--format", "benchfmt"], 6, "blocks")
    yield Case("compare, two runs", lambda n: [
        "compare", inputs.run("commits", n), inputs.run("commits", n, day=1)], 6, "blocks")
    yield Case("compare, files of JMH", lambda n: [
        "compare", inputs.jmh("old.json", n), inputs.jmh("new.json", n)], 30, "benchmarks")
    yield Case("gate", lambda n: ["gate", inputs.run("gate", n), "--arm", "slow", "--out", inputs.new()], 12, "blocks")
    yield Case("gate --baseline", lambda n: [
        "gate", "--baseline", inputs.baselines(n), inputs.run("commits", 6, n), "--out", inputs.new()], 5, "runs")
    yield Case("baseline list", lambda n: ["baseline", "list", inputs.baselines(n)], 5, "runs")
    yield Case("history", lambda n: ["history", inputs.baselines(n), "--out", inputs.new()], 5, "runs")
    yield Case("baseline promote", lambda n: [
        "baseline", "promote", inputs.run("commits", 6, n), "--to", inputs.baselines(n), "--accept"], 5, "runs")
    yield Case("machines", lambda n: ["machines", inputs.runs(n)], 2, "runs")


def ackmark(words: list[object]) -> tuple[float, float]:
    """Returns the seconds that a command took, and those of its CPU time."""
    before, start = os.times(), time.monotonic()
    done = subprocess.run(["./ackmark", *map(str, words)], check=False, capture_output=True, text=True,
                          timeout=TIMEOUT_SECONDS)
    seconds, after = time.monotonic() - start, os.times()
    if done.returncode not in VERDICTS:
        done.check_returncode()
    return seconds, after.children_user + after.children_system - before.children_user - before.children_system


def java(*words: object) -> str:
    home = subprocess.check_output(["./ackmark", "--java-home"], text=True).strip()
    classes = "benchmarks/target/launcher/lib/*:wal/powerloss/target/launcher/classes"
    return subprocess.check_output([f"{home}/bin/java", "@jvm.options", "-cp", classes, *map(str, words)], text=True,
                                   timeout=TIMEOUT_SECONDS)


def time_commands(chosen: list[Case]) -> bool:
    """Prints a row for each command, and returns whether all have worked."""
    complete = True
    print(f"{'command':26}{'small input':>18}{'s':>7}{'CPU s':>7}{'10× s':>7}{'CPU s':>7}")
    for case in chosen:
        row = f"{case.name:26}{f'{case.size:,} {case.unit}' if case.size else '':>18}"
        try:
            for size in [case.size, FACTOR * case.size] if case.size else [0]:
                seconds, cpu = ackmark(case.words(size))
                row += f"{seconds - case.planned_seconds:7.2f}{cpu:7.2f}"
        except subprocess.CalledProcessError as error:
            row += f"  FAILED with exit code {error.returncode}: {error.stderr}"
            complete = False
        print(row, flush=True)
    return complete


def time_library(folder: pathlib.Path) -> None:
    lines = [it.split("\t") for it in java(RIGS / "LibraryCalls.java", folder, 1, 1, FACTOR).splitlines()]
    calls = len(lines) // 3
    print(f"\n{'library call':44}{'small input':>12}{'ms':>8}{'10× ms':>8}{'growth':>8}")
    for (name, size, small), (_, _, large) in zip(lines[calls:2 * calls], lines[2 * calls:], strict=True):
        growth = float(large) / float(small)
        print(f"{name:44}{int(size):12,}{1e3 * float(small):8.1f}{1e3 * float(large):8.1f}{growth:7.1f}×")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dir", default="/var/tmp", help="a directory on the disk to use")
    parser.add_argument("--only", default="", help="a pattern for the commands' names; the calls are named 'library'")
    options = parser.parse_args()
    random.seed(1)
    ackmark(["--version"])  # builds, if that is needed
    with tempfile.TemporaryDirectory(dir=options.dir) as scratch:
        inputs = Inputs(pathlib.Path(scratch))
        complete = time_commands([it for it in cases(inputs) if re.search(options.only, it.name)])
        if re.search(options.only, "library"):
            time_library(inputs.new().parent)
    raise SystemExit(0 if complete else 1)


if __name__ == "__main__":
    main()
