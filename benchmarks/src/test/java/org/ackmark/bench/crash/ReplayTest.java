package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the stored state of a killed log. States of a power failure would need root. */
class ReplayTest {
  @TempDir private Path folder;

  /** Stores an empty log that had acknowledged this many records. */
  private Path state(String name, long acknowledged) throws Exception {
    Path state = folder.resolve("failed").resolve(name);
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.GROUP));
    new SavedState(subject, new RecordScript(1, 100), acknowledged, "records are missing")
        .save(state, Map.of());
    return state;
  }

  private Invocation replay(Path state, String... more) {
    List<String> words = List.of("crash", "--dir", folder + "/data", "--replay", state.toString());
    return Invocation.of(Stream.concat(words.stream(), Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void shouldSayWhetherARecoveryStillLosesRecords() throws Exception {
    Invocation lost = replay(state("a", 7));
    assertEquals(ExitCode.DATA_LOST.code(), lost.code(), lost.toString());
    assertTrue(lost.out().contains("then: records are missing"), lost.out());
    assertTrue(
        lost.out().contains("now:  the recovered log ends at lsn=0, but must reach lsn=7"),
        lost.out());
    Files.delete(folder.resolve("failed/a/state.json"));
    state("b", 0);
    Invocation kept = replay(folder.resolve("failed"));
    assertEquals(ExitCode.OK.code(), kept.code(), kept.toString());
    assertTrue(kept.out().contains("now:  all records are present"), kept.out());
  }

  @Test
  void shouldSayWhatCanNotBeRepeated() throws Exception {
    assertRefused("contains no saved crash state", replay(folder));
    Path state = state("a", 7);
    assertRefused(
        "was saved by the test of a log, not of a program", replay(state, "--exec", "./driver"));
    assertRefused("omit --check", replay(state, "--check", "true"));
    assertRefused("omit --before", replay(state, "--before", "3"));
    state("b", 7);
    assertRefused("contains 2 crash states; specify one of them", replay(folder));
    assertRefused("--mount needs --replay", Invocation.of("crash", "--mount"));
  }

  @Test
  void shouldRefuseOptionsOfCommandsThatWouldBeIgnored() {
    assertRefused("--run needs --check", Invocation.of("crash", "--run", "true"));
    assertRefused("--prepare needs --run", Invocation.of("crash", "--exec", "d", "--prepare", "p"));
    assertRefused("are mutually exclusive", Invocation.of("crash", "--exec", "d", "--run", "r"));
    assertRefused(
        "--promise needs --exec",
        Invocation.of("crash", "--run", "r", "--check", "c", "--promise", "process"));
  }

  private static void assertRefused(String why, Invocation refused) {
    assertEquals(ExitCode.USAGE.code(), refused.code(), refused.toString());
    assertTrue(refused.err().contains(why), refused.err());
  }
}
