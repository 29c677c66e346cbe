#!/usr/bin/env python3
"""Proves the limit that `ackmark run` names for a row, by doubling that resource, and then others.

Each machine is measured as it is, and once for each resource that can be doubled on it. A row passes if doubling what
it names makes it at least 1.3 times as fast, and doubling anything else does not. If it names two resources, both are
doubled together. Prints the table of results/FIGURES.md, and exits with 1 if a row fails.

Needs root, 2 CPUs, gcc, libfuse3-dev, pkg-config, the cgroup controller cpu, and what three-hosts needs. All machines
take about 25 minutes when nothing else runs. Runs that are already in --out are not repeated.
"""
import argparse
import json
import os
import secrets
import shlex
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

RIGS = Path(__file__).resolve().parent
ACKMARK = str(RIGS.parents[1] / "ackmark")
MIN_GAIN = 1.3


@dataclass(frozen=True)
class Machine:
    """A disk without sync_us is in memory. With mbit, the followers are on hosts, whose disks are the real one."""
    logs: str = "group"
    replicas: int = 1
    sync_us: int = 0
    disk_mb: int = 500
    own_disks: bool = False
    cpus: int = 2
    shards: int = 1
    quota: float = 0
    mbit: int = 0
    round_trip_ms: float = 0
    rehearsal_s: int = 5
    window_ms: int = 500


def doubled(machine: Machine, resource: str) -> Machine:
    """One core can't be made faster here, so the log gets a second one, as the table advises."""
    changes: dict[str, dict[str, Any]] = {
        "sync-time": {"sync_us": machine.sync_us // 2},
        "bandwidth": {"disk_mb": 2 * machine.disk_mb},
        "shared-disk": {"own_disks": True},
        "one-core": {"cpus": 2, "shards": 2},
        "processor": {"cpus": 2},
        "cpu-quota": {"quota": 2 * machine.quota},
        "link-bandwidth": {"mbit": 2 * machine.mbit},
        "network": {"round_trip_ms": machine.round_trip_ms / 2},
    }
    return replace(machine, **changes[resource])


WORDS = {"sync-time": "disk syncs", "bandwidth": "disk bandwidth", "shared-disk": "shared disk", "one-core": "one core",
         "processor": "all CPUs", "cpu-quota": "CPU quota", "link-bandwidth": "link", "network": "round trip"}

# Each machine, and the resources that are doubled on it. One CPU leaves room to double the CPUs.
MACHINES = {
    "5 ms disk, shared": (Machine(replicas=3, sync_us=5000, cpus=1), ("shared-disk", "bandwidth", "processor")),
    "5 ms disk for each": (Machine(replicas=3, sync_us=5000, own_disks=True), ("sync-time", "bandwidth")),
    "5 ms disk": (Machine("sync,group", sync_us=5000, cpus=1), ("sync-time", "bandwidth", "processor")),
    "20 MB/s disk": (Machine("group,async", sync_us=200, disk_mb=20, cpus=1), ("bandwidth", "sync-time", "processor")),
    "disk in memory": (Machine("memory", cpus=1, rehearsal_s=12), ("one-core", "processor")),
    "disk in memory, 1 CPU": (Machine(replicas=3, cpus=1, rehearsal_s=45), ("processor",)),
    "quota of 0.4 CPUs": (Machine("async", cpus=1, quota=0.4, rehearsal_s=25), ("cpu-quota", "processor")),
    "50 Mbit/s link": (Machine(replicas=3, mbit=50, round_trip_ms=2), ("link-bandwidth", "network")),
    "20 ms round trip": (Machine(replicas=3, mbit=1000, round_trip_ms=20), ("network", "link-bandwidth")),
}


def call(*words: object) -> str:
    return subprocess.run([str(it) for it in words], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def build_emulator(folder: Path) -> Path:
    call("gcc", "-O2", "-Wall", "-Werror", "-o", folder / "timed-disk", RIGS / "timed-disk.c",
         *call("pkg-config", "--cflags", "--libs", "fuse3").split())
    return folder / "timed-disk"


@contextmanager
def disk(machine: Machine, emulator: Path) -> Iterator[Path]:
    """Yields a directory in ext4 on a new disk of the machine, whose bytes are kept in memory."""
    with tempfile.TemporaryDirectory() as name, ExitStack() as undo:
        folder = Path(name)
        call("mount", "-t", "tmpfs", "-o", "size=9G", "tmpfs", folder)
        undo.callback(call, "umount", "--lazy", folder)
        image, volume = folder / "image", folder / "volume"
        volume.mkdir()
        call("truncate", "-s", "8G", image)
        call("mkfs.ext4", "-q", "-m0", "-E", "lazy_itable_init=0,lazy_journal_init=0", image)
        if machine.sync_us:
            timed = folder / "timed"
            timed.touch()
            undo.enter_context(subprocess.Popen(
                ["nice", "-n", "-10", emulator, timed, image, str(machine.sync_us), str(machine.disk_mb)]))
            undo.callback(call, "umount", "--lazy", timed)
            for _ in range(100):
                time.sleep(0 if timed.stat().st_size else 0.05)
            image = timed
        device = call("losetup", "--find", "--show", f"--direct-io={'on' if machine.sync_us else 'off'}", image)
        undo.callback(call, "losetup", "--detach", device)
        call("mount", device, volume)
        undo.callback(call, "umount", volume)
        yield volume / "data"


@contextmanager
def follower(number: int, data: Path) -> Iterator[str]:
    """Starts a node on loopback, and yields its line of a hosts file."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    words = [ACKMARK, "quorum", "node", "--id", str(number), "--listen", address, "--dir", str(data)]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as node:
        try:
            yield f'  - {{id: {number}, address: "{address}"}}\n'
        finally:
            node.terminate()


@contextmanager
def quota(cpus: float) -> Iterator[list[str]]:
    """Yields the words that start a command in a new cgroup with that quota."""
    version_1 = Path("/sys/fs/cgroup/cpu/cpu.cfs_quota_us").exists()
    group = Path("/sys/fs/cgroup", "cpu" if version_1 else "", f"ackmark-limits-{os.getpid()}")
    group.mkdir()
    try:
        (group / ("cpu.cfs_quota_us" if version_1 else "cpu.max")).write_text(str(round(cpus * 100_000)))
        yield ["sh", "-c", f'echo $$ >{group}/cgroup.procs && exec "$@"', "sh"]
    finally:
        group.rmdir()


def measure(machine: Machine, out: Path, emulator: Path) -> None:
    """Sets up the machine, and stores a run in `out`, and its output beside it."""
    replicated = ", alone: on, quorum: 3, level: own, placement: loopback" if machine.replicas > 1 else ""
    profile = out.with_suffix(".yaml")
    profile.write_text(f"""extends: tradeoffs
blocks: {10 if machine.replicas > 1 and machine.sync_us else 3}
powerCuts: 0s
observation: {{time: {machine.window_ms}ms, rehearsal: {machine.rehearsal_s}s, sustain: 1s}}
variants: [{machine.logs}]
workloads:
  - {{benchmark: store-put, threadKind: callbacks, writers: 64, recordBytes: 1KiB, keys: 1000{replicated}}}
""")
    words = ["taskset", "-c", f"0-{machine.cpus - 1}", ACKMARK, "run", str(profile), "--allow-busy", "--out", str(out)]
    words += ["--json", *(["--shards", str(machine.shards)] if machine.shards > 1 else [])]
    with ExitStack() as undo:
        if machine.mbit:
            card = f"tc qdisc replace dev eth0 root tbf rate {machine.mbit}mbit burst 32kb latency 50ms"
            words += ["--dir", "/srv/data", "--ssh", "host1:/srv/data,host2:/srv/data", "--quorum", "3"]
            words = [str(RIGS / "three-hosts"), "--round-trip", str(machine.round_trip_ms),
                     "--cache", str(out.parent / "cache"), "sh", "-c", f"{card} && exec {shlex.join(words)}"]
        else:
            words += ["--dir", str(undo.enter_context(disk(machine, emulator)))]
        if machine.own_disks:
            disks = [undo.enter_context(disk(machine, emulator)) for _ in range(1, machine.replicas)]
            lines = [undo.enter_context(follower(number, data)) for number, data in enumerate(disks, 1)]
            out.with_suffix(".hosts").write_text("hosts:\n" + "".join(lines))
            words += ["--hosts", str(out.with_suffix(".hosts")), "--quorum", "3"]
        if machine.quota:
            words = undo.enter_context(quota(machine.quota)) + words
        with open(out.with_suffix(".json"), "wb") as found, open(out.with_suffix(".txt"), "wb") as said:
            code = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=found, stderr=said, check=False).returncode
    if code != 0:
        sys.exit(f"The run ended with {code}; see {out.with_suffix('.txt')}, and delete {out} before you try again.")


def rows(machine: Machine, folder: Path, emulator: Path) -> dict[str, Any]:
    """Returns the row of each log on a machine, with the mean rate of its blocks as `mean`.

    Replicas on a slow disk jump between two speeds, as their commits stay in one group or split. So would a median.
    """
    out = folder / "_".join(str(it).replace(".", "p").replace(",", "+") for it in vars(machine).values())
    if not out.exists():
        measure(machine, out, emulator)
    run = json.loads(out.with_suffix(".json").read_text())
    found = {row["variant"]: row for row in run["tradeoffs"][-1]["rows"]}
    for log, row in found.items():
        blocks = [it for it in run["observations"] if (it["variant"], it["params"]) == (log, row["params"])]
        row["mean"] = statistics.mean(it["commitsPerSecond"] for it in blocks)
    return found


def prove(name: str, folder: Path, emulator: Path) -> bool:
    """Prints a line for each row of a machine, and returns whether all pass."""
    machine, resources = MACHINES[name]
    passed = True
    for log, row in rows(machine, folder, emulator).items():
        named = [row["limit"][key] for key in ("cause", "also") if key in row["limit"]]

        def gain(some: list[str]) -> float:
            better = machine
            for resource in some:
                better = doubled(better, resource)
            return float(rows(better, folder, emulator)[log]["mean"] / row["mean"])

        own = gain(named) if set(named) <= set(resources) else 0
        others = {it: gain([it]) for it in resources if it not in named}
        right = own >= MIN_GAIN and all(it < MIN_GAIN for it in others.values())
        passed &= right
        print(f"{name:22} {log + (' 2 of 3' if machine.replicas > 1 else ''):13}{row['mean']:10,.0f}  "
              f"{' + '.join(WORDS.get(it, it) for it in named):15}{own:6.2f}×  "
              f"{', '.join(f'{WORDS[it]} {value:.2f}×' for it, value in others.items()) or '-'}"
              f"{'' if right else '  FAILED'}", flush=True)
    return passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("machines", nargs="*", help=f"some of: {'; '.join(MACHINES)} (default: all)")
    parser.add_argument("--out", type=Path, required=True, help="a directory for the runs")
    options = parser.parse_args()
    if not set(options.machines) <= set(MACHINES):
        parser.error(f"the machines are: {'; '.join(MACHINES)}")
    folder = options.out.resolve()
    folder.mkdir(exist_ok=True)
    os.environ["ACKMARK_SECRET"] = secrets.token_hex(16)
    emulator = build_emulator(folder)
    print(f"{'machine':22} {'row':13}{'puts/s':>10}  {'named limit':15}doubled  doubling another")
    return int(not all([prove(name, folder, emulator) for name in options.machines or MACHINES]))


if __name__ == "__main__":
    sys.exit(main())
