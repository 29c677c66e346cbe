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
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.bench.session.Interruption;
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
  /** So short that one block is all there is patience for. */
  private static final long NO_TIME_NS = 1_000_000;

  @Test
  void shouldKeepWhatItHasSeenAndClaimNoMore() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path out = folder.path().resolve("out");
      SessionOptions session =
          new SessionOptions(
              Files.createDirectory(folder.path().resolve("data")),
              Optional.of(out),
              Optional.empty(),
              Optional.empty(),
              false,
              true,
              List.of("tune"));
      TuneSession search =
          new TuneSession(
              new TunePlan(
                  session,
                  Requirement.parse("p99<1h,1000/s"),
                  NO_TIME_NS,
                  100,
                  ThreadKind.CALLBACKS,
                  64,
                  Optional.empty(),
                  List.of(),
                  1));

      assertEquals(RunStatus.COMPLETE, run(session, search));
      TuneResult result = search.result().orElseThrow();
      assertEquals(Outcome.INCONCLUSIVE, result.outcome(), "one block proves nothing");
      assertEquals(1, result.best().blocks());
      assertTrue(result.settle().startsWith("Twice the budget"), result.settle());
      assertTrue(result.best().lossKnown().contains("lost nothing in"), result.best()::lossKnown);
      assertTrue(TunedFile.in(out).isEmpty(), "nothing was recommended");
      RunDirectory directory = RunDirectory.open(out);
      assertEquals(Optional.of(result), TuneResult.read(directory));
      assertFalse(CrashResult.read(directory).isEmpty());
      List<String> loaded =
          directory.completeObservations().stream().map(TuneSessionIT::variant).toList();
      assertEquals(3, loaded.size(), "what may lose more, and one block of two settings");
      assertEquals(List.of("async", "group"), loaded.subList(0, 2));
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
