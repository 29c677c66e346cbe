package org.ackmark.bench.session;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.ObservationLog;

/**
 * Collects and saves the measurements of a benchmark run, which are taken in rounds. It also
 * detects outside interference, by looking for measurements whose disk or CPU conditions were
 * unusual for the run. Each round improves the estimate of the usual conditions, so all
 * measurements are checked again after every round. Not thread-safe.
 */
public final class BlockRecord {
  /** A completed observation. The state of the device after its block may not be known yet. */
  @FunctionalInterface
  public interface Measured {
    /**
     * Returns the observation with what is known so far.
     *
     * @param before the floors before the block
     * @param after the floors after the block; null while it runs
     */
    Observation observation(Floors before, Floors after);
  }

  private final ObservationLog file;
  private final List<Observation> ended = new ArrayList<>();
  private final List<Measured> attempts = new ArrayList<>();
  private final List<Observation> running = new ArrayList<>(); // what is known of those
  private Floors before;

  /** Continues with earlier observations, and writes them to the file as given here. */
  public BlockRecord(ObservationLog file, List<Observation> past) {
    this.file = file;
    ended.addAll(past);
    file.replace(ended); // even if there are none: the last line may be incomplete
  }

  /** Starts a block, with the floors measured just before it. */
  public void begin(Floors floors) {
    before = floors;
  }

  public Floors before() {
    return before;
  }

  /** Adds a completed observation. It is on disk when this returns. */
  public void add(Measured attempt) {
    attempts.add(attempt);
    running.add(attempt.observation(before, null));
    file.append(running.getLast());
  }

  /** Ends the running block, with the floors measured just after it. */
  public void end(Floors after) {
    attempts.forEach(attempt -> ended.add(attempt.observation(before, after)));
    attempts.clear();
    running.clear();
    file.replace(UsualConditions.marked(ended));
  }

  public int size() {
    return ended.size() + attempts.size();
  }

  /** Returns all observations. Those of the running block lack the state of the device after it. */
  public List<Observation> observations() {
    List<Observation> all = new ArrayList<>(ended);
    all.addAll(running);
    return UsualConditions.marked(all);
  }
}
