#!/usr/bin/env python3
"""Compares Ackmark's probe of a link with iperf3 and ping, on shaped links between network namespaces.

Needs root, iproute2, iperf3 and ping. Each link takes about 20 s, with new JVMs at both ends. Exits with 1 if a
bandwidth differs by more than 10 %, or a round trip by more than 10 % and 0.3 ms. A bandwidth that is marked
"at least" (>) may be lower.
"""
import argparse
import collections
import contextlib
import json
import os
import re
import secrets
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ACKMARK = str(Path(__file__).resolve().parents[2] / "ackmark")
LEADER, SWITCH, FOLLOWER = (f"ackmark-links-{os.getpid()}-{name}" for name in ("leader", "switch", "follower"))
ADDRESS = "10.78.0.2"
TOLERANCE = 0.1
TOLERANCE_MS = 0.3
MILLISECONDS = {"ns": 1e-6, "µs": 1e-3, "us": 1e-3, "ms": 1.0, "s": 1e3}
BYTES = {"B": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}

SOL_PACKET, PACKET_VNET_HDR, PACKET_IGNORE_OUTGOING, SO_SNDBUFFORCE, SO_RCVBUFFORCE, ETH_P_ALL = 263, 15, 23, 32, 33, 3

# The queue towards the follower, and the milliseconds that the relay adds to a round trip.
LINKS = {
    "5M": ("tbf rate 5mbit burst 4kb latency 50ms", 0),
    "5M-burst": ("tbf rate 5mbit burst 1mb latency 2s", 0),
    "20M-deep": ("tbf rate 20mbit burst 32kb limit 16mb", 0),
    "20M-100ms": ("tbf rate 20mbit burst 32kb latency 200ms", 100),
    "100M-20ms": ("tbf rate 100mbit burst 256kb latency 50ms", 20),
    "300M-40ms": ("tbf rate 300mbit burst 1mb latency 100ms", 40),
    "1G": ("tbf rate 1gbit burst 1mb latency 50ms", 0),
    "1G-20ms": ("tbf rate 1gbit burst 1mb latency 50ms", 20),
    "unshaped": ("pfifo limit 1000", 0),
}


@dataclass(frozen=True)
class Link:
    """What a tool has measured."""

    round_trip_ms: float
    mbit: float
    at_least: bool = False


def inside(namespace: str, *words: str) -> list[str]:
    return ["ip", "netns", "exec", namespace, *words]


def run(words: list[str]) -> str:
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(words)} failed:\n{done.stdout}")
    return done.stdout


@contextlib.contextmanager
def server(namespace: str, *words: str) -> Iterator[None]:
    """Runs a server, from the moment when it says that it listens."""
    with subprocess.Popen(inside(namespace, *words), stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding="utf-8") as process:
        try:
            if not any("listen" in line for line in process.stdout or ()):
                sys.exit(f"{words[0]} did not start")
            yield
        finally:
            process.terminate()


def relay(delay_s: float, names: list[str]) -> None:
    """Passes frames between two interfaces, each this much later. Not every kernel has netem."""
    ports = [socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL)) for _ in range(2)]
    for name, port in zip(names, ports):
        port.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)  # frames of 64 KiB stay whole, or Python would be too slow
        port.setsockopt(SOL_PACKET, PACKET_IGNORE_OUTGOING, 1)
        port.setsockopt(socket.SOL_SOCKET, SO_SNDBUFFORCE, 64 << 20)
        port.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 64 << 20)
        port.bind((name, ETH_P_ALL))
    print("the relay listens", flush=True)
    held: collections.deque[tuple[float, socket.socket, bytes]] = collections.deque()
    while True:
        for port in select.select(ports, [], [], max(0, held[0][0] - time.monotonic()) if held else None)[0]:
            held.append((time.monotonic() + delay_s, ports[1 - ports.index(port)], port.recv(1 << 17)))
        while held and held[0][0] <= time.monotonic():
            _, port, frame = held.popleft()
            with contextlib.suppress(OSError):  # the queue is full
                port.send(frame)


@contextlib.contextmanager
def network(queue: str, delay_ms: int) -> Iterator[None]:
    """Joins two hosts by a switch that shapes their traffic, and has no other port."""
    with contextlib.ExitStack() as stack:
        for namespace in (LEADER, SWITCH, FOLLOWER):
            run(["ip", "netns", "add", namespace])
            stack.callback(run, ["ip", "netns", "delete", namespace])
        run(f"ip -n {SWITCH} link add name switch up type bridge".split())
        bridged = "" if delay_ms else "master switch"
        for number, host in enumerate((LEADER, FOLLOWER), 1):
            run(f"ip -n {SWITCH} link add port{number} up {bridged} type veth peer name eth0 netns {host}".split())
            run(f"ip -n {host} address add 10.78.0.{number}/24 dev eth0".split())
            run(f"ip -n {host} link set eth0 up".split())
            run(f"ip -n {host} link set lo up".split())
        run(f"tc -n {SWITCH} qdisc add dev port2 root {queue}".split())
        if delay_ms:
            stack.enter_context(server(SWITCH, sys.executable, __file__, "--relay", str(delay_ms / 2e3)))
        yield


def by_tools() -> Link:
    pings = run(inside(LEADER, "ping", "-n", "-c", "30", "-i", "0.02", ADDRESS))
    with server(FOLLOWER, "iperf3", "--server", "--forceflush", "--one-off"):
        report = json.loads(run(inside(LEADER, "iperf3", "--client", ADDRESS, "--omit", "2", "--time", "5", "--json")))
    return Link(statistics.median(map(float, re.findall(r"time=([\d.]+) ms", pings))),
                report["end"]["sum_received"]["bits_per_second"] / 1e6)


def by_ackmark(folder: Path) -> Link:
    hosts = folder / "hosts.yaml"
    hosts.write_text(f'hosts: [{{id: 1, address: "{ADDRESS}:7400"}}]\n', encoding="utf-8")
    with server(FOLLOWER, ACKMARK, "quorum", "node", "--id", "1", "--listen", f"{ADDRESS}:7400",
                "--dir", str(folder / "node")):
        said = run(inside(LEADER, ACKMARK, "quorum", "stale", "--quorum", "1/1/1", "--samples", "1", "--after", "0ms",
                          "--hosts", str(hosts), "--dir", str(folder / "leader")))
    found = re.search(r"round trip ([\d.]+) (\S+), jitter [^,]+, (at least )?([\d.,]+) (\w+)/s", said)
    if found is None:
        sys.exit(f"Ackmark has printed no link:\n{said}")
    mbit = float(found[4].replace(",", "")) * BYTES[found[5]] * 8 / 1e6
    return Link(float(found[1]) * MILLISECONDS[found[2]], mbit, found[3] is not None)


def agree(ours: Link, theirs: Link) -> bool:
    error = ours.mbit / theirs.mbit - 1
    return ((error if ours.at_least else abs(error)) <= TOLERANCE
            and abs(ours.round_trip_ms - theirs.round_trip_ms) <= max(TOLERANCE_MS, TOLERANCE * theirs.round_trip_ms))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("links", nargs="*", help=f"some of {', '.join(LINKS)}; all by default")
    parser.add_argument("--relay", type=float, help=argparse.SUPPRESS)
    parser.add_argument("--between", nargs=2, default=["port1", "port2"], help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.relay:
        relay(options.relay, options.between)
    names = options.links or list(LINKS)
    if not set(names) <= set(LINKS):
        parser.error(f"the links are {', '.join(LINKS)}")
    os.environ["ACKMARK_SECRET"] = secrets.token_hex(16)
    run([ACKMARK, "--version"])  # a build needs the network
    print(f"{'link':10} {'Mbit/s':>9} {'iperf3':>9} {'':>8} {'trip, ms':>9} {'ping':>8}")
    failed = False
    for name in names:
        with network(*LINKS[name]), tempfile.TemporaryDirectory() as folder:
            ours = by_ackmark(Path(folder))
            theirs = by_tools()
        failed |= not agree(ours, theirs)
        rate = f"{'>' if ours.at_least else ''}{ours.mbit:.2f}"
        print(f"{name:10} {rate:>9} {theirs.mbit:9.2f} {ours.mbit / theirs.mbit - 1:+8.1%} {ours.round_trip_ms:9.3f}"
              f" {theirs.round_trip_ms:8.3f}{'' if agree(ours, theirs) else '  DIFFERS'}", flush=True)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
