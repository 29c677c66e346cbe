package org.ackmark.bench.measure;

import org.ackmark.results.model.ThreadKind;

/**
 * Describes a closed-loop load, in which each writer starts its next operation when the previous
 * operation completes.
 *
 * @param work the name of the operation, as accepted by {@link WriterOperation#named}
 */
public record ClosedLoop(ThreadKind threads, int writers, String work) implements Load.Kind {
  public static final String COMMIT = "commit";

  private static final String PUT = "store-put";

  public ClosedLoop {
    boolean blocks = threads == ThreadKind.PLATFORM || threads == ThreadKind.VIRTUAL;
    if (!blocks && !work.equals(COMMIT) && !(threads == ThreadKind.CALLBACKS && work.equals(PUT))) {
      throw new IllegalArgumentException(
          "work=%s, which threadKind=%s does not support; use threadKind=virtual"
              .formatted(work, threads.label()));
    }
  }

  /** A lone writer takes other paths through a log than several do. */
  @Override
  public String name() {
    return work + " " + threads.label() + (writers == 1 ? " alone" : "");
  }

  @Override
  public Load on(Target target, WriterGroup group, boolean smallGroups) {
    int count = target.shard().share(smallGroups ? Math.min(writers, Load.FEW_WRITERS) : writers);
    if (threads == ThreadKind.CALLBACKS && work.equals(PUT)) {

      return new AsyncPutLoad(
          target.opened().store(), target::isFull, target.keys(), group, target.shard(), count);
    }
    return load(threads, count, target, WriterOperation.named(work, target), group);
  }

  /** Returns the load of the benchmark {@code commit}, on any log. */
  public static Load committing(
      ThreadKind threads, int writers, CommitTarget target, WriterGroup group) {
    return load(threads, writers, target, WriterOperation.commit(target), group);
  }

  private static Load load(
      ThreadKind threads,
      int writers,
      CommitTarget target,
      WriterOperation blocking,
      WriterGroup group) {
    return switch (threads) {
      case CALLBACKS -> new CallbackLoad(target, group, writers);
      case EVENT_LOOP -> new EventLoopLoad(target, group, writers);
      case VIRTUAL -> new ThreadLoad(Thread.ofVirtual(), blocking, group, target.shard(), writers);
      case PLATFORM ->
          new ThreadLoad(Thread.ofPlatform().daemon(), blocking, group, target.shard(), writers);
    };
  }
}
