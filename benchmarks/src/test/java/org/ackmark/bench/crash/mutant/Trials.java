package org.ackmark.bench.crash.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.simulated.SeededLifetimes;
import org.ackmark.bench.crash.simulated.SeededLifetimes.Caught;
import org.ackmark.wal.Variant;
import org.ackmark.wal.sim.Operation;

/**
 * A JVM that seeds one bug after another into the log, and crashes it until the bug shows, or that
 * tests unchanged logs. Classes are redefined in place, so all other code stays compiled and a
 * mutant costs half a second instead of five. Prints a {@link Verdict} for each.
 */
final class Trials {
  /** Replaces a first seed: each mutant starts with the seeds that have caught it before. */
  static final long KNOWN_FIRST = 0;

  /** Thread scheduling varies, so the same seed may need several tries to show a bug. */
  private static final int TRIES = 3;

  /** A light lifetime is short enough to be repeated until its threads run in a rare order. */
  private static final int LIGHT_TRIES = 30;

  /**
   * The time limit for all mutants of a JVM, several times what they need. No lifetime begins after
   * it.
   */
  static final Duration TIME_LIMIT = Duration.ofMinutes(10);

  /** The place where the device must fail for a bug to show. */
  private record Aim(Operation.Kind kind, String caller) {}

  /**
   * Seeds can't replace these aims: where a device fails depends on all earlier lifetimes, and
   * dozens pass until a place is chosen. If an aim misses, because a method was renamed, the mutant
   * is searched for like the others.
   */
  private static final Map<Mutant, Aim> AIMS =
      Map.of(
          Mutant.FAILED_SYNC_RETRIED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.FAILED_SYNC_IGNORED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.FAILURE_FORGOTTEN, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.SERVED_UNSYNCED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.REWRITE_UNSYNCED, new Aim(Operation.Kind.SYNC, "LogCore.syncInOrder"),
          Mutant.MARK_FAILURE_FORGOTTEN, new Aim(Operation.Kind.SYNC, "Truncations.raiseMark"),
          Mutant.FAILED_WRITE_IGNORED, new Aim(Operation.Kind.WRITE, "EntryWriter.writeRun"),
          Mutant.SNAPSHOT_FAILURE_IGNORED, new Aim(Operation.Kind.SYNC, "SnapshotFiles.write"));

  private static final int AIMED_LIFETIMES = 100;

  /** Most bugs show in a light lifetime too, so these are tried first. */
  private static final int LIGHT_LIFETIMES = 60;

  /** The bugs that light lifetimes miss, or find later than the usual ones do. */
  private static final Set<Mutant> HEAVY =
      Set.of(
          Mutant.FILLED_AFTER_SYNC,
          Mutant.FAILURE_FORGOTTEN,
          Mutant.MARK_UNSYNCED,
          Mutant.DURABLE_LSN_TOO_HIGH,
          Mutant.PLACE_UNCHECKED,
          Mutant.LAG_UNBOUNDED,
          Mutant.LAG_MARK_LOST,
          Mutant.SYNCER_IDLE,
          Mutant.CUT_IN_THE_PAST);

  private static Instrumentation instrumentation;

  private final Path folder;
  private final long seed;
  private final int maxLifetimes;
  private final long bornNs = System.nanoTime();

  private Trials(Path folder, long seed, int maxLifetimes) {
    this.folder = folder;
    this.seed = seed;
    this.maxLifetimes = maxLifetimes;
  }

  /** Called by the JVM before {@link #main}. */
  public static void premain(String options, Instrumentation given) {
    instrumentation = given;
  }

  /**
   * Takes a folder for failures, the first seed, the maximum number of lifetimes, and either
   * mutants or unchanged variants. They are not mixed, because a mutant leaves threads that would
   * delay a correct log.
   */
  public static void main(String[] arguments) throws Exception {
    Trials trials =
        new Trials(
            Path.of(arguments[0]), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
    List<String> names = List.of(arguments).subList(3, arguments.length);
    // The slow ones first, so that the JVMs end at about the same time.
    for (Mutant mutant :
        Stream.of(Mutant.values())
            .sorted(Comparator.comparing(each -> !HEAVY.contains(each)))
            .toList()) {
      if (names.contains(mutant.name()) && trials.claim(mutant)) {
        trials.hold(mutant);
      }
    }
    for (Variant variant : Variant.values()) {
      if (names.contains(variant.label())) {
        long startNs = System.nanoTime();
        Optional<Caught> caught = trials.runUnchanged(variant);
        Verdict.of(Verdict.UNCHANGED, variant, caught, System.nanoTime() - startNs).print();
      }
    }
    Runtime.getRuntime().halt(0); // a mutant may have left a thread
  }

  /** Returns whether no other JVM with the same folder has taken the mutant before. */
  private boolean claim(Mutant mutant) throws IOException {
    try {
      Files.createFile(Files.createDirectories(folder).resolve(mutant.label() + ".claimed"));
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  /** The negative control has both kinds of lifetimes that catch mutants. */
  private Optional<Caught> runUnchanged(Variant variant) throws InterruptedException {
    SeededLifetimes usual = new SeededLifetimes(variant, folder.resolve(variant.label()));
    Optional<Caught> caught = usual.light().run(search());
    return caught.isPresent() ? caught : usual.run(search());
  }

  private void hold(Mutant mutant) throws Exception {
    redefine(mutant.classes());
    try {
      long startNs = System.nanoTime();
      Optional<Caught> caught = seed == KNOWN_FIRST ? shortcut(mutant) : Optional.empty();
      if (!byCrash(caught)) {
        LongStream known = seed == KNOWN_FIRST ? known(mutant.name(), TRIES) : LongStream.empty();
        caught = unaimed(mutant).run(inTime(LongStream.concat(known, search())));
      }
      long tookNs = System.nanoTime() - startNs;
      Verdict.of(mutant.name(), mutant.variant(), caught, tookNs).print();
    } finally {
      redefine(mutant.originals());
    }
  }

  private static boolean byCrash(Optional<Caught> caught) {
    return caught.filter(c -> !c.by().equals(SeededLifetimes.BY_ITSELF)).isPresent();
  }

  /** Tries the light and the aimed lifetimes, which find a bug sooner than the usual ones. */
  private Optional<Caught> shortcut(Mutant mutant) throws IOException, InterruptedException {
    Optional<Caught> caught = knownLight(mutant);
    if (!byCrash(caught) && !HEAVY.contains(mutant)) {
      caught = light(mutant).run(inTime(LongStream.range(0, LIGHT_LIFETIMES)));
    }
    Optional<SeededLifetimes> aimed = aimed(mutant);
    return byCrash(caught) || aimed.isEmpty()
        ? caught
        : aimed.get().run(inTime(LongStream.range(0, AIMED_LIFETIMES)));
  }

  /** Each try starts afresh, because earlier lifetimes would move the failure of the device. */
  private Optional<Caught> knownLight(Mutant mutant) throws IOException, InterruptedException {
    for (long known : known(mutant.name() + ".light", LIGHT_TRIES).toArray()) {
      Optional<Caught> caught = light(mutant).run(inTime(LongStream.of(known)));
      if (byCrash(caught)) {
        return caught;
      }
    }
    return Optional.empty();
  }

  private SeededLifetimes light(Mutant mutant) {
    return aimed(mutant).orElseGet(() -> unaimed(mutant)).light();
  }

  private Optional<SeededLifetimes> aimed(Mutant mutant) {
    Path failed = folder.resolve(mutant.label());
    return Optional.ofNullable(AIMS.get(mutant))
        .map(aim -> new SeededLifetimes(mutant.variant(), failed, aim.kind, aim.caller));
  }

  private SeededLifetimes unaimed(Mutant mutant) {
    return new SeededLifetimes(mutant.variant(), folder.resolve(mutant.label()));
  }

  /** Returns whether the time is over. A search from a given seed has no time limit. */
  private LongStream inTime(LongStream seeds) {
    return seeds.takeWhile(
        _ -> seed != KNOWN_FIRST || System.nanoTime() - bornNs < TIME_LIMIT.toNanos());
  }

  private LongStream search() {
    return LongStream.range(seed, seed + maxLifetimes);
  }

  private static LongStream known(String key, int tries) throws IOException {
    Properties seeds = new Properties();
    try (InputStream in = Trials.class.getResourceAsStream("seeds.properties")) {
      seeds.load(in);
    }
    long[] known =
        Stream.of(seeds.getProperty(key, "").split(" "))
            .filter(seed -> !seed.isEmpty())
            .mapToLong(Long::parseLong)
            .toArray();
    return IntStream.range(0, tries).boxed().flatMapToLong(i -> LongStream.of(known));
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
