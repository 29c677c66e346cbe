package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "doctor",
    description = "Check whether this machine and directory are suitable for benchmarking.",
    exitCodeList = {
      "0:suitable for benchmarking, perhaps with warnings",
      "3:inconclusive: syncs could not be followed to a disk",
      "4:not suitable, or syncs are dropped; with --strict, also any warning"
    },
    footer = {
      "",
      "Example: ackmark doctor --dir /mnt/disk/ackmark-data",
      "",
      "--verbose also lists the checks that passed."
    })
public final class DoctorCommand extends ResultCommand {
  @Mixin private DirectoryOption directory;
  @Mixin private DoctorStrictness terms;

  @Override
  protected ExitCode run() throws IOException {
    RunPlan usual =
        RunPlan.of(
            SessionOptions.in(directory.path()),
            RunCommand.DEFAULT_PROFILE,
            List.of(),
            List.of(),
            List.of(),
            ArmChoice.ONE,
            OptionalLong.empty());
    Diagnosis diagnosis =
        Doctor.examine(directory.path(), usual.neededBytes(), terms.strict, terms.allowBusy);
    if (verbose && !json) {
      print(diagnosis.passedText());
    }
    print(json ? JsonText.pretty(diagnosis.findings(), Redactor.standard()) : diagnosis.text());
    return ExitCode.of(diagnosis.verdict(), ExitCode.REFUSED);
  }
}
