package org.ackmark.bench.crash.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.crash.power.RealTrial;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The crash lab catches every seeded bug, and reports none in the unchanged log. {@code -Dseed=2}
 * searches for all of them again from that seed, and {@code -Dcrash.mutants=LAG_UNBOUNDED} selects
 * mutants.
 */
@Timeout(value = 3600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MutantIT {
  /**
   * Most mutants need one lifetime, some a hundred. One that needs more than this shows a gap in
   * the lab.
   */
  private static final int MAX_LIFETIMES = 1000;

  /** The number of concurrent JVMs: a lifetime waits about as long as it computes. */
  private static final int JVMS = 3;

  /** More than most mutants need. */
  private static final int UNCHANGED_LIFETIMES = 10;

  @TempDir private Path folder;

  @Test
  void shouldCatchEveryMutantAndNoUnchangedLog() throws Exception {
    long seed = Long.getLong("seed", Trials.KNOWN_FIRST);
    List<String> names = names();
    String agent = "-javaagent:" + agent();
    List<Callable<List<Verdict>>> trials = new ArrayList<>();
    trials.add(() -> trials(agent, seed, UNCHANGED_LIFETIMES, variants(names)));
    for (int i = 0; i < JVMS - 1; i++) {
      trials.add(() -> trials(agent, seed, MAX_LIFETIMES, names)); // each takes the next free one
    }
    Map<Boolean, List<Verdict>> verdicts =
        atOnce(trials).stream()
            .collect(Collectors.partitioningBy(v -> v.mutant().equals(Verdict.UNCHANGED)));
    List<Verdict> unchanged = verdicts.get(true);
    List<Verdict> mutants =
        verdicts.get(false).stream()
            .sorted(Comparator.comparingInt(v -> names.indexOf(v.mutant())))
            .toList();
    System.out.println("MutantIT seed=" + seed);
    mutants.forEach(MutantIT::print);

    assertEquals(names, mutants.stream().map(Verdict::mutant).toList(), "each had its trial");
    assertEquals(
        List.of(),
        mutants.stream().filter(v -> !v.caught()).toList(),
        "survived all lifetimes, or had none left in "
            + Trials.TIME_LIMIT.toMinutes()
            + " minutes");
    assertTrue(!unchanged.isEmpty(), "the negative control was not held");
    assertEquals(List.of(), unchanged.stream().filter(v -> !v.by().isEmpty()).toList());
  }

  private static List<String> names() {
    String chosen = System.getProperty("crash.mutants", "");
    return Stream.of(Mutant.values())
        .filter(mutant -> !mutant.needsRealFiles())
        .map(Mutant::name)
        .filter(name -> chosen.isEmpty() || List.of(chosen.split(",")).contains(name))
        .toList();
  }

  /** Formats a table row, with the lifetime that showed the bug and the time until then. */
  private static void print(Verdict verdict) {
    String by = verdict.caught() ? verdict.by() : "**survived**";
    System.out.println(
        row(Mutant.valueOf(verdict.mutant()))
            + " "
            + by
            + " | seed="
            + verdict.seed()
            + " | "
            + verdict.tookMs()
            + " ms");
  }

  private static String row(Mutant mutant) {
    return "| `%s` | %s | `%s` |".formatted(mutant.label(), mutant.bug(), mutant.variant().label());
  }

  /** Returns the variants that have a mutant. */
  private static List<String> variants(List<String> mutants) {
    return mutants.stream().map(name -> Mutant.valueOf(name).variant().label()).distinct().toList();
  }

  private static List<Verdict> atOnce(List<Callable<List<Verdict>>> trials) throws Exception {
    List<Verdict> verdicts = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<List<Verdict>> each : threads.invokeAll(trials)) {
        verdicts.addAll(each.get());
      }
    }
    return verdicts;
  }

  private List<Verdict> trials(String agent, long seed, int maxLifetimes, List<String> names)
      throws Exception {
    List<String> flags = new ArrayList<>(JavaCommand.access());
    // The optimising compiler does not pay off in so short a run.
    flags.addAll(List.of(agent, "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    List<String> words = new ArrayList<>();
    words.addAll(List.of(folder.resolve("failed").toString(), "" + seed, "" + maxLifetimes));
    words.addAll(names);
    return run(JavaCommand.of(flags, Trials.class.getName(), words)).stream()
        .flatMap(line -> Verdict.parse(line).stream())
        .toList();
  }

  /** Returns the output of another JVM. */
  private static List<String> run(List<String> command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      List<String> lines = process.inputReader().lines().toList();
      assertEquals(0, process.waitFor(), () -> String.join("\n", lines));
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  /** Creates an agent jar that only names the class that may redefine others. */
  private Path agent() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Premain-Class", Trials.class.getName());
    attributes.putValue("Can-Redefine-Classes", "true");
    Path jar = folder.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  /**
   * System calls are not simulated. This needs root, FUSE, and {@code -Dcrash.mutants.real=true}.
   */
  @ParameterizedTest
  @EnumSource(names = {"DSYNC_FLAG_MISSING", "MSYNC_TOO_SHORT"})
  void shouldCatchBugsInSystemCallsOnARealFileSystem(Mutant mutant) throws Exception {
    assertTrue(mutant.needsRealFiles(), "simulated disks show it");
    assumeTrue(Boolean.getBoolean("crash.mutants.real"), "SKIPPED: -Dcrash.mutants.real=true");
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    Path classes = folder.resolve("classes");
    assertEquals(RealTrial.KEPT, real(mutant.variant(), classes), "without the bug");
    for (Map.Entry<String, byte[]> changed : mutant.classes().entrySet()) {
      Path file = classes.resolve(changed.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, changed.getValue());
    }

    String found = real(mutant.variant(), classes);

    System.out.println(row(mutant) + " " + found);
    assertTrue(found.startsWith(RealTrial.LOST), found);
  }

  /** Its victims get the same class path. */
  private String real(Variant variant, Path firstClasses) throws Exception {
    Path work = Files.createTempDirectory(folder, "real");
    List<String> command =
        new ArrayList<>(
            JavaCommand.of(
                JavaCommand.access(),
                RealTrial.class.getName(),
                List.of(work.toString(), variant.label(), "1", "60")));
    int path = command.indexOf("-cp") + 1;
    command.set(path, firstClasses + File.pathSeparator + command.get(path));
    return run(command).getLast();
  }

  @Test
  void shouldNoticeThatTheCodeIsNotWhatABugWasWrittenFor() throws Exception {
    byte[] log = Change.original("commit.LogCore");

    assertThrows(
        IllegalStateException.class,
        () -> Edit.in("commit.LogCore", "syncLocked").without("noSuch").apply(log));
    assertThrows(
        IllegalStateException.class,
        () -> Edit.in("commit.LogCore", "syncInOrder").without("sync").only(1, 2).apply(log));
  }

  /** Fails at once, instead of after an unchanged log has survived all its lifetimes. */
  @Test
  void shouldFindThePlaceOfEverySeededBug() throws Exception {
    for (Mutant mutant : Mutant.values()) {
      assertNotEquals(0, mutant.classes().size(), mutant::name);
    }
  }

  @Test
  void shouldNotLoseSeededBugsUnnoticed() {
    assertTrue(Mutant.values().length >= 30, "a catalogue of " + Mutant.values().length);
  }
}
