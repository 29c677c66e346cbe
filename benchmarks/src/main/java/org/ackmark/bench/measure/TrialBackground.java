package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;

/**
 * The background I/O of a {@link Trial}, if it has any, and the breakdown of its commits. Bursts
 * run only in measured windows; steady writes also in the last iteration of the warm-up. Not
 * thread-safe.
 */
final class TrialBackground implements AutoCloseable {
  private final WriterGroup group;
  private final BackgroundWriter writer; // null for none
  private boolean running;

  private TrialBackground(WriterGroup group, BackgroundWriter writer) {
    this.group = group;
    this.writer = writer;
  }

  /**
   * Prepares the bursts of a trial, so that the disk can rest during its warm-up; null for none.
   */
  static BackgroundWriter prepare(Assignment assignment) throws IOException {
    TrialRules rules = assignment.rules();
    Optional<BackgroundIo> io = rules.scenario().running();
    return io.isEmpty()
        ? null
        : BackgroundWriter.ofBursts(
            io.get(), Path.of(rules.backgroundFolder()), Path.of(assignment.log().directory()));
  }

  /** Takes the result of {@link #prepare}. */
  static TrialBackground of(Assignment assignment, WriterGroup group, BackgroundWriter bursts)
      throws IOException {
    long steady = assignment.backgroundBytesPerSecond();
    return new TrialBackground(
        group,
        steady == 0
            ? bursts
            : BackgroundWriter.steady(
                steady, Path.of(assignment.log().directory()), group::isOpen));
  }

  /** Called just before the writers first work in an iteration. */
  void begin(long durationNs, boolean warmUp) {
    boolean starts = writer != null && (writer.isSteady() || !warmUp);
    if (group.breakdown() != null) {
      group.breakdown().begin(durationNs, starts ? writer : null);
    }
    if (starts) {
      writer.start(durationNs, group.bursts(), group::fail);
    }
    running = starts;
  }

  /** Returns whether the window must go on, because a burst has not ended. */
  boolean isUnfinished() {
    return System.nanoTime() < group.bursts().windowEndNs();
  }

  Breakdown finish() throws IOException {
    boolean ran = running;
    running = false;
    if (group.breakdown() != null) {
      return group.breakdown().finish();
    }
    return ran ? new Breakdown(writer.finish(Latency.none()), null, null) : Breakdown.NONE;
  }

  @Override
  public void close() throws IOException {
    if (writer != null) {
      writer.close();
    }
  }
}
