#!/usr/bin/env python3
"""Times the CI job of two checkouts on 20 real JMH benchmarks, of which one varies by 7 % from fork to fork.

Both jobs see the same sequence of noise. Exits with 1 if their verdicts differ. Takes about 15 minutes.
"""
import argparse
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from action import POM
from pull_requests import git

SOURCE = """package example;
import java.nio.file.*;
import org.openjdk.jmh.annotations.*;
@State(Scope.Benchmark) @BenchmarkMode(Mode.AverageTime)
@Warmup(iterations = 1, time = 20, timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
@Measurement(iterations = 1, time = 150, timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
public class Work {
  @State(Scope.Benchmark) public static class Noise {
    double factor;
    @Setup public void draw() throws Exception {
      Path forks = Path.of(System.getenv("FORKS"));
      Files.writeString(forks, ".", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      factor = Math.exp(0.07 * new java.util.SplittableRandom(Files.size(forks)).nextGaussian());
    }
  }
  static void spin(double ns) { for (long end = System.nanoTime() + (long) ns; System.nanoTime() < end; ) {} }
  @Benchmark public void noisy(Noise noise) { spin(%s * noise.factor); }
%s}
"""
QUIET = "".join(f"  @Benchmark public void quiet{it}() {{ spin(5e6); }}\n" for it in range(19))
JMH = 'java -jar target/benchmarks.jar -f 1 -foe true -rf json -rff "$JMH_JSON" "$JMH_PATTERN"'


def job(home: Path, project: Path, forks: Path) -> tuple[float, list[str]]:
    """Returns the seconds, and each benchmark's verdict."""
    own = {"BUILD": "mvn -B -q package", "JMH": JMH, "JMH_PATTERN": "", "FORKS": str(forks), "DATA": f"{forks}-data"}
    start = time.monotonic()
    code = subprocess.run([home / "ackmark-ci", "pull-request", "main"], cwd=project, env=os.environ | own,
                          capture_output=True).returncode
    seconds = time.monotonic() - start
    summary = (project / "ackmark-out/summary.md").read_text()
    print(f"{home}: exit code {code}, {forks.stat().st_size // 2} rounds, {seconds:.0f} s;", summary.splitlines()[2])
    return seconds, sorted("".join(it.split("|")[1:3]) for it in summary.splitlines() if "Work." in it)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("homes", nargs=2, type=Path, help="a built checkout of Ackmark")
    homes, same = [it.resolve() for it in parser.parse_args().homes], True
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        project = Path(scratch, "project")
        source = project / "src/main/java/example/Work.java"
        source.parent.mkdir(parents=True)
        source.write_text(SOURCE % (5e6, QUIET))
        (project / "pom.xml").write_text(POM)
        git(project, "init", "-qb", "main")
        git(project, "add", ".")
        git(project, "commit", "-qm", "The suite")
        for percent in (0, 25):
            print(f"The noisy benchmark takes {percent} % longer.", flush=True)
            source.write_text(SOURCE % (5e6 * (1 + percent / 100), QUIET))
            first, second = (job(it, project, Path(scratch, f"forks-{percent}-{n}")) for n, it in enumerate(homes))
            print(f"The second job takes {second[0] / first[0]:.2f} of the time.", flush=True)
            same &= first[1] == second[1]
    print("The verdicts are the same." if same else "WRONG: the verdicts differ.")
    return int(not same)


if __name__ == "__main__":
    sys.exit(main())
