package org.ackmark.results.show.crash;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.SettingCost;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.systems.SettingLossText;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;

/** Describes the commit performance and crash data loss of storage systems. */
public final class SystemsTable {
  private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs", "btrfs");
  private static final int INDENT = 4;
  private static final int LABEL_WIDTH = 14; // a longer setting gets lines of its own
  private static final int TERM_WIDTH = 10;
  private static final String MISSING = "-";
  private static final String UNFINISHED = "*";

  private final List<MeasuredSetting> settings;
  private final Map<String, List<MeasuredSetting>> systems;
  private final Document text = new Document(INDENT);

  private SystemsTable(List<MeasuredSetting> settings) {
    this.systems = Groups.by(settings, MeasuredSetting::system);
    this.settings = systems.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the table with its legend. */
  public static Document brief(List<MeasuredSetting> settings) {
    return settings.isEmpty() ? document(settings) : new SystemsTable(settings).tables(false);
  }

  /** Like {@link #brief}, with examples of failures and with how each system was run. */
  public static Document document(List<MeasuredSetting> settings) {
    return settings.isEmpty()
        ? new Document().paragraph("Nothing is measured yet.")
        : new SystemsTable(settings).all();
  }

  /** Returns a table of only the losses of the named logs; empty if there are none. */
  public static Document losses(Map<String, MeasuredSetting> logs) {
    if (logs.isEmpty()) {
      return new Document();
    }
    Columns<String> columns = Columns.of(List.copyOf(logs.keySet())).text("log", name -> name);
    FILE_SYSTEMS.forEach(type -> columns.number(type, name -> withRuns(logs.get(name), type)));
    return new Document()
        .heading("Data loss of third-party logs in power cuts; for details run ackmark systems")
        .table(columns)
        .add(SystemNotes.of(logs.values()));
  }

  private Document tables(boolean examples) {
    text.table(columns()).space();
    if (settings.stream().anyMatch(each -> !each.faults().isEmpty()) || examples) {
      text.add(
              FaultColumns.document(
                  settings, each -> each.system() + " " + label(each), SystemsTable::lost))
          .space();
    }
    text.add(SystemNotes.of(settings)).space();
    for (List<SettingLoss> losses : beyondDocumented(settings)) {
      text.warning(Mark.BROKEN.note(beyond(losses) + (examples ? example(losses.getFirst()) : "")));
      text.line(" ".repeat(INDENT) + losses.getFirst().repeat()).space();
    }
    addLegend();
    return text;
  }

  private Document all() {
    tables(true);
    text.space().paragraph("How each system was run, including non-default settings:");
    systems.values().forEach(this::addSetups);
    return text;
  }

  private static String mark(MeasuredSetting setting) {
    if (setting.hasOlderResults()) {
      return Mark.UNRELIABLE.sign();
    }
    return setting.isBeyondDocumented() ? Mark.BROKEN.sign() : " ";
  }

  /** Adds one paragraph for the rows of a system that were run alike. */
  private void addSetups(List<MeasuredSetting> all) {
    Map<String, List<MeasuredSetting>> alike = Groups.by(all, SetupText::of);
    alike.forEach((setup, rows) -> {
      String which = rows.stream().map(this::label).collect(Collectors.joining("; ", " (", ")"));
      String what = setup.isEmpty() ? "No setup details." : setup;
      text.faint(all.getFirst().system() + (alike.size() == 1 ? "" : which) + ". " + what);
    });
  }

  private Columns<MeasuredSetting> columns() {
    Columns<MeasuredSetting> columns =
        Columns.of(settings)
            .grouped(MeasuredSetting::system, this::title)
            .marked(SystemsTable::mark)
            .preceded(each -> label(each).length() > LABEL_WIDTH ? label(each) : "")
            .text("", each -> label(each).length() > LABEL_WIDTH ? "" : label(each))
            .number("commits", "/s", SystemsTable::rate)
            .number("ratio", "(95% CI)", SystemsTable::ratio)
            .number("p99", SystemsTable::p99)
            .number("may", "lose", SystemsTable::documented)
            .leastNeeded("p99", Columns.name("commits", "/s"));
    for (String name : FILE_SYSTEMS) {
      if (settings.stream().anyMatch(each -> each.loss(name).isPresent())) {
        columns.number("lost on", name, each -> lost(each, name));
      }
    }
    return columns.without(hasRatios() ? List.of() : List.of(Columns.name("ratio", "(95% CI)")));
  }

  private boolean hasRatios() {
    return settings.stream().anyMatch(each -> each.cost().map(SettingCost::comparison).isPresent());
  }

  private static String ratio(MeasuredSetting setting) {
    return setting.cost().map(SettingCost::comparison).map(it -> it.words()).orElse(MISSING);
  }

  private String title(MeasuredSetting first) {
    String names = isAlike(first) ? " (" + String.join(", ", names(first)) + ")" : "";
    // Plain files have no version; the stored one is that of the driver's interpreter.
    String system = first.system().equals("Files") ? "Files, replaced by Python" : first.system();
    return system + " " + version(first) + names;
  }

  private String label(MeasuredSetting setting) {
    return isAlike(setting)
        ? values(setting)
        : MeasuredSetting.label(setting.setting()).replace(" = ", "=");
  }

  /** Returns whether the settings of a system differ only in their values. */
  private boolean isAlike(MeasuredSetting one) {
    return systems.get(one.system()).stream().map(SystemsTable::names).distinct().count() == 1;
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

  private static String rate(MeasuredSetting setting) {
    return setting.cost().map(each -> Quantities.rate(each.commitsPerSecond())).orElse(MISSING);
  }

  private static String p99(MeasuredSetting setting) {
    return setting.cost().map(each -> Quantities.time(each.latency().p99Ns())).orElse(MISSING);
  }

  private static String documented(MeasuredSetting setting) {
    return setting.documented().map(DocumentedLoss::words).orElse(MISSING);
  }

  private static String lost(MeasuredSetting setting, String fileSystem) {
    return qualified(setting, setting.loss(fileSystem).map(SystemsTable::lost).orElse(MISSING));
  }

  private static String lost(SettingLoss loss) {
    WorstLoss worst = loss.worst();
    return switch (worst.kind()) {
      case WHOLE_RUN, TOO_FEW, UNBOUNDED -> LossLabels.cell(worst);
      default -> LossLabels.cell(worst) + (loss.isFull() ? "" : UNFINISHED);
    };
  }

  /** Faults do not count, because the documented limits are for power losses. */
  private static List<List<SettingLoss>> beyondDocumented(List<MeasuredSetting> settings) {
    return settings.stream()
        .map(setting -> inOrder(setting).filter(SettingLoss::isBeyondDocumented).toList())
        .filter(losses -> !losses.isEmpty())
        .toList();
  }

  private static Stream<SettingLoss> inOrder(MeasuredSetting setting) {
    return FILE_SYSTEMS.stream().flatMap(name -> setting.loss(name).stream());
  }

  private static String beyond(List<SettingLoss> losses) {
    SettingLoss loss = losses.getFirst();
    return "%s (%s) %s. In power-loss tests with %s, on %s."
        .formatted(
            loss.system(),
            loss.setting(),
            loss.documented().predicate(),
            loss.kernel(),
            losses.stream()
                .map(each -> each.fileSystem() + ", it " + SettingLossText.sentence(each))
                .collect(Collectors.joining(". On ")));
  }

  private static String example(SettingLoss loss) {
    return loss.failures().stream()
        .findFirst()
        .map(failure -> " For example, " + failure.found() + ".")
        .orElse("");
  }

  private void addLegend() {
    define("commits/s", "Throughput of one client" + disks() + "; p99 is its commit latency.");
    if (hasRatios()) {
      define(
          "ratio",
          "Throughput relative to the row with 1×, from interleaved blocks. It holds for one"
              + " client; many clients share syncs, and gain less.");
    }
    boolean damages =
        settings.stream().flatMap(it -> it.documented().stream()).anyMatch(DocumentedLoss::damages);
    define(
        "may lose",
        "The data loss that the documentation allows in a power loss."
            + (damages
                ? " With " + Terms.TOTAL_LOSS + ", the files may be damaged beyond repair."
                : ""));
    if (settings.stream().anyMatch(each -> !each.losses().isEmpty())) {
      define("lost on", "The largest data loss measured in any tested power loss.");
    }
    if (settings.stream().anyMatch(each -> !each.faults().isEmpty())) {
      define(
          "a fault",
          "The disk was full, one write or flush failed (eio), or the device stalled for seconds."
              + " The documented limits do not cover these.");
    }
    defineIfShown(
        LossLabels.NONE,
        "No loss in at least %s crash states from %s runs. A rare loss is not ruled out."
            .formatted(CrashOutcome.MIN_STATES, CrashOutcome.MIN_RUNS));
    defineIfShown(
        LossLabels.TOO_FEW, "No loss so far, but too few crashes were tested to be sure.");
    defineIfShown(LossLabels.ALL_OF_RUN, LossLabels.ALL_OF_RUN_MEANING);
    defineIfShown(LossLabels.UNBOUNDED, "The system lost commits, and no limit is documented.");
    defineIfShown(
        LossLabels.TORN,
        "All acknowledged commits survived, but so did part of an unacknowledged write. That breaks"
            + " no promise of durability.");
    defineIfShown(LossLabels.TOO_SLOW, "The system did not recover within the time limit.");
    defineIfShown(
        LossLabels.NO_START,
        "The system refused to open its files. A repair may recover all commits.");
    defineIfShown(
        LossLabels.DAMAGED, "Recovered data had gaps or wrong values, or lost a later commit.");
    defineIfShown(
        UNFINISHED,
        "Fewer than %s runs; further runs may show a larger loss.".formatted(SettingLoss.RUNS));
    if (settings.stream().anyMatch(MeasuredSetting::hasOlderResults)) {
      define(
          Mark.UNRELIABLE.sign(),
          "Measured with older drivers and adapters, which used different commit sizes. Do not"
              + " compare with other rows.");
    }
  }

  private String disks() {
    String names =
        settings.stream()
            .flatMap(each -> each.costs().stream())
            .map(SettingCost::fileSystem)
            .distinct()
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : " on " + names;
  }

  private void defineIfShown(String term, String meaning) {
    if (settings.stream()
        .flatMap(MeasuredSetting::allLosses)
        .anyMatch(loss -> lost(loss).contains(term))) {
      define(term, meaning);
    }
  }

  private void define(String term, String meaning) {
    text.define(Tone.FAINT, term, TERM_WIDTH, meaning);
  }

  /** Returns a row with all details for each setting, which is too wide for a terminal. */
  public static Columns<MeasuredSetting> wide(List<MeasuredSetting> settings, String p99Head) {
    Columns<MeasuredSetting> columns =
        Columns.of(settings)
            .text("system", MeasuredSetting::system)
            .text("setting", MeasuredSetting::setting)
            .text("version", SystemsTable::version)
            .number("commits/s", SystemsTable::rate)
            .exactly(each -> each.cost().map(SettingCost::commitsPerSecond).orElse(null))
            .number(p99Head, SystemsTable::p99)
            .exactly(each -> each.cost().map(cost -> cost.latency().p99Ns()).orElse(null))
            .text("may lose", SystemsTable::documented);
    FILE_SYSTEMS.forEach(name -> columns.text(name, each -> withRuns(each, name)));
    FaultColumns.FAULTS.forEach(
        fault -> columns.text(fault.label(), each -> FaultColumns.withRuns(each, fault)));
    columns.text("ratio", SystemsTable::ratio).text("from", SystemsTable::origin);
    return columns.sentence(
        "how it was run", each -> Phrases.joined(" ", each.knownLoss(), SetupText.of(each)));
  }

  private static String origin(MeasuredSetting setting) {
    boolean bundled =
        Stream.concat(
                setting.costs().stream().map(SettingCost::bundled),
                setting.allLosses().map(SettingLoss::bundled))
            .anyMatch(Boolean.TRUE::equals);
    return bundled ? "another machine" : "";
  }

  /** Returns the table with all details: runs, versions, sources and commands. */
  public static Document page(List<MeasuredSetting> settings) {
    Document text = new Document().table(wide(settings, "p99")).add(SystemNotes.of(settings));
    List<List<SettingLoss>> beyond = beyondDocumented(settings);
    if (!beyond.isEmpty()) {
      text.paragraph(
          "These systems lost more than documented. For examples,"
              + " see the failures in this directory's JSON files.");
      beyond.forEach(each -> text.beside("- ", beyond(each)));
    }
    text.paragraph(
        "Each entry below states what a power loss may destroy according to the source in"
            + " brackets. The command repeats the test.");
    settings.stream()
        .flatMap(each -> Stream.concat(inOrder(each), each.faults().stream()).limit(1))
        .forEach(loss -> text.paragraph(source(loss)).line(loss.repeat()));
    return text;
  }

  private static String source(SettingLoss loss) {
    DocumentedLoss documented = loss.documented();
    return "%s (%s) %s [%s]"
        .formatted(loss.system(), loss.setting(), documented.predicate(), documented.source());
  }

  /** Replaces a cell that would otherwise clear a system with a known loss. */
  private static String qualified(MeasuredSetting setting, String cell) {
    return setting.knownLoss() == null
        ? cell
        : cell.replaceFirst("^" + LossLabels.NONE, LossLabels.FLAWED);
  }

  private static String version(MeasuredSetting setting) {
    return setting
        .allLosses()
        .map(SettingLoss::version)
        .findFirst()
        .or(() -> setting.cost().map(SettingCost::version))
        .orElse("");
  }

  private static String withRuns(MeasuredSetting setting, String fileSystem) {
    return qualified(
        setting, setting.loss(fileSystem).map(SettingLossText::shortly).orElse(MISSING));
  }
}
