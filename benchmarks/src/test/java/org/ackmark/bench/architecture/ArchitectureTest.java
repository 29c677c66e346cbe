package org.ackmark.bench.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ackmark.bench.architecture.cycle.Egg;
import org.ackmark.results.judge.summary.Summary;
import org.junit.jupiter.api.Test;

/** Keeps the code as ARCHITECTURE.md draws it. */
public class ArchitectureTest {
  /** Each layer may use those before it. */
  private static final List<String> BASE =
      List.of(
          "input",
          "scenario",
          "process",
          "machine",
          "trace",
          "replicas",
          "subject",
          "measure",
          "jmh",
          "objective",
          "profile",
          "session",
          "engine",
          "command");

  /** Each feature may use the base, and the features beside it here. */
  private static final Map<String, Set<String>> FEATURES =
      Map.ofEntries(
          entry("analysis", Set.of()),
          entry("crash", Set.of("dump")),
          entry("dump", Set.of()),
          entry("floor", Set.of()),
          entry("job", Set.of("analysis")),
          entry("load", Set.of()),
          entry("packing", Set.of()),
          entry("quorum", Set.of("run")),
          entry("run", Set.of("load", "crash", "analysis")),
          entry("systems", Set.of("crash")),
          entry("tune", Set.of("load", "crash")),
          entry("watch", Set.of()));

  /** The layers of the module {@code results}. Each may use those before it. */
  private static final List<String> RESULTS =
      List.of("model", "text", "stats", "store", "judge", "show");

  private static final String ENTRY = "cli";

  /** The one class that runs tools, and the owners of long-lived processes. */
  private static final Set<String> PROCESS_OWNERS =
      Set.of(
          "process.Tool",
          "crash.driver.DriverProcess",
          "crash.killed.VictimProcess",
          "crash.power.SyncProcess",
          "job.Runner",
          "trace.pause.CallGate",
          "trace.InstanceRemover",
          "measure.Worker",
          "replicas.etcd.EtcdMember",
          "replicas.node.NodeProcess",
          "replicas.ssh.RemoteShell",
          "watch.SuspendedCommand");

  private static final ArchRule NO_CYCLE =
      slices().matching("org.ackmark.(**)").should().beFreeOfCycles();

  private static final JavaClasses PRODUCT =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(place -> !place.contains("/test-") && !place.contains("jmh_generated"))
          .importPackages("org.ackmark");

  @Test
  void shouldUseOnlyLowerLayersAndTheNamedFeatures() {
    assertEquals(Set.of(), new Arrows(BASE, FEATURES, ENTRY).violations(PRODUCT));
  }

  @Test
  void shouldReportUseOfAHigherLayer() {
    assertReports(new Arrows(BASE.reversed(), FEATURES, ENTRY), "profile.Profile\\w* -> input.*");
  }

  @Test
  void shouldReportUseOfAFeatureThatIsNotNamed() {
    Map<String, Set<String>> fewer = new HashMap<>(FEATURES);
    fewer.put("tune", Set.of("crash"));
    assertReports(new Arrows(BASE, fewer, ENTRY), "tune.* -> load.*");
  }

  @Test
  void shouldReportAPackageThatHasNoPlace() {
    assertReports(new Arrows(BASE, FEATURES, "main"), "cli is neither .*");
  }

  @Test
  void shouldUseOnlyLowerLayersOfResults() {
    assertEquals(Set.of(), upwards(RESULTS));
    assertTrue(upwards(RESULTS.reversed()).contains("show -> judge"), "the search finds nothing");
  }

  /** Returns the arrows that lead to a later one of these layers, or from none of them. */
  private static Set<String> upwards(List<String> layers) {
    Set<String> arrows = new TreeSet<>();
    for (JavaClass type : PRODUCT) {
      for (var dependency : type.getDirectDependenciesFromSelf()) {
        String from = layerOfResults(type);
        String to = layerOfResults(dependency.getTargetClass());
        if (!from.isEmpty() && layers.indexOf(to) > layers.indexOf(from)) {
          arrows.add(from + " -> " + to);
        }
      }
    }
    return arrows;
  }

  /** Returns the first word of a package below {@code results}; empty in other modules. */
  private static String layerOfResults(JavaClass type) {
    String[] words = type.getBaseComponentType().getName().split("\\.");
    return words.length > 3 && words[2].equals("results") ? words[3] : "";
  }

  private static void assertReports(Arrows wrong, String pattern) {
    NavigableSet<String> found = wrong.violations(PRODUCT);
    assertTrue(found.stream().anyMatch(line -> line.matches(pattern)), found::toString);
  }

  @Test
  void shouldMeasureAndJudgeWithoutTheLaboratory() {
    assertEquals(
        List.of(),
        laboratoryBehind(
            "run\\.RunCommand|jmh\\..*|analysis\\.(Gate|Compare|Baseline|Report)Command"));
    assertFalse(laboratoryBehind("crash\\.CrashCommand").isEmpty(), "the search finds nothing");
  }

  /** Returns each way by which classes, or those that they use, enter the laboratory. */
  private static List<String> laboratoryBehind(String roots) {
    String bench = "org\\.ackmark\\.bench\\.";
    Pattern laboratory =
        Pattern.compile(
            bench
                + "(watch|systems|crash\\.(killed|power|driver|step|cause)|trace|machine\\.device\\.Fuse).*");
    List<JavaClass> reached =
        new ArrayList<>(
            PRODUCT.stream()
                .filter(it -> it.getName().matches(bench + "(" + roots + ")"))
                .toList());
    Set<JavaClass> seen = new HashSet<>(reached);
    List<String> entries = new ArrayList<>();
    for (int i = 0; i < reached.size(); i++) {
      for (var dependency : reached.get(i).getDirectDependenciesFromSelf()) {
        JavaClass used = dependency.getTargetClass();
        if (laboratory.matcher(used.getName()).matches()) {
          entries.add(dependency.getDescription());
        } else if (used.getName().startsWith("org.ackmark.bench.") && seen.add(used)) {
          reached.add(used);
        }
      }
    }
    return entries;
  }

  /** A second model of a row would miss its drops and sustained runs, and contradict the table. */
  @Test
  void shouldTakeTheRateOfARowOnlyFromTradeoff() {
    assertEquals(
        Set.of(
            "Tradeoff",
            "PooledTails",
            "Tiebreak",
            "Finalists", // ranks single windows during a run
            "CostRuns", // pairs the blocks of a row with those of drivers
            "SeriesReader", // for other metrics than the rate
            "Row", // of a LoadRanking, whose rates are given
            "OverriddenSettings", // these four show no rate of a closed loop
            "WorkingVariants",
            "RunReader",
            "Printout"),
        buildersOfRows(PRODUCT));
  }

  @Test
  void shouldReportASecondModelOfARow() {
    class SecondModel {
      @SuppressWarnings("UnusedMethod") // only its bytecode is read
      Object rows() {
        return Summary.of(List.of());
      }
    }
    assertEquals(
        Set.of("SecondModel"),
        buildersOfRows(new ClassFileImporter().importClasses(SecondModel.class)));
  }

  private static Set<String> buildersOfRows(JavaClasses classes) {
    Set<String> builders = new TreeSet<>();
    for (JavaClass type : classes) {
      type.getAccessesFromSelf().stream()
          .map(it -> it.getTargetOwner().getName() + "." + it.getName())
          .filter(it ->
              it.matches(".*\\.results\\.judge\\.summary\\.(Summary\\.of|Throughput\\.byBlock)"))
          .forEach(_ -> builders.add(type.getSimpleName()));
    }
    return builders;
  }

  @Test
  void shouldHaveNoCycleBetweenPackages() {
    assertTrue(PRODUCT.containPackage("org.ackmark.wal.commit"), "other modules were not read");
    NO_CYCLE.check(PRODUCT);
  }

  @Test
  void shouldReportACycleBetweenPackages() {
    JavaClasses tangled = new ClassFileImporter().importClasses(Hen.class, Egg.class);
    assertTrue(NO_CYCLE.evaluate(tangled).hasViolation());
  }

  /** Forms a cycle with a class of another package. */
  public record Hen(Egg egg) {}

  @Test
  void shouldKeepTheParserInCommandsAndOptions() {
    NavigableSet<String> users = usersOf(type -> type.getPackageName().equals("picocli"));
    assertTrue(users.contains("run.RunCommand"), "the search finds nothing");
    users.removeIf(name -> name.matches("(cli|command)\\..*|.*(Commands?|Options?)"));
    assertEquals(Set.of(), users);
  }

  @Test
  void shouldStartProcessesOnlyThroughToolOrTheirOwners() {
    NavigableSet<String> users = usersOf(type -> type.isEquivalentTo(ProcessBuilder.class));
    PRODUCT.stream()
        .filter(type -> type.getName().startsWith("org.ackmark.bench."))
        .filter(ArchitectureTest::callsExec)
        .map(Arrows::name)
        .forEach(users::add);
    assertEquals(new TreeSet<>(PROCESS_OWNERS), users, "run a program with process.Tool");
  }

  @Test
  void shouldReportACallOfRuntimeExec() {
    class Offender {
      @SuppressWarnings("UnusedMethod") // only its bytecode is read
      Process start() throws IOException {
        return Runtime.getRuntime().exec(new String[] {"true"});
      }
    }
    assertTrue(callsExec(new ClassFileImporter().importClass(Offender.class)));
  }

  private static boolean callsExec(JavaClass type) {
    return type.getAccessesFromSelf().stream()
        .anyMatch(access ->
            access.getTargetOwner().isEquivalentTo(Runtime.class)
                && access.getName().equals("exec"));
  }

  private static NavigableSet<String> usersOf(Predicate<JavaClass> used) {
    return PRODUCT.stream()
        .filter(type -> type.getName().startsWith("org.ackmark.bench."))
        .filter(type ->
            type.getDirectDependenciesFromSelf().stream()
                .anyMatch(dependency -> used.test(dependency.getTargetClass())))
        .map(Arrows::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
