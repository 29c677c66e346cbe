package org.ackmark.bench.quorum;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.amnesia.AmnesiaCell;
import org.ackmark.quorum.amnesia.AmnesiaTable;
import org.ackmark.quorum.amnesia.AmnesiaText;
import org.ackmark.quorum.amnesia.BlackoutCell;
import org.ackmark.quorum.amnesia.BlackoutTable;
import org.ackmark.quorum.amnesia.BlackoutText;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.wal.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "amnesia",
    description = {
      "Predict which quorums lose an acknowledged write when replicas crash and lose their unsynced"
          + " data.",
      "Each prediction is tested on simulated disks, for every combination of replicas."
    },
    exitCodeList = {
      "0:every outcome was as predicted",
      "6:an outcome differed from the prediction"
    },
    footer = {
      "",
      "Example: ackmark quorum amnesia",
      "         ackmark quorum amnesia --replicas 7 --level written --json"
    })
final class AmnesiaCommand extends ResultCommand {

  @Option(
      names = "--replicas",
      defaultValue = "5",
      description = "Largest number of replicas to test, up to 7 (default: ${DEFAULT-VALUE}).")
  private int maxReplicas;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description =
          "Test only writes acknowledged at this level: received, written or synced (default:"
              + " written and synced).")
  private Level level;

  @Override
  protected ExitCode run() {
    OptionValues.within("--replicas", maxReplicas, 1, Quorum.MOST_REPLICAS);
    List<Level> levels = level == null ? List.of(Level.WRITTEN, Level.SYNCED) : List.of(level);
    Map<Level, List<AmnesiaCell>> amnesia = new LinkedHashMap<>();
    levels.forEach(each -> amnesia.put(each, AmnesiaTable.of(maxReplicas, each)));
    List<BlackoutCell> blackout = BlackoutTable.of(maxReplicas);
    List<AmnesiaCell> restarts = amnesia.values().stream().flatMap(List::stream).toList();
    if (json) {
      Map<String, Object> tree = new LinkedHashMap<>();
      tree.put("restarts", restarts.stream().map(AmnesiaCommand::tree).toList());
      tree.put("blackouts", blackout.stream().map(AmnesiaCommand::tree).toList());
      print(JsonText.pretty(tree));
    } else {
      amnesia.forEach((each, cells) -> print(AmnesiaText.render(each, cells)));
      print(BlackoutText.render(blackout));
    }

    return ExitCode.of(judged(restarts, blackout), ExitCode.DATA_LOST);
  }

  private enum Needed implements Evidence {
    CASES
  }

  private static Verdict judged(List<AmnesiaCell> restarts, List<BlackoutCell> blackouts) {
    if (!restarts.stream().allMatch(AmnesiaCell::asPredicted)
        || !blackouts.stream().allMatch(BlackoutCell::asPredicted)) {
      return new Verdict.Failed("an outcome differed from the prediction");
    }
    boolean tried =
        restarts.stream().allMatch(cell -> cell.tried() > 0)
            && blackouts.stream().allMatch(cell -> cell.tried() > 0);
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case CASES ->
                  Gap.unless(tried, "a prediction was not tested", "report this as a bug");
            },
        "every combination of replicas behaved as predicted");
  }

  private static Map<String, Object> tree(AmnesiaCell cell) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("replicas", cell.quorum().n());
    tree.put("readQuorum", cell.quorum().r());
    tree.put("writeQuorum", cell.quorum().w());
    tree.put("level", cell.quorum().level().name());
    tree.put("forgetful", cell.forgetful());
    tree.put("predictedSafe", cell.predictedSafe());
    tree.put("foundSafe", cell.foundSafe());
    tree.put("tried", cell.tried());
    tree.put("missed", cell.missed());
    cell.loss()
        .ifPresent(loss -> {
          tree.put("restarted", replicas(loss.restarted()));
          tree.put("answering", replicas(loss.answering()));
        });
    return tree;
  }

  /** Returns the replicas in a bit mask, counted from 0. */
  private static List<Integer> replicas(int mask) {
    return BitSet.valueOf(new long[] {mask}).stream().boxed().toList();
  }

  private static Map<String, Object> tree(BlackoutCell cell) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("replicas", cell.n());
    tree.put("readQuorum", cell.r());
    tree.put("writeQuorum", cell.w());
    tree.put("synced", cell.synced());
    tree.put("predictedRecoverable", cell.predictedRecoverable());
    tree.put("foundRecoverable", cell.foundRecoverable());
    tree.put("predictedSafe", cell.predictedSafe());
    tree.put("foundSafe", cell.foundSafe());
    tree.put("tried", cell.tried());
    tree.put("missed", cell.missed());
    return tree;
  }
}
