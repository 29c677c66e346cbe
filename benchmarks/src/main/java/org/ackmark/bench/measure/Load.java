package org.ackmark.bench.measure;

import java.io.IOException;
import org.ackmark.results.model.ThreadKind;

/**
 * A load generator, which runs the writers of a benchmark trial. It can be restarted after {@link
 * #drain}. Not thread-safe.
 */
public interface Load extends AutoCloseable {
  /** The most operations in flight of a load with small groups. */
  int FEW_WRITERS = 4;

  /**
   * Starts the writers, and returns without waiting for them. A closed loop runs while its {@link
   * WriterGroup} is open; an open loop sends the records that are due within {@code durationNs}.
   */
  void start(long durationNs) throws IOException;

  /** Blocks until no operation is in flight. The group must be closed. */
  void drain() throws IOException, InterruptedException;

  /** Ends the threads that outlive a drain. */
  @Override
  default void close() {}

  /** Creates loads of one kind. Its {@link #name} identifies the code that they run. */
  interface Kind {
    String name();

    /** Returns how its writers wait for their acknowledgements. */
    ThreadKind threads();

    /**
     * Creates the load of one shard, with that shard's share of the writers and the rate.
     *
     * @param smallGroups whether to commit as often as possible with few in flight, so that code
     *     that runs once for each group is soon compiled
     */
    Load on(Target target, WriterGroup group, boolean smallGroups);
  }
}
