package org.ackmark.bench.quorum;

import org.ackmark.bench.run.RunCommand;
import picocli.CommandLine.Command;

@Command(
    name = RunCommand.NAME,
    description =
        "Compare performance and data loss across replica counts (N), write quorums (W) and"
            + " acknowledgement levels. Same as ackmark run, but the default profile is quorum.",
    exitCodeList = {
      "0:measured",
      "3:nothing was measured, because every benchmark was skipped",
      "4:the environment checks (ackmark doctor) blocked the run",
      "5:a benchmark or the command failed",
      "6:a log variant lost more data than its guarantee allows",
      "130:interrupted; completed measurements are saved"
    },
    footer = {
      "",
      "Example: ackmark quorum run",
      "         ackmark quorum run --ssh db2:/mnt/a,db3:/mnt/a",
      "         ackmark quorum run --quorum 3/2/2 --level synced --variant group",
      "         ackmark quorum run quorum-full --level synced --dry-run",
      "         ackmark quorum run --zones three-zones --failures zone",
      "         ackmark quorum run quorum-ratis"
    })
final class QuorumRunCommand extends RunCommand {
  QuorumRunCommand() {
    super("quorum");
  }
}
