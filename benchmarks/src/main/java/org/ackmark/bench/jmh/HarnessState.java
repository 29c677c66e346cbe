package org.ackmark.bench.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.bench.jmh.TurnTaker.Slices;
import org.ackmark.bench.process.Folders;
import org.ackmark.bench.process.JvmAssignment;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * The common part of the benchmarks' states. Opens the harness from the JVM's assignment, or from
 * the state's own parameters if started by hand. Runs each iteration as a whole, or in turns with
 * the logs of other JVMs.
 */
class HarnessState {
  /** The folder for benchmarks that are started by hand; default is the current directory. */
  private static final String DIRECTORY_PROPERTY = "ackmark.dir";

  private Path workspace; // null unless started by hand
  private Path table; // socket of the turn table; null if there are no turns
  private Harness harness;
  private TurnTaker turns; // null unless the next or current iteration runs in turns
  private boolean warmingUp;

  interface Opener {
    Harness open(Assignment assignment) throws Exception;
  }

  final Assignment assignment(Function<String, Assignment> byHand) throws Exception {
    Optional<Assignment> given = JvmAssignment.given(Assignment.class);
    if (given.isPresent()) {
      return given.get();
    }
    Path parent = Path.of(System.getProperty(DIRECTORY_PROPERTY, ".")).toAbsolutePath();
    workspace = Files.createTempDirectory(parent, "ackmark-jmh-");
    return byHand.apply(workspace.toString());
  }

  final void openHarness(Function<String, Assignment> byHand, Opener opener) throws Exception {
    Assignment assignment = assignment(byHand);
    table = assignment.turns() == null ? null : Path.of(assignment.turns());
    harness = opener.open(assignment);
  }

  final Harness harness() {
    return harness;
  }

  final void closeHarness() throws Exception {
    try (Harness _ = harness) {
      harness = null;
    } finally {
      if (workspace != null) {
        Folders.delete(workspace);
      }
    }
  }

  final void begin(IterationParams params, ClosedLoad load) throws IOException {
    harness.begin(params);
    warmingUp = params.getType() == IterationType.WARMUP;
    if (turns == null) {
      harness.meter().resume();
      load.start();
    } else {
      turns.start(slicesOf(load));
    }
  }

  private Slices slicesOf(ClosedLoad load) {
    Meter meter = harness.meter();
    return new Slices() {
      @Override
      public void begin() throws IOException {
        if (meter.resume()) {
          load.start();
        }
      }

      @Override
      public void end() throws InterruptedException {
        meter.close();
        load.drain();
        meter.rested();
      }
    };
  }

  /**
   * Ends an iteration. JMH's threads have left it, but the load still runs. After the warm-up, this
   * waits for the other JVMs that take turns. It does so here because JMH's clock for an iteration
   * already runs during the next set-up.
   */
  final void end(ClosedLoad load) throws IOException, InterruptedException {
    load.leave();
    if (turns == null) {
      harness.meter().close();
      harness.restore();
      load.drain();
    } else {
      turns.close();
      turns = null;
    }
    harness.meter().finish();
    if (warmingUp) {
      harness.forecast();
    }
    if (warmingUp && table != null) {
      turns = TurnTaker.join(table);
    }
  }
}
