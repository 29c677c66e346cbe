#!/usr/bin/env python3
"""Watches PostgreSQL during checkpoints or Redis during rewrites, and compares `ackmark check --workload` with that.

Needs root, the server and its benchmark program. A try takes about 70 s. It passes if the p99 of the imitated syncs is
within a factor of 1.5 of the watched one, and the longest within 2. Exits with 1 unless 4 of 5 tries pass.
"""
import argparse
import contextlib
import glob
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

ACKMARK = str(Path(__file__).resolve().parents[2] / "ackmark")
WATCH_SECONDS = 20
BURST_EVERY_SECONDS = 5


@dataclass(frozen=True)
class Server:
    """A running server, and the commands that load it and that start a burst."""

    pid: int
    load: list[str]
    burst: list[str]


def quietly(words: list[str], user: str | None = None) -> None:
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, user=user, cwd="/")


@contextlib.contextmanager
def running(words: list[str], user: str | None = None) -> Iterator[int]:
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, user=user, cwd="/") as process:
        try:
            yield process.pid
        finally:
            process.terminate()


@contextlib.contextmanager
def postgresql(folder: Path, rate: int) -> Iterator[Server]:
    programs = Path(max(glob.glob("/usr/lib/postgresql/*/bin")))
    shutil.chown(folder, "postgres")
    quietly([str(programs / "initdb"), "-D", str(folder / "data")], "postgres")
    login = ["-h", str(folder), "-U", "postgres"]
    server = [str(programs / "postgres"), "-D", str(folder / "data"), "-k", str(folder), "-h", ""]
    with running(server, "postgres") as pid:
        time.sleep(2)
        quietly([str(programs / "pgbench"), *login, "-i", "-s", "10", "postgres"])
        paced = ["-R", str(rate)] if rate else []
        load = [str(programs / "pgbench"), *login, "-c", "4", "-M", "prepared", "-T", "3600", *paced, "postgres"]
        yield Server(pid, load, [str(programs / "psql"), *login, "-c", "CHECKPOINT"])


@contextlib.contextmanager
def redis(folder: Path, _: int) -> Iterator[Server]:
    socket = str(folder / "socket")
    with running(["redis-server", "--port", "0", "--unixsocket", socket, "--dir", str(folder), "--save", "",
                  "--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0",
                  "--rdbcompression", "no"]) as pid:
        time.sleep(1)
        sets = ["redis-benchmark", "-s", socket, "-t", "set", "-r", "100000", "-d", "1000"]
        quietly([*sets, "-n", "400000", "-P", "100"])
        yield Server(pid, [*sets, "-c", "4", "-n", "1000000000"], ["redis-cli", "-s", socket, "bgrewriteaof"])


def watch(server: Server, out: Path) -> None:
    with running(server.load):
        time.sleep(2)
        quietly(server.burst)
        time.sleep(2)
        words = [ACKMARK, "watch", "--pid", str(server.pid), "--time", f"{WATCH_SECONDS}s", "--out", str(out)]
        with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as watcher:
            time.sleep(3)
            for _ in range(WATCH_SECONDS // BURST_EVERY_SECONDS):
                start = time.monotonic()
                quietly(server.burst)
                with contextlib.suppress(subprocess.TimeoutExpired):
                    watcher.wait(max(0, start + BURST_EVERY_SECONDS - time.monotonic()))
    quietly(server.burst)
    time.sleep(1)
    os.sync()


def passes(workload: Path, folder: Path) -> bool:
    words = [ACKMARK, "check", "--workload", str(workload), "--dir", str(folder), "--json", "--allow-busy"]
    done = subprocess.run(words, check=False, stdout=subprocess.PIPE, text=True)
    (workload / "check.json").write_text(done.stdout, encoding="utf-8")
    result = json.loads(done.stdout)
    log = result["files"][0]
    p99, longest = log["sync"]["p99Ns"] / log["watchedP99Ns"], log["sync"]["maxNs"] / log["watchedMaxNs"]
    alike = bool(1 / 1.5 <= p99 <= 1.5 and 0.5 <= longest <= 2)
    print(f"{log['watchedSyncsPerSecond']:5.0f} syncs/s  p99 {p99:.2f} of {log['watchedP99Ns'] / 1e6:.2f} ms  "
          f"longest {longest:.2f} of {log['watchedMaxNs'] / 1e6:.1f} ms  {'alike' if alike else 'APART'}  "
          f"check: {result['outcome']}", flush=True)
    return alike


def main() -> int:
    servers: dict[str, Callable[[Path, int], contextlib.AbstractContextManager[Server]]] = {
        "postgresql": postgresql, "redis": redis}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", choices=servers)
    parser.add_argument("--dir", type=Path, required=True, help="a directory that the server's user can enter")
    parser.add_argument("--out", type=Path, required=True, help="a new directory for the watches")
    parser.add_argument("--tries", type=int, default=5)
    parser.add_argument("--rate", type=int, default=0, help="transactions per second of pgbench; 0 for no limit")
    options = parser.parse_args()
    options.out.mkdir()
    passed = 0
    with tempfile.TemporaryDirectory(dir=options.dir) as own, tempfile.TemporaryDirectory(dir=options.dir) as checked:
        with servers[options.server](Path(own), options.rate) as server:
            for number in range(options.tries):
                watch(server, options.out / str(number))
                passed += passes(options.out / str(number), Path(checked))
    print(f"{passed} of {options.tries} imitations were alike")
    return int(5 * passed < 4 * options.tries)


if __name__ == "__main__":
    sys.exit(main())
