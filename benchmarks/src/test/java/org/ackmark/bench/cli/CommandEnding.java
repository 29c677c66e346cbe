package org.ackmark.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ackmark.bench.cli.PlanText.call;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.load.StoredLoad;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.show.crash.LossTable;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;

/**
 * Lets a command print its result as if it had just measured a stored run. No option does that, so
 * this class calls the commands' private methods. It may write to the run's directory.
 */
final class CommandEnding {
  private CommandEnding() {}

  /** Returns the standard output of the command with these arguments. */
  static String of(Path run, String... words) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Terminal terminal = new Terminal(new PrintStream(bytes, true, UTF_8), ignored, List.of(words));
    if (words[0].equals("crash")) {
      return ofCrash(run, terminal);
    }
    Object command =
        new CommandLines(Ackmark.class, terminal)
            .createFor(List.of(words))
            .parseArgs(words)
            .asCommandLineList()
            .getLast()
            .getCommand();
    RunDirectory files = RunDirectory.open(run);
    switch (words[0]) {
      // The run keeps its own losses: others depend on the bytecode, and on this machine's runs.
      case "run" ->
          call(command, "ended", call(command, "plan", null, true), recorded(files), false);
      case "load" -> {
        LoadPlan plan = (LoadPlan) call(command, "plan");
        call(command, "ended", StoredLoad.outcome(plan, files), files.path());
      }
      case "tune" -> call(command, "ended", Optional.empty(), run);
      default -> throw new IllegalArgumentException(words[0]);
    }
    return bytes.toString(UTF_8);
  }

  /** Returns what {@code ackmark crash} prints, which depends on nothing but its result. */
  private static String ofCrash(Path run, Terminal terminal) {
    CrashResult result = CrashResult.read(RunDirectory.open(run)).getFirst();
    return terminal.words().contains("--json")
        ? JsonText.pretty(result)
        : LossTable.document(result).render(terminal.style());
  }

  private static Recorded recorded(RunDirectory files) {
    return new Recorded(
        files.run(),
        files,
        files.exists(RunDirectory.OBSERVATIONS) ? files.completeObservations() : List.of());
  }
}
