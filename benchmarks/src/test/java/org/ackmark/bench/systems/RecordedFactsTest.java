package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what {@code explain} says with what {@code systems} has recorded. */
class RecordedFactsTest {
  private static final String FINDINGS = "results/DATABASES.md";
  private static final Path FAILURES = Path.of("../results/recorded/database-failures");
  private static final List<SettingLoss> LOSSES =
      MeasuredSystems.in(List.of(BundledResults.FOLDER)).losses();

  @TempDir private Path folder;

  @Test
  void shouldNeverContradictWhatIsRecorded() {
    assertEquals(
        SettingList.embedded().stream().map(ListedSetting::title).sorted().toList(),
        LOSSES.stream().map(SettingLoss::title).distinct().sorted().toList());
    assertEquals(List.of(), contradictions(Systems.embedded()));
  }

  @Test
  void shouldNotDenyAGuaranteeThatIsDocumentedAndWasKept() throws IOException {
    assertEquals(List.of(), denied(Systems.embedded()));
    assertEquals(List.of("H2"), denied(losing("H2", "WRITE_DELAY: '0'", "all")));
  }

  /** Returns the systems that lose nothing in the table, but have no such setting in explain. */
  private static List<String> denied(Systems systems) {
    return LOSSES.stream()
        .filter(
            loss -> loss.documented().words().equals(LossByCrash.NONE) && loss.keptAcknowledged())
        .map(SettingLoss::system)
        .distinct()
        .filter(name -> systems.named(name).filter(RecordedFactsTest::alwaysLoses).isPresent())
        .toList();
  }

  private static boolean alwaysLoses(StorageSystem system) {
    return system.settings().stream().noneMatch(each -> each.guarantee() == Guarantee.POWER_LOSS);
  }

  @Test
  void shouldMarkEveryBundledResultAsSuch() {
    MeasuredSystems all = MeasuredSystems.in(List.of(BundledResults.FOLDER));
    all.costs().forEach(each -> assertEquals(true, each.bundled(), each.title()));
    Stream.concat(all.losses().stream(), all.faults().stream())
        .forEach(each -> assertEquals(true, each.bundled(), each.title()));
  }

  @Test
  void shouldFindARecordedLossOfWhichNoTrapTells() throws IOException {
    assertTrue(
        contradictions(losingNothing("ActiveMQ Artemis", "journal-datasync: 'true'"))
            .contains("ActiveMQ Artemis: no trap tells of a finding"));
  }

  @Test
  void shouldFindAPromiseThatWasSeenToBreak() throws IOException {
    assertEquals(
        List.of(
            "H2: H2Restart.java loses commits",
            "H2: H2Reuse.java loses commits",
            "H2: H2Sql.java loses commits"),
        contradictions(losingNothing("H2", "WRITE_DELAY: '0'")).stream().sorted().toList());
    assertEquals(
        List.of("Redis: appendfsync = everysec lost more"),
        contradictions(losingNothing("Redis", "appendfsync: everysec")).stream().sorted().toList());
  }

  /**
   * The table takes what is documented from the recorded files, so a correction must reach them.
   */
  @Test
  void shouldShowTheSameDocumentedLossInBothCommands() {
    for (ListedSetting listed : SettingList.embedded()) {
      LOSSES.stream()
          .filter(loss -> listed.title().equals(loss.system() + " " + loss.setting()))
          .forEach(loss ->
              assertEquals(listed.documented().words(), loss.documented().words(), listed.title()));
    }
  }

  private static List<String> contradictions(Systems systems) {
    List<String> found = new ArrayList<>();
    for (StorageSystem system : systems.all()) {
      LOSSES.stream()
          .filter(loss -> loss.system().equals(system.name()))
          .flatMap(loss -> contradictions(system, loss))
          .forEach(found::add);
      if (!tellsOfFindings(system)) {
        programsThatLose(system)
            .forEach(name -> found.add(system.name() + ": " + name + " loses commits"));
      }
    }
    return found.stream().distinct().toList();
  }

  private static Stream<String> contradictions(StorageSystem system, SettingLoss loss) {
    Stream<String> exceeded =
        system.settings().stream()
            .filter(each -> each.isPartOf(loss.setting()) && !each.damages())
            .filter(each -> !loss.runs().stream().allMatch(run -> allows(each, run)))
            .map(each -> each.title() + " lost more");
    boolean torn = loss.worst().kind() == WorstLoss.Kind.TORN;
    boolean untold = (torn || loss.isBeyondDocumented()) && !tellsOfFindings(system);
    return Stream.concat(exceeded, Stream.of("no trap tells of a finding").filter(_ -> untold))
        .map(text -> system.name() + ": " + text);
  }

  private static boolean tellsOfFindings(StorageSystem system) {
    return system.traps().stream()
        .anyMatch(trap -> String.valueOf(trap.source()).contains(FINDINGS));
  }

  private static boolean allows(DurabilitySetting setting, RunLoss run) {
    return LossByCrash.bound(setting.loses().power()).allows(run.lostCommits(), run.lostNs(), 0);
  }

  /** A loss that the lab's runs are too short for is recorded as a program, named by its system. */
  private static Stream<String> programsThatLose(StorageSystem system) {
    return RunDirectory.entries(FAILURES, Files::isRegularFile).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".java") && system.names().anyMatch(name::startsWith));
  }

  private Systems losingNothing(String system, String set) throws IOException {
    return losing(system, set, "none");
  }

  private Systems losing(String system, String set, String loss) throws IOException {
    String text =
        """
        systems:
        - name: %s
          version: '1'
          source: none
          configure: {in: a file, line: '{name} {value}'}
          writes: {size: 4KiB, file: growing}
          settings:
          - set: {%s}
            default: true
            policy: group
            sync: fsync
            loses: {process: %s, os: %<s, power: %<s}
            nearest: group
            source: none
        """
            .formatted(system, set, loss);
    return Systems.embedded().with(Files.writeString(folder.resolve("systems.yaml"), text));
  }
}
