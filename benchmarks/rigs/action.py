#!/usr/bin/env python3
"""Runs the example workflows with the steps of the GitHub action, for a JMH project and for a log.

Each job gets a new home directory, a new copy of this checkout, and a shallow clone of a local bare repository.
The steps that run commands are executed as they stand. GitHub's cache is imitated by copies, and other actions are
skipped. Exits with 1 if a verdict is wrong. Needs PyYAML and an idle machine, and takes about 15 minutes.
"""
import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import yaml  # type: ignore
from pull_requests import CHANGES, SYNC, git

ROOT = Path(__file__).resolve().parents[2]
ACTION = ".github/actions/track"
SLOW_SYNC = [(SYNC, SYNC + " java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);")]
POM = """<project><modelVersion>4.0.0</modelVersion>
<groupId>example</groupId><artifactId>benchmarks</artifactId><version>1</version>
<properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
<maven.compiler.proc>full</maven.compiler.proc></properties>
<dependencies><dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId>
<version>1.37</version></dependency></dependencies>
<build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
<plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version><executions><execution>
<goals><goal>shade</goal></goals><configuration><finalName>benchmarks</finalName><transformers>
<transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
<mainClass>org.openjdk.jmh.Main</mainClass></transformer></transformers></configuration>
</execution></executions></plugin></plugins></build></project>
"""
BENCHMARK = """package example;
import org.openjdk.jmh.annotations.*;
import org.openjdk.jmh.infra.Blackhole;
@Warmup(iterations = 1, time = 300, timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
@Measurement(iterations = 1, time = 500, timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
public class Work {
  @Benchmark public void parse() { Blackhole.consumeCPU(3000); }
  @Benchmark public void print() { Blackhole.consumeCPU(1000); }
}
"""


def value(expression: str, context: dict[str, str]) -> str:
    """Evaluates the few operators that the action uses."""
    def term(text: str) -> str:
        if parts := re.fullmatch(r"(.+) ([!=])= (.+)", text):
            return "true" if (term(parts[1]) == term(parts[3])) == (parts[2] == "=") else ""
        return text[1:-1] if text.startswith("'") else context.get(text, "")
    for choice in expression.split(" || "):
        terms = [term(it) for it in choice.split(" && ")]
        if all(terms):
            return terms[-1]
    return ""


def filled(text: str, context: dict[str, str]) -> str:
    return re.sub(r"\$\{\{ (.*?) }}", lambda it: value(it[1], context), text)


class Team:
    def __init__(self, scratch: Path, name: str, workflow: Path) -> None:
        self.folder, self.cache, self.jobs, self.right, self.summary = scratch / name, scratch / "cache", 0, True, ""
        self.source, self.origin = self.folder / "source", self.folder / "origin.git"
        self.inputs = yaml.safe_load(workflow.read_text())["jobs"]["benchmarks"]["steps"][-1]["with"]
        self.source.mkdir(parents=True)
        git(self.folder, "init", "-q", "--bare", "-b", "main", str(self.origin))
        git(self.source, "init", "-qb", "main")
        git(self.source, "remote", "add", "origin", self.origin.as_uri())

    def push(self, branch: str, file: str = "", edits: list[tuple[str, str]] | None = None) -> None:
        git(self.source, "checkout", "-qB", branch)
        for old, new in edits or []:
            (self.source / file).write_text((self.source / file).read_text().replace(old, new))
        git(self.source, "add", ".")
        git(self.source, "commit", "-qm", branch)
        git(self.source, "push", "-q", "origin", branch)

    def job(self, title: str, expected: int, verdict: str, branch: str = "main", init: bool = False) -> None:
        self.jobs, start = self.jobs + 1, time.monotonic()
        home = self.folder / f"runner-{self.jobs}"
        git(self.folder, "clone", "-q", "--depth", "1", "-b", branch, self.origin.as_uri(), str(home / "clone"))
        files = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT)
        (home / "action").mkdir()
        subprocess.run(["xargs", "-0", "cp", "-P", "--parents", "-t", home / "action"], input=files, cwd=ROOT,
                       check=True)
        head = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=home / "clone", text=True).strip()
        event = "pull_request" if branch != "main" else "workflow_dispatch" if init else "schedule"
        context = {"github.event_name": event, "github.ref_name": "main" if branch == "main" else "1/merge",
                   "github.event.repository.default_branch": "main"}
        context |= {"inputs." + key: filled(it, {"inputs.init": "true" * init}) for key, it in self.inputs.items()}
        runner = {"HOME": str(home), "XDG_STATE_HOME": "", "DATA": str(home / "data"), "GITHUB_SHA": head,
                  "GITHUB_EVENT_NAME": event, "GITHUB_REF_NAME": context["github.ref_name"],
                  "GITHUB_ACTION_PATH": str(home / "action" / ACTION), "GITHUB_OUTPUT": str(home / "output"),
                  "GITHUB_STEP_SUMMARY": str(home / "summary.md"), "RUNNER_TEMP": str(home / "temp")}
        steps = yaml.safe_load((ROOT / ACTION / "action.yml").read_text())["runs"]["steps"]
        code = next((it for it in (self.step(step, context, runner) for step in steps) if it), 0)
        self.summary = (home / "summary.md").read_text() if (home / "summary.md").exists() else "no summary"
        said = self.summary.splitlines()[0]
        print(f"{self.folder.name}, {title}: exit code {code}; {said}; {time.monotonic() - start:.0f} s", flush=True)
        if code != expected or not said.endswith(verdict):
            print((home / "log").read_text(), f"WRONG: expected {expected} and {verdict}", flush=True)
            self.right = False
        shutil.rmtree(home / "action")

    def step(self, step: dict[str, Any], context: dict[str, str], runner: dict[str, str]) -> int:
        home = Path(runner["HOME"])
        if "if" in step and not value(step["if"], context):
            return 0
        if step.get("uses", "").startswith("actions/cache/"):
            built, kept = filled(step["with"]["path"], context), self.cache / filled(step["with"]["key"], context)
            if "/save@" in step["uses"]:
                shutil.copytree(built, kept)
            elif kept.exists():
                shutil.copytree(kept, built)
                context[f"steps.{step['id']}.outputs.cache-hit"] = "true"
        if "run" not in step:
            return 0
        (home / "output").write_text("")
        own = {key: filled(it, context) for key, it in step.get("env", {}).items()}
        with (home / "log").open("ab") as log:
            code = subprocess.run(["bash", "-eo", "pipefail", "-c", step["run"]], env=os.environ | runner | own,
                                  cwd=filled(step.get("working-directory", str(home / "clone")), context),
                                  stdout=log, stderr=log).returncode
        for line in (home / "output").read_text().splitlines():
            context[f"steps.{step['id']}.outputs.{line.split('=')[0]}"] = line.split("=", 1)[1]
        return code

    def accept(self) -> None:
        """Types the command of the last summary in a clone."""
        (command,) = re.findall(r"^    (git .*)", self.summary, re.M)
        subprocess.run(command, shell=True, cwd=self.source, check=True, capture_output=True)


def jmh(scratch: Path) -> bool:
    team, work = Team(scratch, "jmh", ROOT / "results/ci/ackmark-jmh.yml"), "src/main/java/example/Work.java"
    (team.source / work).parent.mkdir(parents=True)
    (team.source / work).write_text(BENCHMARK)
    (team.source / "pom.xml").write_text(POM)
    team.push("main")
    team.job("before the first start", 2, "FAILED")
    team.job("unchanged", 0, "SAME", init=True)
    team.push("main", work, [("3000", "4000")])
    team.job("25 % less throughput", 1, "REGRESSED")
    team.accept()
    team.job("accepted", 0, "SAME")
    team.push("slower", work, [("1000", "1500")])
    team.job("slower pull request", 1, "REGRESSED", "slower")
    return team.right


def log(scratch: Path) -> bool:
    example = ROOT / "benchmarks/src/main/my-log"
    team = Team(scratch, "log", example / ".github/workflows/ackmark.yml")
    shutil.copytree(example, team.source, dirs_exist_ok=True, ignore=shutil.ignore_patterns("ackmark-ci"))
    team.push("main")
    team.job("unchanged", 0, "SAME", init=True)
    team.push("main", "MyLog.java", SLOW_SYNC)
    team.job("slower", 1, "REGRESSED")
    team.push("no-sync", "MyLog.java", CHANGES["no-sync"].edits)
    team.job("pull request without a sync", 6, "BROKEN", "no-sync")
    return team.right


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=["jmh", "log"])
    parser.add_argument("--keep", type=Path, help="a new directory that keeps the jobs' files")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir="/var/tmp") as name:
        scratch = (options.keep or Path(name)).resolve()
        return int(not all([it(scratch) for it in (jmh, log) if options.only in (None, it.__name__)]))


if __name__ == "__main__":
    sys.exit(main())
