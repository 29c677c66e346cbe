package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.StoredOptions;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.Quantities;
import org.ackmark.results.RunStatus;
import org.ackmark.results.calibration.Calibration;
import org.ackmark.results.calibration.CalibrationFile;
import org.ackmark.results.calibration.Calibrator;
import org.ackmark.results.calibration.InstrumentCheck;
import org.ackmark.results.calibration.InstrumentCheck.Checked;
import org.ackmark.results.calibration.InstrumentCheck.Tally;
import org.ackmark.results.compare.ChangeKind;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.json.JsonText;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Wrapping;
import org.ackmark.results.verdict.Verdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "calibrate",
    description = {
      "Measure how noisy this machine is, by comparing this build with itself.",
      "The result is the tolerance margin and the number of measurement blocks needed for"
          + " comparisons on this machine. A calibration that could not detect a 20 %% slowdown is"
          + " not saved."
    },
    exitCodeList = {
      "0:calibrated, or checked",
      "3:too noisy; the calibration is not saved",
      "4:the environment checks failed (see ackmark doctor)",
      "5:a benchmark or the command failed",
      "130:interrupted; the results so far are saved"
    },
    footer = {
      "",
      "Example: ackmark calibrate --dir /mnt/disk/ackmark-data",
      "         ackmark calibrate --from results/runs/2026-05-04T10-00-00-gate",
      "         ackmark calibrate --check results/runs/2026-05-05T10-00-00-gate"
    })
public final class CalibrateCommand extends ResultCommand {
  private static final int DRAWS = 10_000;

  @Mixin private DirectoryOption directory;
  @Mixin private ProfileOptions changes;
  @Mixin private DoctorStrictness doctor;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROFILE",
      defaultValue = "gate",
      description = "The profile to calibrate for (default: ${DEFAULT-VALUE}).")
  private String profile;

  @Option(
      names = "--blocks",
      defaultValue = "24",
      description = "Number of measurement blocks (default: ${DEFAULT-VALUE}).")
  private int blocks;

  @Option(
      names = "--from",
      paramLabel = "RUN",
      description =
          "Calibrate from a stored run that measured its base build twice, instead of measuring"
              + " now.")
  private Path from;

  @Option(
      names = "--check",
      paramLabel = "RUN",
      description =
          "Test the saved calibration: apply it to subsets of this run, and count the correct"
              + " verdicts. The run must be long, must have measured its base build twice, and must"
              + " include builds slowed by --handicap.")
  private Path check;

  @Option(
      names = "--floor",
      paramLabel = "PERCENT",
      description = "Smallest tolerance margin to recommend (default: 3%%).")
  private String floor;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description =
          "Directory for calibration files (default: results/calibrations in the checkout).")
  private Path folder;

  @Option(
      names = "--dry-run",
      description =
          "Only show what would run, how long it takes and how much it writes. With --from, show"
              + " the calibration, but do not save it.")
  private boolean dryRun;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    if (check != null) {
      typed().ignoreAllBut("--check only reads a stored run", "--check", "--to", "--json");
      return check(StoredRun.read(check));
    }
    if (from != null) {
      typed()
          .ignoreAllBut(
              "--from measures nothing", "--from", "--to", "--floor", "--json", "--dry-run");
      return learn(from);
    }
    RunPlan plan = plan();
    if (dryRun) {
      print(json ? DryRun.json(plan) : DryRun.total(plan));
      return dryRunVerdict(plan.session(), new RunSession(plan));
    }
    return record(plan.session(), new RunSession(plan), this::ended);
  }

  private ExitCode ended(Recorded recorded) {
    RunStatus status = recorded.run().status();
    Path results = recorded.results().path();
    if (status != RunStatus.COMPLETE) {
      terminal.error("the calibration run did not complete; results so far: " + results);
      return ExitCode.of(status);
    }
    return learn(results);
  }

  private RunPlan plan() {
    if (blocks < 2) {
      throw new UsageException("--blocks=" + blocks + ": must be at least 2");
    }
    List<Change> all = new ArrayList<>(Change.parse(changes.overrides));
    all.add(Change.of("--blocks " + blocks, "blocks", Integer.toString(blocks)));
    RunPlan plan =
        RunPlan.of(
            SessionOptions.in(directory.path())
                .withStrict(doctor.strict)
                .withAllowBusy(doctor.allowBusy)
                .withCommand(terminal.words())
                .withPrivateOptions(StoredOptions.privateIn(typed().command())),
            profile,
            changes.variants,
            all,
            List.of(),
            new ArmChoice(Optional.empty(), List.of(), true),
            OptionalLong.empty());
    plan.idle(all).forEach(typed()::noEffect);
    return plan;
  }

  private ExitCode check(StoredRun run) {
    CalibrationFile files = new CalibrationFile(target());
    Calibration calibration =
        files
            .of(run)
            .orElseThrow(() ->
                new UsageException(
                    "no calibration of this machine and profile in "
                        + target()
                        + "; run ackmark calibrate first"));
    if (calibration.run().equals(run.run().id())) {
      throw new UsageException(
          "the calibration was made from this run, so this run can't validate it; specify another"
              + " run");
    }
    List<Checked> checked;
    try {
      Margins margins = calibration.margins();
      checked =
          new InstrumentCheck(run, calibration.blocks(), margins).check(DRAWS, run.run().seed());
    } catch (IllegalArgumentException e) {
      throw new UsageException(check + ": " + e.getMessage());
    }
    if (checked.isEmpty()) {
      throw new UsageException(
          check
              + " compares no builds, so it has no verdict to check; specify a run with --against"
              + " or --handicap");
    }
    print(json ? JsonText.pretty(checked) : text(checked));
    return ExitCode.OK;
  }

  private Path target() {
    return folder == null ? Checkout.calibrations() : folder;
  }

  private ExitCode learn(Path run) {
    StoredRun stored = StoredRun.read(run);
    double minPercent =
        floor == null ? Calibrator.FLOOR_PERCENT : ComparisonOptions.parseMargin(floor);
    Calibration calibration;
    try {
      calibration = new Calibrator(minPercent).calibrate(stored);
    } catch (IllegalArgumentException e) {
      throw new UsageException(run + ": " + e.getMessage());
    }
    if (json) {
      print(JsonText.pretty(calibration));
    } else {
      print(calibration);
    }
    Verdict verdict = calibration.judged();
    if (!verdict.passed()) {
      terminal.error("calibration not saved: " + verdict.sentence());
      return ExitCode.INCONCLUSIVE;
    }
    if (dryRun) {
      notes().println("The calibration would be saved in " + target());
      return ExitCode.OK;
    }
    Path file = new CalibrationFile(target()).write(calibration);
    notes().println("Calibration: " + file);
    return ExitCode.OK;
  }

  private void print(Calibration calibration) {
    Columns.of(calibration.entries())
        .text("variant", e -> e.point().variant())
        .text("metric", Calibration.Entry::metric)
        .number("noise", e -> Quantities.percent(e.noisePercent()))
        .number("bias", e -> Quantities.change(e.biasPercent()))
        .number("margin", e -> Quantities.percent(e.marginPercent()))
        .number("finds 20 %", e -> power(e.powerOf20Percent()))
        .number("finds 10 %", e -> power(e.powerOf10Percent()))
        .lines(terminal.style())
        .forEach(terminal.out()::println);
    int needed = calibration.blocks();
    String command =
        "ackmark run %s -p blocks=%s --against REF"
            .formatted(Wrapping.oneLine(calibration.profileName()), needed);
    print(
        "Comparisons on this machine should use %s measurement blocks: %s%n"
            .formatted(needed, command));
    if (calibration.entries().stream().anyMatch(e -> e.powerOf20Percent() < Calibrator.ENOUGH)) {
      String advice =
          "stop all other work on this machine (and on its host, if it is virtual), then calibrate"
              + " again.";
      terminal
          .out()
          .println("This machine is too noisy to detect a 20 % change reliably: " + advice);
    }
  }

  private static String power(double chance) {
    return Math.round(100 * chance) + " in 100";
  }

  private record Line(String arm, String effect, String blocks, Tally tally) {
    String share(ChangeKind verdict) {
      return Quantities.share(tally.share(verdict), tally.comparisons());
    }
  }

  /** Shows how often the comparisons were right. */
  private String text(List<Checked> checked) {
    List<Line> lines = new ArrayList<>();
    for (Checked arm : checked) {
      lines.add(new Line(arm.arm(), effect(arm), arm.blocks() + " in a row", arm.disjoint()));
      lines.add(new Line("", "", arm.blocks() + " drawn", arm.drawn()));
    }
    return Columns.of(lines)
        .text("arm", Line::arm)
        .text("over all blocks", Line::effect)
        .number("comparisons", line -> Quantities.number(line.tally.comparisons()))
        .text("of", Line::blocks)
        .number("REGRESSED", line -> line.share(ChangeKind.REGRESSED))
        .number("IMPROVED", line -> line.share(ChangeKind.IMPROVED))
        .number("SAME", line -> line.share(ChangeKind.SAME))
        .number("INCONCLUSIVE", line -> line.share(ChangeKind.INCONCLUSIVE))
        .number("no verdict", line -> Quantities.number(line.tally.noVerdict()))
        .render(terminal.style());
  }

  private static String effect(Checked arm) {
    String effect = Quantities.change(arm.effectPercent());
    return arm.lowPercent() == null || arm.highPercent() == null
        ? effect
        : "%s (%s to %s)"
            .formatted(
                effect, Quantities.change(arm.lowPercent()), Quantities.change(arm.highPercent()));
  }
}
