package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class LabWorkTest {
  @Test
  void shouldNeitherPassNorFailALogThatWasTooSlowToCheck() throws Exception {
    Lab<TestedLog> slow =
        (_, _) -> {
          throw new TooSlowException("it was slow", "wait longer");
        };
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    List<TestedLog> logs = List.of(TestedLog.of(WalOptions.of(Variant.GROUP)));

    new LabWork<>("killing", (_, _) -> slow, logs, CrashClass.KILL, "ext4")
        .run(1, StateBudget.ofStates(1), notes);

    assertEquals(
        new Verdict.NotJudged(new Gap("it was slow", "wait longer")),
        notes.rows().getFirst().judged());
  }
}
