package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.command.BackgroundOptions;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.TableStyle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code ackmark check} command, which tests whether a disk is fast enough for a storage system
 * or a recorded workload.
 */
@Command(
    name = "check",
    preprocessor = SystemOptions.ForeignFlags.class,
    description = {
      "Check whether this disk is fast enough for a system, such as PostgreSQL, at a given"
          + " setting.",
      "If the disk is too slow, suggests other settings. Takes 30 s.",
      "With --workload, checks a workload recorded by ackmark watch instead. That takes up to 50 s"
          + " more.",
      "--background adds six or nine measurements of 4 to 20 s, or of its period."
    },
    exitCodeList = {
      "0:yes, or no requirement was given",
      "1:no: the disk is too slow, or syncs are dropped",
      "3:inconclusive",
      "4:the environment checks failed (see ackmark doctor)"
    },
    footer = {
      "",
      "Example: ackmark check etcd --dir /var/lib/etcd-disk/ackmark-data",
      "         ackmark check postgresql --rate 2k/s --slo 'p99<5ms'",
      "         ackmark check redis appendfsync=always --quiet",
      "         ackmark check etcd --time 1h",
      "         ackmark check etcd --background compaction",
      "",
      "Without SETTING, the system's default is checked. Without --slo, the disk must also meet the"
          + " vendor's published advice."
    })
final class DiskCheckCommand extends ResultCommand {
  @Mixin private SystemOptions asked;
  @Mixin private DirectoryOption directory;
  @Mixin private BackgroundOptions background;

  @Option(
      names = "--workload",
      description =
          "Imitate the I/O in this workload.yaml from ackmark watch. Reports the disk's maximum"
              + " throughput as a multiple of the recorded rate. Replaces SYSTEM and --rate.")
  private Path workload;

  @Option(
      names = "--rate",
      description = "Commits per second that the disk must sustain, such as 2k/s.")
  @Within(min = "1/s", max = "100M/s")
  private Long rate;

  @Option(
      names = "--slo",
      paramLabel = "BOUNDS",
      description =
          "Latency limits for a write plus its sync, such as 'p99<10ms'. With --rate,"
              + " --workload or --background they count from when the write was due.")
  private Slo slo;

  @Option(
      names = "--time",
      defaultValue = "25s",
      description =
          "How long to write (default: ${DEFAULT-VALUE}). A check of up to 30s ends early on a fast"
              + " disk. A longer check writes continuously with no byte limit. If throughput drops,"
              + " the check reports when, and bases its verdict on the throughput after the drop.")
  @Within(min = "1s", max = "24h")
  private long time;

  @Option(
      names = "--allow-busy",
      description = "If other processes use the disk, print a warning and measure anyway.")
  private boolean allowBusy;

  @Option(names = "--quiet", description = "Print only the answer, in one line.")
  private boolean quiet;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    return examined(plan());
  }

  private record Plan(long occupiedBytes, Writing writing) {}

  private Plan plan() {
    var _ = background.directory(background.io().isPresent());
    if (json) {
      typed().ignore("--json prints the whole result", "--quiet");
    }
    if (workload != null) {
      WorkloadCheck check = workloadCheck();
      return new Plan(check.occupiedBytes(), disk -> show(check.run(disk)));
    }
    Optional<StorageSystem> named = asked.system();
    if (named.isEmpty()) {
      typed().ignore("no system is named", "--file");
    }
    StorageSystem system = named.orElseGet(Systems::plainLog);
    DiskCheck check =
        new DiskCheck(
            system,
            asked.choice(system).map(SettingChoice::one).orElseGet(system::usual),
            DiskRequirement.of(Optional.ofNullable(slo), OptionValues.optional(rate), named));
    return new Plan(check.plan(time).occupiedBytes(), disk -> show(check.run(disk)));
  }

  private WorkloadCheck workloadCheck() {
    if (asked.given() || rate != null) {
      throw new UsageException(
          "--workload already defines the write pattern and rate; remove "
              + (asked.given() ? "the system" : "--rate, or change the rates in the file"));
    }
    WorkloadCheck check =
        new WorkloadCheck(WatchedWorkload.read(workload), Optional.ofNullable(slo));
    background.io().ifPresent(_ -> check.requireTimedLog());
    return check;
  }

  private interface Writing {
    ExitCode on(CheckedDisk disk) throws IOException;
  }

  /** Claims the directory, and writes in it unless the doctor refuses. */
  private ExitCode examined(Plan plan) throws IOException, InterruptedException {
    Optional<BackgroundIo> io = background.io();
    Optional<Path> secondPath = background.directory(true);
    long backgroundBytes = io.map(BackgroundIo::occupiedBytes).orElse(0L);
    return directory.measure(
        "a check stores no results",
        terminal,
        work -> {
          try (WorkDirectory second = work.claimSecond(secondPath, backgroundBytes)) {
            work.warningAbout(second).ifPresent(terminal.err()::println);
            Diagnosis diagnosis =
                Doctor.examine(work.path(), plan.occupiedBytes + backgroundBytes, false, allowBusy);
            if (diagnosis.refused()) {
              terminal.err().print(diagnosis.text());
              return ExitCode.REFUSED;
            }
            return plan.writing.on(
                new CheckedDisk(
                    MeasuredDirectory.of(work.folder("check")),
                    CheckAnswer.aboutSyncs(diagnosis.findings()),
                    time,
                    typed().has("--time"),
                    io.isEmpty() ? Optional.empty() : Optional.of(beside(io.get(), work, second)),
                    (done, total) -> terminal.overwrite("writing " + done + "/" + total)));
          }
        });
  }

  private BackgroundCheck beside(BackgroundIo io, WorkDirectory work, WorkDirectory second)
      throws IOException {
    Map<BackgroundPlace, Path> folders = new EnumMap<>(BackgroundPlace.class);
    folders.put(BackgroundPlace.BESIDE, work.folder("background"));
    if (second != null) {
      folders.put(BackgroundPlace.SECOND_DIRECTORY, second.folder("background"));
    }
    return new BackgroundCheck(io, folders, background.place());
  }

  private ExitCode show(CheckResult result) {
    TableStyle style = terminal.style();
    show(result, quiet ? CheckText.line(result, style) : CheckText.render(result, style));
    if (result.outcome() == null) {
      return result.alone().skipped() == null ? ExitCode.OK : ExitCode.INCONCLUSIVE;
    }
    return ExitCode.of(result.outcome());
  }

  private ExitCode show(WorkloadResult result) {
    WorkloadText text = new WorkloadText(result, terminal.style());
    show(result, quiet ? text.line() : text.all());
    return ExitCode.of(result.outcome());
  }

  private void show(Record result, String text) {
    terminal.overwrite("");
    print(json ? JsonText.pretty(result, Redactor.standard()) : text);
  }
}
