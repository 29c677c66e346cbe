package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Preallocation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the manual's page on profiles with what the readers accept. */
class ProfilePageTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([\\w.]+)` \\|(.*)$");

  /** A key, its smallest and its largest value. */
  private static final Pattern BOUNDS =
      Pattern.compile("(?m)^\\| `([\\w.]+)` \\| \\**([0-9]\\w*)\\** to ([0-9]\\w*)");

  private static final String EVERY_KEY =
      """
      variants: [group-direct, async]
      workloads:
        - {benchmark: store-mix, quorum: 3/2/2, placement: processes}
        - {benchmark: recovery}
      """;

  private String page;

  @BeforeEach
  void read() throws IOException {
    page = Files.readString(Path.of("docs/profiles.md"));
  }

  @Test
  void shouldExplainEachKeyAndNoOther() {
    Set<String> known = new TreeSet<>(ProfileReader.overrideKeys());
    known.addAll(List.of("workloads.benchmark", "variants.variant", "variants.label"));
    ProfileReader.keys().stream()
        .filter(key -> !key.equals("observation") && !Knob.sections().contains(key))
        .forEach(known::add);
    Set<String> explained = new TreeSet<>();
    ROW.matcher(page).results().forEach(row -> explained.add(row.group(1)));
    assertEquals(known, explained);
  }

  @Test
  void shouldNameEachValueOfAChoice() {
    assertNamed("workloads.benchmark", Arrays.stream(Benchmark.values()).map(Benchmark::label));
    assertNamed("workloads.threadKind", Arrays.stream(ThreadKind.values()).map(ThreadKind::label));
    assertNamed("workloads.protocol", Arrays.stream(Protocol.values()).map(Protocol::label));
    assertNamed("workloads.placement", Arrays.stream(Placement.values()).map(Placement::label));
    assertNamed("workloads.fault", Arrays.stream(Fault.values()).map(Fault::label));
    assertNamed("log.preallocation", Arrays.stream(Preallocation.values()).map(Label::of));
    ProfileReader.embedded().forEach(name -> assertTrue(page.contains("`" + name + "`"), name));
  }

  /** A value above the largest is refused with both bounds. */
  @Test
  void shouldNameTheBoundsThatTheReadersEnforce(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("all.yaml"), EVERY_KEY);
    List<MatchResult> rows = BOUNDS.matcher(page).results().toList();
    assertTrue(rows.size() > 15, "rows=" + rows.size());
    for (MatchResult row : rows) {
      List<String> override = List.of(row.group(1) + "=9" + row.group(3));
      String message = Refusals.messageOf(() -> ProfileReader.read(file.toString(), override));
      String bounds = "must be from %s to %s,".formatted(row.group(2), row.group(3));
      assertTrue(message.contains(bounds), message);
    }
  }

  private void assertNamed(String key, Stream<String> values) {
    Matcher row = Pattern.compile("(?m)^\\| `" + Pattern.quote(key) + "` \\|(.*)$").matcher(page);
    assertTrue(row.find(), key);
    values.forEach(value -> assertTrue(row.group(1).contains("`" + value + "`"), value));
  }

  @Test
  void shouldShowAnExampleThatCanBeRun(@TempDir Path folder) throws IOException {
    String example = page.substring(page.indexOf("```yaml") + 7);
    Path file = folder.resolve("mine.yaml");
    Files.writeString(file, example.substring(0, example.indexOf("```")));
    assertEquals(12, ProfileReader.read(file.toString()).points().size());
  }
}
