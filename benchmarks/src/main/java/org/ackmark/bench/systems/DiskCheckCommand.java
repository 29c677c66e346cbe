package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.objective.Slo;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.results.json.JsonText;
import org.ackmark.results.json.Redactor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code ackmark check} command, which tests whether a disk is fast enough for a storage system
 * or a recorded workload.
 */
@Command(
    name = "check",
    description = {
      "Check whether this disk is fast enough for a system, such as PostgreSQL, at a given"
          + " setting.",
      "If the disk is too slow, suggests other settings. Takes 30 s.",
      "With --workload, checks a workload recorded by ackmark watch instead."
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
      "",
      "Without SETTING, the system's default is checked. Without --slo, the disk must also meet the"
          + " vendor's published requirements."
    })
final class DiskCheckCommand extends ResultCommand {
  @Mixin private SystemOptions asked;
  @Mixin private DirectoryOption directory;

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
      description = "Latency limits for a write plus its sync, such as 'p99<10ms'.")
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
    if (workload != null) {
      WorkloadCheck check = workloadCheck();
      return examined(check.occupiedBytes(), (folder, diagnosis) -> run(check, folder, diagnosis));
    }
    Optional<StorageSystem> named = asked.system();
    StorageSystem system = named.orElseGet(Systems::plainLog);
    DiskCheck check =
        new DiskCheck(
            system,
            asked.one(system),
            DiskRequirement.of(Optional.ofNullable(slo), OptionValues.optional(rate), named));
    return examined(
        check.plan(time).occupiedBytes(), (folder, diagnosis) -> run(check, folder, diagnosis));
  }

  private WorkloadCheck workloadCheck() {
    if (asked.given() || rate != null) {
      throw new UsageException(
          "--workload already defines the write pattern and rate; remove "
              + (asked.given() ? "the system" : "--rate, or change the rates in the file"));
    }
    return new WorkloadCheck(WatchedWorkload.read(workload), Optional.ofNullable(slo));
  }

  private interface Writing {
    ExitCode in(Path folder, Diagnosis diagnosis) throws IOException;
  }

  /** Claims the directory, and writes in it unless the doctor refuses. */
  private ExitCode examined(long occupiedBytes, Writing writing)
      throws IOException, InterruptedException {
    return directory.measure(
        "a check",
        terminal,
        work -> {
          Diagnosis diagnosis = Doctor.examine(work.path(), occupiedBytes, false, allowBusy);
          if (diagnosis.refused()) {
            terminal.err().print(diagnosis.text());
            return ExitCode.REFUSED;
          }
          return writing.in(work.folder("check"), diagnosis);
        });
  }

  private ExitCode run(DiskCheck check, Path folder, Diagnosis diagnosis) throws IOException {
    CheckResult result =
        check.run(folder, time, diagnosis, (_, done, total) -> progress(done, total));
    terminal.overwrite("");
    print(shown(result));
    return result.outcome() == null ? ExitCode.OK : ExitCode.of(result.outcome());
  }

  private ExitCode run(WorkloadCheck check, Path folder, Diagnosis diagnosis) throws IOException {
    WorkloadResult result = check.run(folder, time, diagnosis, this::progress);
    terminal.overwrite("");
    WorkloadText text = new WorkloadText(result, terminal.style());
    print(json ? JsonText.pretty(result, Redactor.standard()) : quiet ? text.line() : text.all());
    return ExitCode.of(result.outcome());
  }

  private void progress(int done, int total) {
    terminal.overwrite("writing " + done + "/" + total);
  }

  private String shown(CheckResult result) {
    if (json) {
      return JsonText.pretty(result, Redactor.standard());
    }
    return quiet
        ? CheckText.line(result, terminal.style())
        : CheckText.render(result, terminal.style());
  }
}
