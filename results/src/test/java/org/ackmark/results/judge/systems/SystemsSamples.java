package org.ackmark.results.judge.systems;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.ackmark.results.judge.crash.CrashOutcome;

/** Measurements of a made-up system. */
public final class SystemsSamples {
  public static final DocumentedLoss NOTHING =
      new DocumentedLoss("none", 0L, null, false, "https://ledger.example/durability");

  public static final Setup SETUP = new Setup("pages = 20", "groups");

  private static final Instant AT = Instant.parse("2026-12-21T20:00:00Z");

  private SystemsSamples() {}

  /** Returns a run in whose states so many commits were lost, over so many milliseconds. */
  public static RunLoss run(long lostCommits, long lostMs) {
    return new RunLoss(
        AT,
        11,
        Math.min(lostCommits, 1),
        0,
        0L,
        0L,
        0L,
        lostCommits,
        lostMs * 1_000_000,
        false,
        CrashOutcome.METHOD_VERSION);
  }

  public static RunLoss damaged() {
    return new RunLoss(AT, 11, 0, 1, 0L, 0L, 0L, 0, 0, false, CrashOutcome.METHOD_VERSION);
  }

  public static SettingLoss loss(String setting, DocumentedLoss documented, List<RunLoss> runs) {
    return new SettingLoss(
        "Ledger",
        setting,
        "ext4",
        documented,
        "2.1",
        "Linux 6.18",
        "0.1.0",
        "ackmark crash --exec './ledger'",
        List.of(),
        runs,
        List.of(),
        SETUP,
        null,
        null);
  }

  /** Returns a setting after so many runs that lost nothing. */
  public static SettingLoss without(String setting, int runs) {
    return loss(setting, NOTHING, Collections.nCopies(runs, run(0, 0)));
  }
}
