#!/usr/bin/env python3
"""Profiles puts of 1 KiB with 64 in flight, and prints the load generator's share of the CPU time.

    benchmarks/rigs/generator_share.py LIBASYNCPROFILER.SO DIRECTORY [LAUNCHER]

It needs async-profiler, and takes a minute. LAUNCHER is the `ackmark` of another build. A sample belongs to the
generator if its innermost frame of Ackmark is outside the libraries; making a key or a value belongs to its caller.
Samples without such a frame, mostly those of the garbage collector and the compiler, are listed as "JVM".
Exits with 1 if the generator takes more than a tenth.
"""

import collections
import json
import os
import pathlib
import subprocess
import sys
import tempfile

ACKMARK = pathlib.Path(__file__).resolve().parents[2] / "ackmark"
MAX_SHARE = 0.1
# Without these flags, inlined code of the store counts for its caller.
EXACT_FRAMES = ("-XX:+UnlockDiagnosticVMOptions -XX:+DebugNonSafepoints"
                " -XX:CompileCommand=dontinline,org.ackmark.wal.*::putAsync")


def owner(stack: str) -> tuple[str, str]:
    """Returns who caused a sample, and in which method."""
    for frame in reversed(stack.replace("/", ".").split(";")):
        if frame.startswith(("org.ackmark.bench", "org.ackmark.results", "org.openjdk.jmh")):
            return "generator", ".".join(frame.split(".")[-2:])
        if frame.startswith("org.ackmark.wal") and ".Bytes." not in frame:
            return "store and log", frame
    return "JVM", ""


def profile(library: str, directory: str, launcher: str, variant: str) -> float:
    """Prints the shares of one row, and returns the generator's."""
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        settings = (f"variant={variant}", "work=store-put", "snapshots=1", "keys=1000")
        subprocess.run([launcher, "jmh", "LoopBenchmark", *(word for it in settings for word in ("-p", it)),
                        "-wi", "1", "-w", "5", "-i", "1", "-r", "8", "-prof", "gc", "-rf", "json", "-rff", "jmh.json",
                        "-prof", f"async:libPath={library};output=collapsed;interval=2000000;dir=profile"],
                       cwd=scratch, env={**os.environ, "JAVA_TOOL_OPTIONS": EXACT_FRAMES},
                       stdout=subprocess.DEVNULL, check=True)
        result = json.loads((pathlib.Path(scratch) / "jmh.json").read_text(encoding="utf-8"))[0]
        lines = next(pathlib.Path(scratch).glob("profile/*/collapsed*")).read_text(encoding="utf-8").splitlines()
    owners: collections.Counter[str] = collections.Counter()
    methods: collections.Counter[str] = collections.Counter()
    for line in lines:
        stack, count = line.rsplit(" ", 1)
        who, method = owner(stack)
        owners[who] += int(count)
        if who == "generator":
            methods[method] += int(count)
    allocated = result["secondaryMetrics"]["gc.alloc.rate.norm"]["score"]
    print(f"{variant}: {result['primaryMetric']['score']:,.0f} puts/s, {allocated:,.0f} bytes allocated for each")
    for name, samples in [*owners.most_common(), *methods.most_common(6)]:
        print(f"  {samples / owners.total():6.1%}  {name}")
    return owners["generator"] / owners.total()


def main() -> int:
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    library, directory, launcher = (str(pathlib.Path(it).resolve()) for it in [*sys.argv[1:], str(ACKMARK)][:3])
    return int(max(profile(library, directory, launcher, variant) for variant in ("async", "mmap")) > MAX_SHARE)


if __name__ == "__main__":
    sys.exit(main())
