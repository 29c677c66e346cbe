package org.ackmark.results.systems;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.Markdown;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Renders the commit performance and crash data loss of storage systems, for a terminal and as
 * Markdown. Pure.
 */
public final class SystemsTable {
  private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs", "btrfs");
  private static final int MARK_WIDTH = 2;
  private static final int INDENT = 4;
  private static final int LABEL_WIDTH = 14; // a longer setting gets lines of its own
  private static final int TERM_WIDTH = 10;
  private static final String MISSING = "-";
  private static final String UNFINISHED = "*";
  private static final String OLDER = "?";

  private final List<MeasuredSetting> settings;
  private final TableStyle style;

  private SystemsTable(List<MeasuredSetting> settings, TableStyle style) {
    this.settings = settings;
    this.style = style;
  }

  /** Returns the table as text, with a final line end. */
  public static String render(List<MeasuredSetting> settings, TableStyle style) {
    return settings.isEmpty()
        ? "Nothing is measured yet.\n"
        : new SystemsTable(settings, style).text();
  }

  /** Returns a table of only the losses of the named logs; empty if there are none. */
  public static String losses(Map<String, MeasuredSetting> logs, TableStyle style) {
    if (logs.isEmpty()) {
      return "";
    }
    Columns<String> columns = Columns.of(List.copyOf(logs.keySet())).text("log", name -> name);
    FILE_SYSTEMS.forEach(type -> columns.number(type, name -> withRuns(logs.get(name), type)));
    return "\n"
        + style.strong(
            "Data loss of third-party logs in power cuts; for details run ackmark systems")
        + "\n"
        + columns.render(style);
  }

  private String text() {
    List<String> lines = new ArrayList<>();
    Map<String, List<MeasuredSetting>> systems =
        settings.stream()
            .collect(
                Collectors.groupingBy(
                    MeasuredSetting::system, LinkedHashMap::new, Collectors.toList()));
    List<MeasuredSetting> sorted = systems.values().stream().flatMap(List::stream).toList();
    Grid grid = columns(sorted, systems).grid(MARK_WIDTH, style);
    grid.head().forEach(line -> lines.add(style.strong("  " + line)));
    List<String> body = grid.body();
    for (int i = 0; i < sorted.size(); i++) {
      MeasuredSetting setting = sorted.get(i);
      List<MeasuredSetting> all = systems.get(setting.system());
      if (setting.equals(all.getFirst())) {
        String names = isAlike(all) ? " (" + String.join(", ", names(setting)) + ")" : "";
        String title = setting.system() + " " + version(setting) + names;
        lines.add(style.faint("  " + style.rule(title, grid.length())));
      }
      if (label(setting, all).length() > LABEL_WIDTH) {
        style
            .withWidth(style.width() - MARK_WIDTH)
            .wrapped(label(setting, all), MARK_WIDTH)
            .forEach(line -> lines.add("  " + line));
      }
      String line = mark(setting) + " " + body.get(i);
      lines.add(setting.isBeyondDocumented() ? style.warning(line) : line);
    }
    lines.add("");
    lines.addAll(
        FaultColumns.lines(
            sorted,
            each -> each.system() + " " + label(each, systems.get(each.system())),
            SystemsTable::lost,
            style));
    lines.add("");
    addBeyondDocumented(lines);
    legend(lines);
    lines.add("");
    lines.add("How each system was run, including non-default settings:");
    systems.values().forEach(all -> addSetups(lines, all));
    return String.join("\n", lines) + "\n";
  }

  private static String mark(MeasuredSetting setting) {
    if (setting.hasOlderResults()) {
      return OLDER;
    }
    return setting.isBeyondDocumented() ? "x" : " ";
  }

  /** Adds one paragraph for the rows of a system that were run alike. */
  private void addSetups(List<String> lines, List<MeasuredSetting> all) {
    Map<String, List<MeasuredSetting>> alike =
        all.stream()
            .collect(Collectors.groupingBy(SetupText::of, LinkedHashMap::new, Collectors.toList()));
    alike.forEach((text, rows) -> {
      String which =
          alike.size() == 1
              ? ""
              : rows.stream()
                  .map(row -> label(row, all))
                  .collect(Collectors.joining("; ", " (", ")"));
      String what = text.isEmpty() ? "No setup details." : text;
      style
          .wrapped(all.getFirst().system() + which + ". " + what, INDENT)
          .forEach(line -> lines.add(style.faint(line)));
    });
  }

  private Columns<MeasuredSetting> columns(
      List<MeasuredSetting> sorted, Map<String, List<MeasuredSetting>> systems) {
    Columns<MeasuredSetting> columns =
        Columns.of(sorted)
            .text("", each -> shortLabel(each, systems.get(each.system())))
            .number("commits", "/s", SystemsTable::rate)
            .number("p99", SystemsTable::p99)
            .number("may", "lose", SystemsTable::documented);
    FILE_SYSTEMS.forEach(name ->
        columns.number(name.equals("ext4") ? "lost on" : "", name, each -> lost(each, name)));
    return columns;
  }

  private static String label(MeasuredSetting setting, List<MeasuredSetting> ofItsSystem) {
    return isAlike(ofItsSystem) ? values(setting) : pairs(setting);
  }

  private static String shortLabel(MeasuredSetting setting, List<MeasuredSetting> ofItsSystem) {
    String label = label(setting, ofItsSystem);
    return label.length() > LABEL_WIDTH ? "" : label;
  }

  /** Returns whether the settings of a system differ only in their values. */
  private static boolean isAlike(List<MeasuredSetting> settings) {
    return settings.stream().map(SystemsTable::names).distinct().count() == 1;
  }

  private static Stream<String[]> split(MeasuredSetting setting) {
    return Arrays.stream(setting.setting().split(", ")).map(each -> each.split(" = ", 2));
  }

  private static List<String> names(MeasuredSetting setting) {
    return split(setting).map(each -> each[0]).toList();
  }

  private static String values(MeasuredSetting setting) {
    return split(setting).map(each -> each[each.length - 1]).collect(Collectors.joining(", "));
  }

  private static String pairs(MeasuredSetting setting) {
    return setting.setting().replace(" = ", "=");
  }

  private static String rate(MeasuredSetting setting) {
    return setting.cost().map(each -> Quantities.rate(each.commitsPerSecond())).orElse(MISSING);
  }

  private static String p99(MeasuredSetting setting) {
    return setting.cost().map(each -> Quantities.time(each.latency().p99Ns())).orElse(MISSING);
  }

  private static String documented(MeasuredSetting setting) {
    return allLosses(setting).findFirst().map(each -> each.documented().words()).orElse(MISSING);
  }

  private static String lost(MeasuredSetting setting, String fileSystem) {
    return setting.loss(fileSystem).map(SystemsTable::lost).orElse(MISSING);
  }

  private static String lost(SettingLoss loss) {
    String words = loss.words();
    return switch (words) {
      case SettingLoss.ALL_OF_THE_RUN -> LossLabels.ALL_OF_RUN; // three must fit side by side
      case SettingLoss.TOO_FEW, SettingLoss.UNBOUNDED -> words;
      default -> words + (loss.isFull() ? "" : UNFINISHED);
    };
  }

  /** Adds each loss that the documentation rules out, with the smallest example of it. */
  private void addBeyondDocumented(List<String> lines) {
    for (List<SettingLoss> losses : beyondDocumented(settings)) {
      String text = "x " + beyond(losses) + example(losses.getFirst());
      style.wrapped(text, INDENT).forEach(line -> lines.add(style.warning(line)));
      lines.add(" ".repeat(INDENT) + style.printable(losses.getFirst().repeat()));
      lines.add("");
    }
  }

  /** Returns the losses beyond the documented ones, by setting and in column order. */
  private static List<List<SettingLoss>> beyondDocumented(List<MeasuredSetting> settings) {
    return settings.stream()
        .flatMap(setting ->
            Stream.concat(
                Stream.of(inOrder(setting).filter(SettingLoss::isBeyondDocumented).toList()),
                FaultColumns.beyondDocumented(setting).stream()))
        .filter(losses -> !losses.isEmpty())
        .toList();
  }

  private static Stream<SettingLoss> allLosses(MeasuredSetting setting) {
    return Stream.concat(setting.losses().stream(), setting.faults().stream());
  }

  private static Stream<SettingLoss> inOrder(MeasuredSetting setting) {
    return FILE_SYSTEMS.stream().flatMap(name -> setting.loss(name).stream());
  }

  private static String beyond(List<SettingLoss> losses) {
    SettingLoss loss = losses.getFirst();
    return "%s (%s) %s. In %s tests on %s."
        .formatted(
            loss.system(),
            loss.setting(),
            loss.documented().predicate(),
            testKind(loss),
            losses.stream()
                .map(each -> each.fileSystem() + ", it " + each.sentence())
                .collect(Collectors.joining(". On ")));
  }

  private static String testKind(SettingLoss loss) {
    return switch (loss.fault()) {
      case FULL -> "disk-full";
      case EIO -> "I/O-error";
      case STALL -> "disk-stall";
      case null, default -> "power-loss";
    };
  }

  private static String example(SettingLoss loss) {
    return loss.failures().stream()
        .findFirst()
        .map(failure -> " For example, " + failure.found() + ".")
        .orElse("");
  }

  private void legend(List<String> lines) {
    List<String> legend = new ArrayList<>();
    define(
        legend,
        "commits/s",
        "Throughput of one client" + disks() + ", set up as below; p99 is commit latency.");
    define(legend, "may lose", "The data loss that the documentation allows in a power loss.");
    define(legend, "lost on", "The largest data loss measured in any tested power loss.");
    if (settings.stream().anyMatch(each -> !each.faults().isEmpty())) {
      define(
          legend,
          "a fault",
          "The disk was full, one write or flush failed (eio), or the device stalled for seconds."
              + " Each cell shows the worst result on any tested file system.");
    }
    define(
        legend,
        SettingLoss.NONE,
        "No loss in at least %s crash states from %s runs. After n such runs, the chance of loss per run is below 3/n, with 95 %% confidence."
            .formatted(CrashOutcome.MIN_STATES, CrashOutcome.MIN_RUNS));
    defineIfShown(
        legend, SettingLoss.TOO_FEW, "No loss so far, but too few crashes were tested to be sure.");
    defineIfShown(legend, LossLabels.ALL_OF_RUN, LossLabels.ALL_OF_RUN_MEANING);
    defineIfShown(
        legend, SettingLoss.UNBOUNDED, "The system lost commits, and no limit is documented.");
    defineIfShown(
        legend,
        SettingLoss.TORN,
        "All acknowledged commits survived, but so did part of an unacknowledged write: a partial"
            + " commit, or commits after a gap.");
    defineIfShown(
        legend, SettingLoss.TOO_SLOW, "The system did not recover within the time limit.");
    defineIfShown(
        legend, SettingLoss.NO_START, "The system refused to open its files; no repair was tried.");
    defineIfShown(
        legend, SettingLoss.DAMAGED, "Recovered data had gaps, or values that were never written.");
    defineIfShown(
        legend,
        UNFINISHED,
        "Fewer than %s runs; further runs may show a larger loss.".formatted(SettingLoss.RUNS));
    if (settings.stream().anyMatch(MeasuredSetting::hasOlderResults)) {
      define(
          legend,
          OLDER,
          "Measured with older drivers and adapters, which used different commit sizes. Do not"
              + " compare with other rows.");
    }
    legend.forEach(line -> lines.add(style.faint(line)));
  }

  private String disks() {
    String names =
        settings.stream()
            .flatMap(each -> each.costs().stream())
            .map(SettingCost::fileSystem)
            .distinct()
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : " on the real disk (" + names + ")";
  }

  private void defineIfShown(List<String> lines, String term, String meaning) {
    if (settings.stream()
        .flatMap(SystemsTable::allLosses)
        .anyMatch(loss -> lost(loss).contains(term))) {
      define(lines, term, meaning);
    }
  }

  private void define(List<String> lines, String term, String meaning) {
    lines.addAll(Wrapping.definition(term, TERM_WIDTH, meaning, style.width()));
  }

  /** Returns the table with all details: runs, versions, sources and commands. */
  public static String markdown(List<MeasuredSetting> settings) {
    StringBuilder text = new StringBuilder();
    row(
        text,
        "system",
        "setting",
        "version",
        "commits/s",
        "p99",
        "may lose",
        "ext4",
        "xfs",
        "btrfs",
        "full",
        "eio",
        "stall",
        "how it was run");
    row(
        text, "---", "---", "---", "--:", "--:", "---", "---", "---", "---", "---", "---", "---",
        "---");
    for (MeasuredSetting each : settings) {
      List<String> cells = new ArrayList<>();
      cells.addAll(List.of(each.system(), each.setting(), version(each), rate(each), p99(each)));
      cells.add(documented(each));
      FILE_SYSTEMS.forEach(name -> cells.add(withRuns(each, name)));
      FaultColumns.FAULTS.forEach(fault -> cells.add(FaultColumns.withRuns(each, fault)));
      cells.add(SetupText.of(each));
      row(text, cells.stream().map(Markdown::escaped).toArray(String[]::new));
    }
    List<List<SettingLoss>> beyond = beyondDocumented(settings);
    if (!beyond.isEmpty()) {
      text.append(
          "\n"
              + "These systems lost more than documented, or recovered incorrectly. For examples,"
              + " see `failures` in this directory's JSON files.\n\n");
      beyond.forEach(each -> text.append("- " + Markdown.escaped(beyond(each)) + "\n"));
    }
    text.append(
        "\n"
            + "Each entry below states what a power loss may destroy according to the source in"
            + " brackets. The command repeats the test.\n\n");
    settings.stream()
        .flatMap(each -> Stream.concat(inOrder(each), each.faults().stream()).limit(1))
        .forEach(loss -> text.append(source(loss)));
    return text.toString();
  }

  private static String version(MeasuredSetting setting) {
    return allLosses(setting)
        .map(SettingLoss::version)
        .findFirst()
        .or(() -> setting.cost().map(SettingCost::version))
        .orElse("");
  }

  private static String withRuns(MeasuredSetting setting, String fileSystem) {
    return setting.loss(fileSystem).map(SettingLoss::shortly).orElse(MISSING);
  }

  private static String source(SettingLoss loss) {
    return "- %s (%s) %s [%s]\n  `%s`\n"
        .formatted(
            Markdown.escaped(loss.system()),
            Markdown.escaped(loss.setting()),
            Markdown.escaped(loss.documented().predicate()),
            Markdown.escaped(loss.documented().source()),
            loss.repeat());
  }

  private static void row(StringBuilder text, String... cells) {
    text.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }
}
