package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.RecordedSession;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.Observation;
import org.ackmark.results.RunStatus;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.tune.TuneResult;
import org.junit.jupiter.api.Test;

class TuneSessionIT {
  private static final long BUDGET_NS = 300_000_000_000L;

  /**
   * Each thread of the simulated lab ends a whole lifetime, whatever its budget. The first ones of
   * this seed are short; SimulatedLabIT tries long ones.
   */
  private static final long SEED = 27_124;

  private TuneSession search;

  /** A clock on which two loads, and the end on so slow a machine, take all of the budget. */
  private long elapsedNs() {
    return search.observations().size() * BUDGET_NS * 2 / 5;
  }

  @Test
  void shouldStoreItsLoadsAndClaimNoUnverifiedResult() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path out = folder.path().resolve("out");
      SessionOptions session =
          SessionOptions.in(Files.createDirectory(folder.path().resolve("data")))
              .withOut(Optional.of(out))
              .withAllowBusy(true)
              .withCommand(List.of("tune"));
      search =
          new TuneSession(
              new TunePlan(
                  session,
                  Requirement.parse("p99<1h,2000/s"),
                  BUDGET_NS,
                  100,
                  ThreadKind.CALLBACKS,
                  64,
                  Optional.empty(),
                  List.of(),
                  ChosenVariants.ALL,
                  SEED,
                  Scenario.PLAIN,
                  /* store= */ false),
              this::elapsedNs);

      assertEquals(RunStatus.COMPLETE, run(session, search));
      TuneResult result = search.result().orElseThrow();
      assertEquals(Outcome.INCONCLUSIVE, result.outcome(), "one block proves nothing");
      assertEquals(1, result.best().blocks(), result::toString);
      assertTrue(result.settle().startsWith("The time limit allowed only 1 of 5"), result.settle());
      assertTrue(result.best().lossKnown().contains("lost nothing in"), result.best()::lossKnown);
      assertTrue(TunedFile.in(out).isEmpty(), "nothing was recommended");
      assertTrue(TunedFile.unverifiedIn(out).isPresent());
      RunDirectory directory = RunDirectory.open(out);
      assertEquals(Optional.of(result), TuneResult.read(directory));
      assertFalse(CrashResult.read(directory).isEmpty());
      List<String> loaded =
          directory.completeObservations().stream().map(TuneSessionIT::variant).toList();
      assertEquals(List.of("group", "group"), loaded, "a trial of the search, and a block");
    }
  }

  private static String variant(Observation observation) {
    return observation.point().variant();
  }

  private static RunStatus run(SessionOptions options, TuneSession search) throws Exception {
    ByteArrayOutputStream notes = new ByteArrayOutputStream();
    try (PrintStream stream = new PrintStream(notes, true, StandardCharsets.UTF_8);
        Interruption interruption = new Interruption()) {
      return RecordedSession.run(options, search, new RunConsole(stream, false), interruption)
          .orElseThrow()
          .run()
          .status();
    }
  }
}
