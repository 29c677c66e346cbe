package org.ackmark.results.judge.tradeoff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.UnpairedComparison;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.ackmark.results.judge.machines.MeasuredDisk;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.show.export.ExportedRun;
import org.ackmark.results.show.export.Format;
import org.ackmark.results.show.export.Selection;
import org.ackmark.results.show.report.Page;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.MachinesTable;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class OutputsAgreeTest {
  private static final TableStyle WIDE = TableStyle.plain().withWidth(200);

  @TempDir private Path folder;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("rows.seeds", 18));
  }

  private static RunSections sections(Path run) {
    RunView view = RunReader.read(run);
    return RunSections.of(view.run(), view.observations(), view.evidence(), new PooledTails(run));
  }

  private static List<Tradeoff> measured(Path run) {
    return Tradeoffs.allRows(sections(run).tradeoffs()).stream()
        .filter(row -> row.hasReliableRate() && !row.unchecked())
        .toList();
  }

  private static List<MeasuredDisk> disks(Path... runs) {
    MachinesReader reader = new MachinesReader();
    for (int i = 0; i < runs.length; i++) {
      reader.add("disk" + i, runs[i]);
    }
    return reader.disks();
  }

  private static String exported(Path run, Format format) {
    StoredRun stored = StoredRun.read(run);
    Selection valid = Selection.of(Selection.behindTable(stored), null, false);
    ExportedRun whole =
        new ExportedRun(stored.run(), stored.environment(), null, valid.observations());
    return format.export(List.of(whole)).getFirst().text();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldShowOneRateForARowInEveryOutput(long seed) throws IOException {
    Path run = new GeneratedRun(seed).writtenTo(folder.resolve("run"), 1);
    Map<Point, Double> rates = new HashMap<>();
    Tradeoffs.allRows(sections(run).tradeoffs())
        .forEach(it -> rates.put(it.point(), it.perSecond()));
    JsonNode bmf = new JsonMapper().readTree(exported(run, Format.BMF));
    JsonNode gha = new JsonMapper().readTree(exported(run, Format.GHA));
    List<List<String>> otava =
        exported(run, Format.OTAVA).lines().map(it -> List.of(it.split(","))).toList();
    String csv = Format.CSV.print(List.of(Printout.read(run, false)), WIDE).text();
    String text = sections(run).document(false).render(WIDE);
    String page = new Page(List.of(RunReader.read(run)), folder.resolve("page.html")).render();
    for (Tradeoff row : measured(run)) {
      double rate = row.perSecond();
      String name = PointName.of(row.point());
      String column = name + "/commitsPerSecond";
      assertEquals(rate, bmf.path(name).at("/throughput/value").asDouble(), name);
      assertEquals(
          List.of(rate),
          gha.valueStream()
              .filter(it -> it.path("name").asString().equals(column))
              .map(it -> it.path("value").asDouble())
              .toList());
      assertEquals(rate, Double.parseDouble(otava.get(1).get(otava.getFirst().indexOf(column))));
      assertEquals(rate, benchfmtMedian(run, row.point()), name);
      assertTrue(csv.contains("," + (long) rate), name);
      assertTrue(text.contains(" " + Quantities.rate(rate) + " "), name + text);
      assertTrue(page.contains(">" + Quantities.rate(rate) + "<"), name);
    }
    for (Sweep.Panel panel : sections(run).sweep().orElseThrow().panels()) {
      panel.steps().forEach(it -> assertEquals(rates.get(it.row().point()), it.row().perSecond()));
    }
    for (List<String> cells : sections(run).rivals().columns().cells()) {
      List<String> shown =
          measured(run).stream().map(it -> Quantities.rate(it.perSecond())).toList();
      assertTrue(shown.contains(cells.get(4)), cells::toString);
    }
    MeasuredDisk disk = disks(run).getFirst();
    assertEquals(rates.get(disk.log().row().point()), disk.log().commitsPerSecond());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldCompareAndTrackTheRateOfTheTable(long seed) {
    Path run = new GeneratedRun(seed).writtenTo(folder.resolve("run"), 1);
    Margins margins = Margins.all(Margin.DEFAULT);
    Path promoted =
        new BaselineStore(folder.resolve("baselines")).promote(StoredRun.read(run), "main");
    List<Effect> effects =
        UnpairedComparison.of(
                List.of(StoredRun.read(promoted)), List.of(StoredRun.read(run)), margins)
            .judged();
    List<Series> history = History.read(folder.resolve("baselines"), null, _ -> margins).series();
    for (Tradeoff row : measured(run)) {
      Effect effect =
          effects.stream().filter(it -> it.point().equals(row.point())).findAny().orElseThrow();
      Series series =
          history.stream().filter(it -> it.point().equals(row.point())).findAny().orElseThrow();
      assertEquals(row.perSecond(), effect.base(), 0.01, row::name);
      assertEquals(row.perSecond(), effect.candidate(), 0.01, row::name);
      assertEquals(row.perSecond(), series.sessions().getLast().value(), row::name);
    }
  }

  private static double benchfmtMedian(Path run, Point point) {
    return Quartiles.of(
            exported(run, Format.BENCHFMT)
                .lines()
                .filter(line -> line.startsWith(PointName.benchfmt(point) + " "))
                .mapToDouble(
                    line -> Double.parseDouble(line.replaceFirst(".* (\\S+) commits/s.*", "$1")))
                .toArray())
        .median();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNotLetTheOrderWithinBlocksChangeAConclusion(long seed) {
    GeneratedRun run = new GeneratedRun(seed);
    Path one = run.writtenTo(folder.resolve("one"), 1);
    Path other = run.writtenTo(folder.resolve("other"), 2);
    assertEquals(
        sections(one).sweep().orElseThrow().sentences(),
        sections(other).sweep().orElseThrow().sentences());
    assertEquals(sections(one).answers(), sections(other).answers());
    assertEquals(
        sections(one).rivals().document().render(WIDE),
        sections(other).rivals().document().render(WIDE));
    assertEquals(ranking(one), ranking(other));
    assertEquals(1, Machines.of(disks(one, other), Map.of()).groups().size());
  }

  private static String ranking(Path run) {
    return MachinesTable.document(Machines.of(disks(run), Map.of())).render(WIDE);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNeitherDivideNorRecommendAnUncheckedRow(long seed) {
    RunSections run = sections(new GeneratedRun(seed).writtenTo(folder.resolve("run"), 1));
    List<Tradeoff> rows = Tradeoffs.allRows(run.tradeoffs());
    for (Tradeoff row : rows.stream().filter(Tradeoff::unchecked).toList()) {
      assertTrue(
          rows.stream()
              .filter(Tradeoff::hasSustainedRate)
              .allMatch(it -> it.ratioTo(row).isEmpty()));
    }
    String exported = exported(folder.resolve("run"), Format.BMF);
    assertTrue(
        rows.stream()
            .filter(Tradeoff::unchecked)
            .noneMatch(it -> exported.contains(PointName.of(it.point()))));
    for (Tradeoff row : Tradeoffs.main(run.tradeoffs()).orElseThrow().rows()) {
      assertFalse(row.unchecked() && run.answers().advised().contains(row.name()));
    }
  }

  @Test
  void shouldRankAPackedRunAsItsDirectory() throws IOException {
    Path run =
        seeds()
            .mapToObj(seed -> new GeneratedRun(seed).writtenTo(folder.resolve("run" + seed), 1))
            .filter(it -> disks(it).getFirst().log().row().hasSustainedRate())
            .findFirst()
            .orElseThrow();
    Path packed = folder.resolve("run.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(packed));
        Stream<Path> files = Files.list(run)) {
      for (Path file : files.toList()) {
        zip.putNextEntry(new ZipEntry("run/" + file.getFileName()));
        Files.copy(file, zip);
      }
    }
    assertEquals(disks(run).getFirst().log(), disks(packed).getFirst().log());
  }

  @Test
  void shouldGenerateEachKindOfRow() {
    List<Tradeoff> rows =
        seeds()
            .mapToObj(seed -> new GeneratedRun(seed).writtenTo(folder.resolve("run" + seed), 1))
            .flatMap(run -> Tradeoffs.allRows(sections(run).tradeoffs()).stream())
            .toList();
    assertTrue(rows.stream().anyMatch(Tradeoff::unchecked));
    assertTrue(rows.stream().anyMatch(Tradeoff::hasSustainedRate));
    assertTrue(rows.stream().anyMatch(it -> it.fall() != null && it.fall().block() != null));
    assertTrue(rows.stream().anyMatch(it -> it.perSecond() == null));
  }
}
