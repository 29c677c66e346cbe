#!/usr/bin/env python3
"""Prints what Maven's summary leaves out: the slowest test classes, and each skipped test with its reason."""

import pathlib
import xml.etree.ElementTree as xml

SLOWEST = 20


def suites() -> list[xml.Element]:
    """One for each class that Surefire or Failsafe has run, in any module."""
    reports = (
        report
        for plugin in ("surefire", "failsafe")
        for report in sorted(pathlib.Path().glob(f"*/**/target/{plugin}-reports/TEST-*.xml"))
    )
    return [xml.parse(report).getroot() for report in reports]


def seconds(suite: xml.Element) -> float:
    return float(suite.get("time", "0"))


def reason(skipped: xml.Element) -> str:
    lines = (skipped.get("message") or skipped.text or "").strip().splitlines()
    return lines[0] if lines else "no reason given"


def main() -> None:
    found = suites()
    if found:
        print(f"The slowest of {len(found)} test classes:")
    for suite in sorted(found, key=seconds, reverse=True)[:SLOWEST]:
        print(f"{seconds(suite):7.1f} s  {suite.get('name')}")
    for suite in found:
        for case in suite.iter("testcase"):
            for skipped in case.findall("skipped"):
                print(f"SKIPPED {case.get('classname')}.{case.get('name')}: {reason(skipped)}")


if __name__ == "__main__":
    main()
