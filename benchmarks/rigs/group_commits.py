#!/usr/bin/env python3
"""Runs GroupCommits.java on the emulated disks of limits.py: `group` beside a plain group commit.

On each disk, requests arrive at random at a light, a middling and a heavy rate, and then writers commit in a closed
loop. Exits as that program does. Needs a built checkout and what limits.py needs, and takes about
40 minutes. Words that begin with -D are passed on; see GroupCommits.java.
"""
import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

from limits import ACKMARK, RIGS, Machine, build_emulator, call, disk

ARRIVALS_PER_SYNC = (0.5, 2, 10)
WRITERS = (1, 4, 16, 64)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--sync-ms", type=float, nargs="+", default=[1, 5, 8], help="the disks")
    parser.add_argument("--loads", nargs="+", help="other loads, such as even:1000 or closed:8")
    parser.add_argument("-D", action="append", default=[], metavar="NAME=VALUE", dest="properties")
    options = parser.parse_args()
    root = RIGS.parents[1]
    java = [call(ACKMARK, "--java-home") + "/bin/java", f"@{root}/jvm.options", "-Xms1g", "-Xmx1g",
            *("-D" + it for it in options.properties), "-cp", f"{root}/benchmarks/target/launcher/lib/*"]
    codes = set()
    with tempfile.TemporaryDirectory() as folder:
        emulator = build_emulator(Path(folder))
        for sync_ms in options.sync_ms:
            loads = options.loads or [*(f"random:{round(it * 1000 / sync_ms)}" for it in ARRIVALS_PER_SYNC),
                                      *(f"closed:{it}" for it in WRITERS)]
            print(f"A sync takes {sync_ms:g} ms", flush=True)
            with disk(Machine(sync_us=round(sync_ms * 1000)), emulator) as data:
                codes.add(subprocess.run([*java, str(RIGS / "GroupCommits.java"), str(data), *loads]).returncode)
    return min(codes - {0}, default=0)


if __name__ == "__main__":
    sys.exit(main())
