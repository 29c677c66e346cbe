#!/usr/bin/env python3
"""Measures the CPU time of gate and history on a large baseline, beside that of only parsing its files.

Promotes one made-up file of JMH, and fills the baseline with copies that have other dates and scores. The parser is
the Jackson of the build, which reads each line into a tree. Start it in the root of the built project.
"""

import argparse
import datetime
import json
import os
import pathlib
import random
import statistics
import subprocess
import tempfile

PARSE = """
import java.nio.file.*;

public class Parse {
  public static void main(String[] args) throws Exception {
    var mapper = new tools.jackson.databind.ObjectMapper();
    long fields = 0;
    for (Path file : Files.walk(Path.of(args[0])).filter(Files::isRegularFile).toList()) {
      for (var trees = mapper.readerFor(tools.jackson.databind.JsonNode.class)
          .<tools.jackson.databind.JsonNode>readValues(Files.readAllBytes(file)); trees.hasNext(); ) {
        fields += trees.next().size();
      }
    }
    System.out.println(fields);
  }
}
"""
FORKS = 5


def cpu_seconds(*words: object) -> float:
    before = os.times()
    code = subprocess.run([str(it) for it in words], check=False, stdout=subprocess.DEVNULL).returncode
    if code not in (0, 1, 3):
        raise SystemExit(f"exit code {code}: {words}")
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def write_jmh(file: pathlib.Path, benchmarks: int) -> pathlib.Path:
    results = [{"jmhVersion": "1.37", "benchmark": f"com.example.Suite{it // 10}.case{it}", "mode": "avgt",
                "threads": 1, "jvmArgs": ["-Xmx1g"],
                "jdkVersion": "25", "vmName": "OpenJDK 64-Bit Server VM", "vmVersion": "25+36",
                "warmupIterations": 5, "warmupTime": "1 s", "measurementIterations": 1, "measurementTime": "1 s",
                "params": {"size": "100"},
                "primaryMetric": {"score": 100, "scoreUnit": "us/op",
                                  "rawData": [[random.gauss(100, 1)] for _ in range(FORKS)]}}
               for it in range(benchmarks)]
    file.write_text(json.dumps(results))
    return file


def fill(baselines: pathlib.Path, first: pathlib.Path, runs: int) -> None:
    cpu_seconds("./ackmark", "baseline", "promote", first, "--to", baselines)
    model = next(baselines.glob("*/main/*"))
    head = json.loads((model / "run.json").read_text())
    forks = [json.loads(line) for line in (model / "observations.jsonl").read_text().splitlines()]
    for number in range(1, runs):
        day = datetime.date.fromisoformat(first.stem) + datetime.timedelta(number)
        head.update(id=str(day), startedAt=f"{day}T00:00:00Z", endedAt=f"{day}T00:00:00Z")
        head["profile"]["jmhFile"]["digest"] = f"{number:016x}"
        nightly = [random.lognormvariate(0, 0.03) for _ in forks[::FORKS]]
        for at, fork in enumerate(forks):
            score = random.gauss(1e5, 1e3) * nightly[at // FORKS]
            fork.update(startedAt=head["startedAt"], metrics={"operationNs": score})
        copy = model.with_name(str(day))
        copy.mkdir()
        (copy / "run.json").write_text(json.dumps(head, indent=2))
        (copy / "observations.jsonl").write_text("".join(json.dumps(it, separators=(",", ":")) + "\n" for it in forks))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--benchmarks", type=int, default=300)
    parser.add_argument("--runs", type=int, default=365)
    parser.add_argument("--repeat", type=int, default=3, help="the commands are interleaved, and the median is printed")
    parser.add_argument("--keep", type=pathlib.Path, help="a directory for the files, which a later call uses again")
    options = parser.parse_args()
    random.seed(1)
    java = subprocess.check_output(["./ackmark", "--java-home"], text=True).strip() + "/bin/java"
    with tempfile.TemporaryDirectory() as scratch:
        folder: pathlib.Path = options.keep or pathlib.Path(scratch)
        baselines, tonight, classes = folder / "baselines", folder / "tonight.json", "benchmarks/target/launcher/lib/*"
        if not baselines.exists():
            folder.mkdir(exist_ok=True)
            first = datetime.date.today() - datetime.timedelta(options.runs)
            fill(baselines, write_jmh(folder / f"{first}.json", options.benchmarks), options.runs)
            write_jmh(tonight, options.benchmarks)
            (folder / "Parse.java").write_text(PARSE)
            cpu_seconds(java + "c", "-proc:none", "-cp", classes, folder / "Parse.java")
        gate = ["./ackmark", "gate", "--baseline", baselines, tonight]
        commands = {"parsing": [java, "-cp", f"{folder}:{classes}", "Parse", baselines], "gate": gate,
                    "gate --history": [*gate, "--history", folder / "page.html"],
                    "history --out": ["./ackmark", "history", baselines, "--out", folder / "page.html"]}
        rounds = [[cpu_seconds(*words) for words in commands.values()] for _ in range(options.repeat)]
        medians = [statistics.median(times) for times in zip(*rounds)]
        for name, seconds in zip(commands, medians):
            print(f"{name:15} {seconds:5.1f} s of CPU time, {seconds / medians[0]:.1f} times that of parsing")


if __name__ == "__main__":
    main()
