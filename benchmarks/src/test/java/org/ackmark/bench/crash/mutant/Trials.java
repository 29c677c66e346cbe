package org.ackmark.bench.crash.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.simulated.SeededLives;
import org.ackmark.bench.crash.simulated.SeededLives.Caught;
import org.ackmark.wal.Variant;
import org.ackmark.wal.sim.Operation;

/**
 * A JVM that gives the log one bug after another, and has it live and crash until that shows, or
 * holds sound logs. Classes are redefined in place: all stays compiled, so that a mutant costs half
 * a second and not five. Prints a {@link Verdict} for each.
 */
final class Trials {
  /** In place of a first seed: a mutant has the lives first that have caught it before. */
  static final long KNOWN_FIRST = 0;

  /** Threads take turns as they like: the same life may not show a bug at once. */
  private static final int TRIES = 3;

  /** For all mutants of a JVM: several times what they need. No life begins after it. */
  static final Duration MOST = Duration.ofMinutes(4);

  /** Where the device must fail for a bug to show. */
  private record Aim(Operation.Kind kind, String caller) {}

  /**
   * No seed can stand for these: where a device fails depends on all lives before, and dozens pass
   * until a place has its turn. If an aim misses, because a method has another name now, the mutant
   * is searched for like the others.
   */
  private static final Map<Mutant, Aim> AIMS =
      Map.of(
          Mutant.FAILED_SYNC_RETRIED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.FAILED_SYNC_IGNORED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.FAILURE_FORGOTTEN, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.REWRITE_UNSYNCED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.MARK_FAILURE_FORGOTTEN, new Aim(Operation.Kind.SYNC, "Truncations.raiseMark"),
          Mutant.FAILED_WRITE_IGNORED, new Aim(Operation.Kind.WRITE, "EntryWriter.writeRun"),
          Mutant.SNAPSHOT_FAILURE_IGNORED, new Aim(Operation.Kind.SYNC, "SnapshotFiles.write"));

  private static final int AIMED_LIVES = 100;

  private static Instrumentation instrumentation;

  private final Path folder;
  private final long seed;
  private final int mostLives;
  private final long bornNs = System.nanoTime();

  private Trials(Path folder, long seed, int mostLives) {
    this.folder = folder;
    this.seed = seed;
    this.mostLives = mostLives;
  }

  /** Called by the JVM before {@link #main}. */
  public static void premain(String options, Instrumentation given) {
    instrumentation = given;
  }

  /**
   * Takes a folder for what fails, the first seed, the most lives, and either mutants or variants,
   * which are held as they are: a mutant leaves threads that would keep a sound log waiting.
   */
  public static void main(String[] arguments) throws Exception {
    Trials trials =
        new Trials(
            Path.of(arguments[0]), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
    List<String> names = List.of(arguments).subList(3, arguments.length);
    for (Mutant mutant : Mutant.values()) {
      if (names.contains(mutant.name())) {
        trials.hold(mutant);
      }
    }
    for (Variant variant : Variant.values()) {
      if (names.contains(variant.label())) {
        long startNs = System.nanoTime();
        Optional<Caught> caught = trials.live(variant, trials.search(), variant.label());
        Verdict.of(Verdict.SOUND, variant, caught, System.nanoTime() - startNs).print();
      }
    }
    Runtime.getRuntime().halt(0); // a mutant may have left a thread
  }

  private void hold(Mutant mutant) throws Exception {
    redefine(mutant.classes());
    try {
      long startNs = System.nanoTime();
      Optional<Caught> caught = seed == KNOWN_FIRST ? liveAimed(mutant) : Optional.empty();
      if (caught.filter(c -> !c.by().equals(SeededLives.BY_ITSELF)).isEmpty()) {
        LongStream known = seed == KNOWN_FIRST ? known(mutant) : LongStream.empty();
        caught = live(mutant.variant(), inTime(LongStream.concat(known, search())), mutant.label());
      }
      long tookNs = System.nanoTime() - startNs;
      Verdict.of(mutant.name(), mutant.variant(), caught, tookNs).print();
    } finally {
      redefine(mutant.originals());
    }
  }

  private Optional<Caught> liveAimed(Mutant mutant) throws InterruptedException {
    Aim aim = AIMS.get(mutant);
    if (aim == null) {
      return Optional.empty();
    }
    return new SeededLives(mutant.variant(), folder.resolve(mutant.label()), aim.kind, aim.caller)
        .live(inTime(LongStream.range(0, AIMED_LIVES)));
  }

  /** A search that was asked for by a seed takes as long as it needs. */
  private LongStream inTime(LongStream seeds) {
    return seeds.takeWhile(_ -> seed != KNOWN_FIRST || System.nanoTime() - bornNs < MOST.toNanos());
  }

  private Optional<Caught> live(Variant variant, LongStream seeds, String name)
      throws InterruptedException {
    return new SeededLives(variant, folder.resolve(name)).live(seeds);
  }

  private LongStream search() {
    return LongStream.range(seed, seed + mostLives);
  }

  static LongStream known(Mutant mutant) throws IOException {
    Properties seeds = new Properties();
    try (InputStream in = Trials.class.getResourceAsStream("seeds.properties")) {
      seeds.load(in);
    }
    long[] known =
        Stream.of(seeds.getProperty(mutant.name(), "").split(" "))
            .filter(seed -> !seed.isEmpty())
            .mapToLong(Long::parseLong)
            .toArray();
    return IntStream.range(0, TRIES).boxed().flatMapToLong(i -> LongStream.of(known));
  }

  private static void redefine(Map<String, byte[]> classes)
      throws ClassNotFoundException, UnmodifiableClassException {
    List<ClassDefinition> definitions = new ArrayList<>();
    for (Map.Entry<String, byte[]> each : classes.entrySet()) {
      definitions.add(new ClassDefinition(Class.forName(each.getKey()), each.getValue()));
    }
    instrumentation.redefineClasses(definitions.toArray(ClassDefinition[]::new));
  }
}
