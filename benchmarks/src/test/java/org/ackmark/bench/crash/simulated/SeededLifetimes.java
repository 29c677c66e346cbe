package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;

/**
 * Tests one lifetime of a log for each given seed, until one breaks its promise. For one thread.
 */
public final class SeededLifetimes {
  private static final Map<CrashClass, String> DEATHS =
      Map.of(
          CrashClass.PROCESS, "process death",
          CrashClass.OS, "kernel death",
          CrashClass.POWER, "power loss");

  /** The cause that is reported for a log that fails without a crash or a fault. */
  public static final String BY_ITSELF = "nothing";

  /** A light lifetime, or one that aims at a failure, has fewer records by this factor. */
  private static final int SHORTER = 4;

  /** The smallest of the sizes that the lab draws. */
  private static final int LIGHT_VALUE_BYTES = 64;

  private final TestedLog subject;
  private final Path folder;
  private final FailureSites places;
  private final int shorter;
  private final boolean light;

  /**
   * A failure of a log.
   *
   * @param by the event that it did not survive
   * @param how the failure
   * @param seed seed of that lifetime
   */
  public record Caught(String by, String how, long seed) {}

  /** Tests a variant. Failing states are stored in {@code folder}, which need not exist. */
  public SeededLifetimes(Variant variant, Path folder) {
    this(small(variant), folder, new FailureSites(), 1, false);
  }

  /** Tests a variant whose device fails only in one kind of operation below one method. */
  public SeededLifetimes(Variant variant, Path folder, Operation.Kind kind, String caller) {
    this(small(variant), folder, FailureSites.only(kind, caller), SHORTER, false);
  }

  private SeededLifetimes(
      TestedLog subject, Path folder, FailureSites places, int shorter, boolean light) {
    this.shorter = shorter;
    this.light = light;
    this.places = places;
    this.subject = subject;
    this.folder = folder;
  }

  private static TestedLog small(Variant variant) {
    return SimulatedLab.small(TestedLog.of(WalOptions.of(variant)));
  }

  /** Returns the same test with few and small records, which takes a tenth of the time. */
  public SeededLifetimes light() {
    return new SeededLifetimes(subject, folder, places, SHORTER, true);
  }

  /**
   * Runs one lifetime for each seed; empty if all kept their promise. It continues after a log that
   * noticed its own bug, because a crash may show the bug's effect.
   */
  public Optional<Caught> run(LongStream seeds) throws InterruptedException {
    Optional<Caught> byItself = Optional.empty();
    for (PrimitiveIterator.OfLong next = seeds.iterator(); next.hasNext(); ) {
      for (Caught each : run(next.nextLong())) {
        if (!each.by.equals(BY_ITSELF)) {
          return Optional.of(each);
        }
        byItself = byItself.or(() -> Optional.of(each));
      }
    }
    return byItself;
  }

  private List<Caught> run(long seed) throws InterruptedException {
    Failures failures = new Failures(folder);
    StateChecker checker = new StateChecker(subject, new CrashTally(), failures);
    new LogLifetime(subject, this::sizes, places, checker, seed, false).run();
    try {
      return failures.kept().stream().map(state -> caught(state, seed)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("a state that failed can't be kept", e);
    }
  }

  private RecordSizes sizes(SplittableRandom random) {
    RecordSizes usual = RecordSizes.usual(subject, random);
    return new RecordSizes(
        light ? LIGHT_VALUE_BYTES : usual.valueBytes(),
        light ? 0 : usual.largeBytes(),
        usual.segmentBytes(),
        usual.incarnations(),
        usual.records() / shorter,
        usual.shortened(),
        usual.rarer());
  }

  private static Caught caught(FailingState state, long seed) {
    String by =
        state.found().contains("was damaged")
            ? "damaged bit"
            : state.found().contains("for ever") // callers are waiting, or the log is closing
                ? "callers who wait"
                : state.found().contains("no disk fault was injected")
                    ? BY_ITSELF
                    : Stream.of(CrashClass.values())
                        .filter(died -> state.position().contains("after " + died))
                        .map(died -> DEATHS.get(died))
                        .findFirst()
                        .orElseThrow();
    return new Caught(by, state.found(), seed);
  }
}
