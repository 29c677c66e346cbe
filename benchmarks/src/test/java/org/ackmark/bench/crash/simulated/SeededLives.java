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
import org.ackmark.results.crash.FailingState;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;

/** One log after another from given seeds, until one breaks its promise; on one thread. */
public final class SeededLives {
  private static final Map<CrashClass, String> DEATHS =
      Map.of(
          CrashClass.PROCESS, "process death",
          CrashClass.OS, "kernel death",
          CrashClass.POWER, "power loss");

  /** What a log is caught by that fails though nothing has befallen it. */
  public static final String BY_ITSELF = "nothing";

  /** A life that is aimed at a failure needs only the records around it. */
  private static final int AIMED_SHORTER = 4;

  private final TestedLog subject;
  private final Path folder;
  private final FailurePlaces places;
  private final int shorter;

  /**
   * What a log did not survive.
   *
   * @param by what had happened to it
   * @param how what was wrong then
   * @param seed of that life
   */
  public record Caught(String by, String how, long seed) {}

  /** Of a variant; {@code folder}, which need not exist, gets the states that failed. */
  public SeededLives(Variant variant, Path folder) {
    this(variant, folder, new FailurePlaces(), 1);
  }

  /** As the other, but the device fails only in that kind of operation below that method. */
  public SeededLives(Variant variant, Path folder, Operation.Kind kind, String caller) {
    this(variant, folder, FailurePlaces.only(kind, caller), AIMED_SHORTER);
  }

  private SeededLives(Variant variant, Path folder, FailurePlaces places, int shorter) {
    this.shorter = shorter;
    this.places = places;
    this.subject = SimulatedLab.small(TestedLog.of(WalOptions.of(variant)));
    this.folder = folder;
  }

  /**
   * Lives one life of each seed; empty when all kept their promise. One that fails by itself, as
   * the log has noticed its own bug, is not the end: a crash may show what that does.
   */
  public Optional<Caught> live(LongStream seeds) throws InterruptedException {
    Optional<Caught> byItself = Optional.empty();
    for (PrimitiveIterator.OfLong next = seeds.iterator(); next.hasNext(); ) {
      for (Caught each : live(next.nextLong())) {
        if (!each.by.equals(BY_ITSELF)) {
          return Optional.of(each);
        }
        byItself = byItself.or(() -> Optional.of(each));
      }
    }
    return byItself;
  }

  private List<Caught> live(long seed) throws InterruptedException {
    Failures failures = new Failures(folder);
    StateJudge inquest = new StateJudge(subject, new CrashTally(), failures);
    new LogLifetime(subject, this::sizes, places, inquest, seed, false).live();
    try {
      return failures.kept().stream().map(state -> caught(state, seed)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("a state that failed can't be kept", e);
    }
  }

  private RecordSizes sizes(SplittableRandom random) {
    RecordSizes usual = RecordSizes.usual(subject, random);
    return new RecordSizes(
        usual.valueBytes(),
        usual.largeBytes(),
        usual.segmentBytes(),
        usual.chapters(),
        usual.records() / shorter,
        usual.shortened(),
        usual.rarer());
  }

  private static Caught caught(FailingState state, long seed) {
    String by =
        state.found().contains("was damaged")
            ? "damaged bit"
            : state.found().contains("for ever") // callers wait, or it closes
                ? "callers who wait"
                : state.found().contains("gave up by itself")
                    ? BY_ITSELF
                    : Stream.of(CrashClass.values())
                        .filter(died -> state.position().contains("after " + died))
                        .map(died -> DEATHS.get(died))
                        .findFirst()
                        .orElseThrow();
    return new Caught(by, state.found(), seed);
  }
}
