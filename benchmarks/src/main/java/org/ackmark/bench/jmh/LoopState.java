package org.ackmark.bench.jmh;

import java.util.List;
import org.ackmark.bench.replicas.Replication;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.Control;
import org.openjdk.jmh.infra.IterationParams;

/** A log or a store, and the load on it. */
@State(Scope.Benchmark)
public class LoopState extends HarnessState {
  /** Number of operations that JMH's thread claims at once. */
  static final int BATCH = 64;

  private static final String COMMIT = "commit";
  private static final String CALLBACKS = "callbacks";
  private static final String EVENT_LOOP = "event-loop";
  private static final String VIRTUAL = "virtual";
  private static final List<String> ON_LOG = List.of(COMMIT, "append");

  @Param({"memory", "sync", "group"})
  public String variant;

  /** Size of a record's payload, or of a key's value. */
  @Param("1024")
  public int recordBytes;

  /** The operation: commit, append, store-put, store-get, store-mix. */
  @Param(COMMIT)
  public String work;

  /** How writers wait: virtual, or only for commit callbacks and event-loop. */
  @Param(CALLBACKS)
  public String threadKind;

  @Param("64")
  public int writers;

  @Param("10000")
  public int keys;

  @Param("50")
  public int getPercent;

  /** Protocol, N, R, W and level, such as log-3-2-2-synced; none for a single log. */
  @Param(Replication.NONE)
  public String replication;

  private final LoadBatch batch = new LoadBatch(BATCH);
  private ClosedLoad load;

  @Setup(Level.Trial)
  public void open() throws Exception {
    if (!threadKind.equals(VIRTUAL) && !work.equals(COMMIT)) {
      throw new IllegalArgumentException(
          "work=%s with threadKind=%s, which only commits; use threadKind=virtual"
              .formatted(work, threadKind));
    }
    openHarness(
        directory ->
            Assignment.byHand(
                variant, replication, directory, recordBytes, writers, keys, getPercent, 0),
        ON_LOG.contains(work) ? Harness::ofLog : Harness::ofStore);
    load =
        switch (threadKind) {
          case CALLBACKS -> new CallbackLoad(harness(), writers, batch);
          case EVENT_LOOP -> new EventLoopLoad(harness().meter(), harness().log(), writers, batch);
          case VIRTUAL -> new VirtualLoad(harness().meter(), chosenWork(), writers, batch);
          default -> throw new IllegalArgumentException("threadKind=" + threadKind);
        };
  }

  private WriterOperation chosenWork() {
    return switch (work) {
      case COMMIT -> WriterOperation.commit(harness().log());
      case "append" -> WriterOperation.append(harness().log());
      case "store-put" -> harness().put();
      case "store-get" -> harness().get();
      case "store-mix" -> harness().mix();
      default -> throw new IllegalArgumentException("work=" + work);
    };
  }

  @Setup(Level.Iteration)
  public void begin(IterationParams params) throws Exception {
    batch.begin();
    begin(params, load);
  }

  void awaitBatch(Control control) throws Exception {
    batch.await(control);
  }

  @TearDown(Level.Iteration)
  public void stop() throws Exception {
    end(load);
    batch.throwIfFailed();
  }

  @TearDown(Level.Trial)
  public void close() throws Exception {
    closeHarness();
  }
}
