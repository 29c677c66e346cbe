package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Markdown;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark systems} command, which measures and shows the performance and crash data loss
 * of real storage systems.
 */
@Command(
    name = "systems",
    modelTransformer = SystemsCommand.WithoutLogOption.class,
    description = {
      "Show measured performance and data loss for the durability settings of PostgreSQL, SQLite,"
          + " Redis and others.",
      "Data loss is measured in power-loss and disk-fault tests, and shown next to the documented"
          + " limit."
    },
    exitCodeList = {
      "0:success",
      "2:invalid option or file; readable results are still shown",
      "3:nothing was measured, or the crash tester failed a self-test or mkfs",
      "4:with --cost, the environment checks failed (see ackmark doctor)",
      "130:interrupted; completed measurements are saved"
    },
    footer = {
      "",
      "Example: ackmark systems",
      "         ackmark systems sqlite redis",
      "         ackmark systems postgresql --cost",
      "         ackmark systems --measure 10m --fs ext4 --settings mine.yaml --out mine",
      "         ackmark systems sqlite --measure 10m --class full,eio,stall",
      "",
      "You can interrupt the crash tests at any time. Run the command again to resume."
    })
public final class SystemsCommand extends ResultCommand {
  private static final String FOLDER = "systems";
  private static final String PAGE = "systems.md";

  /** Removes {@code --log}, because the settings name the logs here. */
  static final class WithoutLogOption implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      return command.remove(command.findOption("--log"));
    }
  }

  @Mixin private DirectoryOption directory;
  @Mixin private ThirdPartyLogOptions logs;

  @Parameters(
      arity = "0..*",
      paramLabel = "SYSTEM",
      description = "Only these systems (default: all).")
  private List<String> systems = new ArrayList<>();

  @Option(
      names = "--measure",
      paramLabel = "TIME",
      description =
          "Before showing results, spend about this long on crash tests that have not run yet."
              + " Requires root, and takes a few minutes per setting and file system.")
  @Within(min = "1s", max = "8760h")
  private Long measureNs;

  @Option(
      names = "--cost",
      description =
          "Measure what each setting gains over the default, with one client on the disk of --dir"
              + " (about 10 s each).")
  private boolean cost;

  @Option(names = "--dry-run", description = "Only show what would be measured, and for how long.")
  private boolean dryRun;

  @Option(
      names = "--allow-busy",
      description = "With --cost, warn but continue if other processes use the disk.")
  private boolean allowBusy;

  @Option(
      names = "--fs",
      split = ",",
      paramLabel = "FS",
      description = "Measure only on these file systems (default: ext4, xfs and btrfs).")
  private List<FileSystemType> fileSystems = new ArrayList<>();

  @Option(
      names = "--class",
      split = ",",
      paramLabel = "CLASS",
      description =
          "With --measure, the failures to test: power, or the disk faults full, eio and stall"
              + " (default: power).")
  private List<CrashClass> classes = new ArrayList<>();

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description = "Measure the settings in this YAML file instead of the built-in list.")
  private Path file;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Results directory (default: results/runs/systems in the checkout). Without --out, the"
              + " results bundled with Ackmark are also shown.")
  private Path out;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    List<ListedSetting> listed = plan();
    if (measures()) {
      load(listed);
    }
    if (measures() && dryRun) {
      SystemsPlan plan = SystemsPlan.of(listed, cost, measureNs);
      print(json ? JsonText.pretty(plan) : plan.document().render(terminal.style()));
      return ExitCode.OK;
    }
    ExitCode code = measures() ? measure(listed) : ExitCode.OK;
    MeasuredSystems measured = MeasuredSystems.in(out == null ? folders() : List.of(out));
    measured
        .unreadable()
        .forEach((path, why) ->
            terminal.error(
                "%s can't be read: %s; delete it to measure again".formatted(path, why)));
    List<String> order = listed.stream().map(ListedSetting::title).toList();
    List<MeasuredSetting> settings =
        measured.settings(order).stream()
            .filter(each -> systems.isEmpty() || isNamed(each.system()))
            .toList();
    Document text = verbose ? SystemsTable.document(settings) : SystemsTable.brief(settings);
    print(json ? JsonText.pretty(settings, Redactor.standard()) : text.render(terminal.style()));
    return code == ExitCode.OK && !measured.unreadable().isEmpty() ? ExitCode.USAGE : code;
  }

  /** Checks the options, and returns the settings that they choose. */
  private List<ListedSetting> plan() {
    systems = systems.stream().map(this::fullName).toList();
    if (measureNs == null) {
      typed().refuse("needs --measure", "--class");
      typed().ignore("it applies only to --measure", "--fs");
    }
    if (!cost) {
      typed().ignore("it applies only to --cost", "--allow-busy");
    }
    if (!measures()) {
      typed()
          .ignore(
              "nothing is measured without --cost or --measure",
              "--dir",
              "--log-path",
              "--dry-run");
    }
    for (CrashClass each : classes) {
      if (each != CrashClass.POWER && !each.isFault()) {
        throw new UsageException("--class must be power, full, eio or stall, not " + each.label());
      }
    }
    return listed();
  }

  /** Writes the table of all measurements into the results directory. */
  private void writePage() {
    List<String> order = settings().stream().map(ListedSetting::title).toList();
    String page =
        Markdown.render(SystemsTable.page(MeasuredSystems.in(List.of(folder())).settings(order)));
    DurableFile.replace(folder().resolve(PAGE), page);
  }

  private List<ListedSetting> settings() {
    return file == null ? SettingList.embedded() : SettingList.read(file);
  }

  private boolean measures() {
    return cost || measureNs != null;
  }

  private List<ListedSetting> listed() {
    List<ListedSetting> all = settings();
    List<String> known = all.stream().map(ListedSetting::system).distinct().toList();
    for (String name : systems) {
      if (known.stream().noneMatch(name::equalsIgnoreCase)) {
        throw new UsageException(
            "there is no system '%s' to measure; %s"
                .formatted(name, NearestName.hint(name, known)));
      }
    }
    return all.stream().filter(each -> systems.isEmpty() || isNamed(each.system())).toList();
  }

  /** Resolves a short name as {@code explain} does, unless a listed system has that name. */
  private String fullName(String name) {
    return settings().stream().anyMatch(each -> each.system().equalsIgnoreCase(name))
        ? name
        : Systems.embedded().named(name).map(StorageSystem::name).orElse(name);
  }

  private boolean isNamed(String system) {
    return systems.stream().anyMatch(system::equalsIgnoreCase);
  }

  private Path folder() {
    return out == null ? Checkout.runs().resolve(FOLDER) : out;
  }

  /** Returns the directories that contain local and bundled measurements. */
  public static List<Path> folders() {
    return List.of(Checkout.runs().resolve(FOLDER), BundledResults.FOLDER);
  }

  private void load(List<ListedSetting> listed) {
    if (listed.stream().anyMatch(each -> each.kind() == ListedSetting.Kind.LOG)) {
      logs.addPeers();
    }
    logs.load();
  }

  private ExitCode measure(List<ListedSetting> listed) throws IOException, InterruptedException {
    List<FileSystemType> types =
        fileSystems.isEmpty() ? List.of(FileSystemType.values()) : fileSystems;
    if (measureNs != null) {
      LabRequirements.missing(types)
          .ifPresent(why -> {
            throw new UsageException(why);
          });
    }
    try {
      return directory.measure(
          "run the command again to resume",
          terminal,
          work -> {
            ExitCode code = measure(listed, types, work);
            writePage();
            return code;
          });
    } finally {
      terminal.overwrite("");
    }
  }

  private ExitCode measure(
      List<ListedSetting> listed, List<FileSystemType> types, WorkDirectory work)
      throws IOException, InterruptedException {
    if (cost) {
      Diagnosis diagnosis = Doctor.examine(work.path(), 0, false, allowBusy);
      terminal.err().print(diagnosis.text());
      if (diagnosis.refused()) {
        return ExitCode.REFUSED;
      }
    }
    SystemsMeasurement measurement =
        new SystemsMeasurement(work, folder(), listed, terminal.console());
    boolean benchmarked = cost && measurement.costs();
    long endNs = System.nanoTime() + (measureNs == null ? 0 : measureNs);
    List<CrashClass> tried = classes.isEmpty() ? List.of(CrashClass.POWER) : classes;
    if (!measurement.losses(tried, types, endNs)) {
      return ExitCode.INCONCLUSIVE;
    }
    if (cost && !benchmarked) {
      return nothing("benchmarked; see the reasons above");
    }
    if (measureNs != null && !measurement.hasLosses(tried, types)) {
      return nothing("crash-tested; see any reasons above, or give --measure more time");
    }
    return ExitCode.OK;
  }

  private ExitCode nothing(String what) {
    terminal.overwrite("");
    terminal.error("no setting was " + what);
    return ExitCode.INCONCLUSIVE;
  }
}
