package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.Commands;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Judges twelve programs that save several files. A language model wrote and labelled them without
 * sight of Ackmark's code.
 */
@Timeout(600)
class SavesIT extends SharedHarness {
  private static final long SEED = Long.getLong("seed", 20_261_228);

  static List<Path> programs() throws Exception {
    try (Stream<Path> files = Files.list(Path.of(SavesIT.class.getResource("saves").toURI()))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void shouldFailExactlyTheWrongProgramsHoweverFewStatesAreSampled(Path program) throws Exception {
    String interpreter = Files.readAllLines(program).getFirst().substring("#!".length());
    assumeTrue(
        Files.exists(Path.of(interpreter.replaceFirst(" .*", ""))),
        "SKIPPED: it needs " + interpreter);
    String call = "%s '%s' ".formatted(interpreter, program);
    Driver driver =
        Driver.of(call + "run", "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
            .withCommands(new Commands(call + "prepare", call + "check", 60_000_000_000L, true));
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});

    new PowerTrial(harness, new SmallestFailures(folder, 0), new SplittableRandom(SEED))
        .run(DriverRuns.of(driver, harness), StateBudget.ofStates(1), notes);

    boolean right = program.getFileName().toString().startsWith("right-");
    assertEquals(
        right ? CrashVerdict.KEPT : CrashVerdict.BROKEN,
        notes.rows().getLast().verdict(),
        () -> notes.rows() + " seed=" + SEED);
  }
}
