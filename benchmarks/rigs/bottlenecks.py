#!/usr/bin/env python3
"""Makes bottlenecks on purpose in the rig of three hosts, and checks that Ackmark names their cause and their host.

Needs what three-hosts needs, and version 1 of the cgroup controllers blkio and cpu. A run takes about a minute. Exits
with 1 if more than one in ten bottlenecks is named wrongly, or if a host is named in a run without a bottleneck.
"""
import argparse
import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path

RIGS = Path(__file__).resolve().parent
NODES = ("athens", "byzantium", "cyrene")
GROUP = f"ackmark-bottlenecks-{os.getpid()}"
BLKIO, CPU = (Path("/sys/fs/cgroup", controller, GROUP) for controller in ("blkio", "cpu"))
SLOW_DISK = f'echo "$(lsblk -dno MAJ:MIN "${{device[n]}}" | tr -d " ") 100" >{BLKIO}/blkio.throttle.write_iops_device\n'

# The cause that must be named, and the hook that makes it on host $n.
FAULTS = {
    "follower-disk": ("sync-time", SLOW_DISK + f'echo "${{sshd[n]}}" >{BLKIO}/cgroup.procs'),
    "leader-disk": ("sync-time", SLOW_DISK + f"before() {{ echo $BASHPID >{BLKIO}/cgroup.procs; }}"),
    "narrow-link": ("link-bandwidth", "tc qdisc add dev port$n root tbf rate 20mbit burst 16kb latency 500ms"),
    "long-link": ("network", f"""ip link add near up type veth peer name far && ip link set far up master switch
                                 ip link set port$n nomaster
                                 {sys.executable} {RIGS}/links.py --relay 0.01 --between near port$n >/dev/null &
                                 await 20 on 0 ssh -n host$n true"""),
    "follower-cpu": ("cpu-quota", f"""echo 10000 >{CPU}/cpu.cfs_period_us && echo 1000 >{CPU}/cpu.cfs_quota_us
                                      during() {{ # once the node has started, which would take minutes otherwise
                                        await 200 test -d "$out/parts"
                                        pgrep -f "java .*--for-one-run --id $n" >{CPU}/cgroup.procs
                                      }}"""),
    "none": ("", ""),
}


def named(fault: str, host: int, folder: Path) -> tuple[str, str]:
    """Returns the cause and the host in the result of one run."""
    out = Path(tempfile.mkdtemp(prefix=f"{fault}-{host}-", dir=folder))
    (out / "hook").write_text(f"n={host} out={out}/run\n{FAULTS[fault][1]}\n", encoding="utf-8")
    words = [str(RIGS / "three-hosts"), "--cache", str(folder / "cache"), "--hook", str(out / "hook"),
             str(RIGS.parents[1] / "ackmark"), "quorum", "run", "--ssh", "host1:/srv/data,host2:/srv/data",
             "--dir", "/srv/data", "--quorum", "3/1/3", "--level", "synced", "--allow-busy", "--out", str(out / "run"),
             "-p", "blocks=1", "-p", "observation.keptWarmUp=0s", "-p", "observation.warmUp=5s",
             "-p", "observation.time=2s", "-p", "powerCuts=0s"]
    for group in (BLKIO, CPU):
        group.mkdir()
    try:
        with open(out / "said.txt", "wb") as said:
            code = subprocess.run(words, stdout=said, stderr=said, check=False).returncode
    finally:
        for group in (BLKIO, CPU):
            group.rmdir()
    if code != 0:
        return f"exit code {code}", ""
    lines = (out / "run" / "observations.jsonl").read_text(encoding="utf-8").splitlines()
    limit = json.loads(lines[-1]).get("limit", {})
    return limit.get("cause", ""), limit.get("host", "")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("faults", nargs="*", help=f"some of {', '.join(FAULTS)}; each twice by default")
    parser.add_argument("--out", type=Path, required=True, help="a directory for the runs")
    options = parser.parse_args()
    if not set(options.faults) <= set(FAULTS):
        parser.error(f"the faults are {', '.join(FAULTS)}")
    options.out.mkdir(exist_ok=True)
    made = missed = invented = 0
    for fault in options.faults or 2 * list(FAULTS):
        host = 0 if fault == "leader-disk" else random.choice((1, 2))
        cause, node = named(fault, host, options.out.resolve())
        if fault == "none":
            right = not node and not cause.startswith("exit")
            invented += not right
        else:
            right = (cause, node) == (FAULTS[fault][0], NODES[host])
            made += 1
            missed += not right
        where = "" if fault == "none" else NODES[host]
        print(f"{fault:14} {where:10} named: {cause:15} {node:10}{'' if right else ' WRONG'}", flush=True)
    print(f"{made - missed} of {made} bottlenecks were named rightly")
    return int(10 * missed > made or invented > 0)


if __name__ == "__main__":
    sys.exit(main())
