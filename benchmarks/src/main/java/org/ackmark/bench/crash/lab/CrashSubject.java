package org.ackmark.bench.crash.lab;

import org.ackmark.results.crash.CrashedLog;

/** Something that acknowledges writes, and is crashed to see whether it keeps them. */
public interface CrashSubject {
  String label();

  /** Returns its name and its promises as they appear in crash results. */
  CrashedLog log();
}
