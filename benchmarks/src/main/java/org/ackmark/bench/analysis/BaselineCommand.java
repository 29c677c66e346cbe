package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.CommandGroup;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.baseline.Baseline;
import org.ackmark.results.judge.baseline.BaselineGate;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.judge.baseline.Baselines;
import org.ackmark.results.judge.baseline.RunFolder;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.Wrapping;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark baseline} command, which manages the reference runs for performance regression
 * checks.
 */
@Command(
    name = "baseline",
    description = "Manage baselines: the runs that later runs are compared with.",
    subcommands = {BaselineCommand.Promote.class, BaselineCommand.Show.class},
    exitCodeList = {
      "0:help was shown; each subcommand has its own exit codes",
      "2:missing or unknown subcommand"
    },
    footer = {
      "",
      "Example: ackmark baseline promote results/runs/nightly --to baselines/",
      "         ackmark baseline list baselines/"
    })
final class BaselineCommand extends CommandGroup {

  @Command(
      name = "promote",
      description = "Add a run to the baseline of its machine and profile.",
      exitCodeList = {"0:added, or there already"},
      footer = {
        "",
        "Example: ackmark baseline promote results/runs/nightly --to baselines/",
        "         ackmark baseline promote out --to baselines/ --accept"
      })
  static final class Promote extends AckmarkCommand {
    @Parameters(
        paramLabel = "RUN",
        description = "The directory of a finished run, or results of JMH.")
    private Path run;

    @Option(
        names = "--to",
        paramLabel = "DIR",
        required = true,
        description = "The directory that holds all baselines.")
    private Path folder;

    @Option(
        names = "--name",
        defaultValue = BaselineGate.MAIN,
        description =
            "Name of the baseline, such as a release number; a machine can have several baselines"
                + " (default: ${DEFAULT-VALUE}).")
    private String name;

    @Option(
        names = "--accept",
        description =
            "Make this run the new reference of the benchmarks that fail in it. Without this"
                + " option, a run never lowers a reference.")
    private boolean accept;

    @Option(
        names = "--benchmark",
        paramLabel = "NAME",
        description = "Accept this benchmark or variant instead, or 'all'; repeatable.")
    private List<String> named = new ArrayList<>();

    @Mixin private GateMarginOption margin;

    @Override
    protected ExitCode run() {
      StoredRun stored = StoredRun.read(run);
      if (!accept && (!named.isEmpty() || margin.given())) {
        throw new UsageException("--benchmark and --margin choose what is accepted; add --accept");
      }
      Baselines store = accept ? accept(stored, Baselines.in(folder)) : promote(stored);
      store
          .of(stored, name)
          .ifPresent(baseline -> terminal.out().println(baseline.sentence(Instant.now())));
      return ExitCode.OK;
    }

    private Baselines promote(StoredRun stored) {
      BaselineStore store = new BaselineStore(folder);
      boolean hidesRuns = !store.exists() && RunFolder.holdsRuns(folder);
      String done = store.copyOf(stored, name).isPresent() ? "Already saved in " : "Saved in ";
      terminal.out().println(done + store.promote(stored, name));
      if (hidesRuns) {
        terminal.note(
            "gate and history now ignore the other runs in "
                + folder
                + " unless you promote them too");
      }
      new BaselineGate(store, name, "", System.getenv(Gate.ACCEPT_VARIABLE))
          .caveat(stored)
          .ifPresent(terminal::note);
      return store;
    }

    private Baselines accept(StoredRun stored, Baselines store) {
      List<Point> failed =
          new BaselineGate(store, name, "", null).toAccept(stored, margin.choice().margins(stored));
      // A removed benchmark is only among those that failed.
      List<Point> known =
          Stream.concat(stored.observations().stream().map(Observation::point), failed.stream())
              .distinct()
              .toList();
      List<Point> points =
          named.isEmpty()
              ? failed
              : named.stream()
                  .filter(_ -> !named.contains("all"))
                  .flatMap(it -> points(it, known))
                  .distinct()
                  .toList();
      Path copy = store.accept(stored, name, points);
      String count =
          points.isEmpty() ? "all benchmarks" : Quantities.count(points.size(), "benchmark");
      terminal.out().println("Accepted as the new reference of " + count + ": " + copy);
      points.forEach(it -> terminal.out().println("  " + Wrapping.oneLine(it.title())));
      failed.stream()
          .filter(it -> !points.isEmpty() && !points.contains(it))
          .forEach(it -> terminal.out().println("Not accepted: " + Wrapping.oneLine(it.title())));
      return store;
    }

    private static Stream<Point> points(String name, List<Point> all) {
      List<Point> found =
          all.stream()
              .filter(it ->
                  List.of(it.title(), it.benchmark(), it.variant(), it.variant().split(" ", 2)[0])
                          .contains(name)
                      || (it.jmhMode().isPresent() && it.withJmhPackage().title().equals(name)))
              .toList();
      if (found.isEmpty()) {
        String hint = NearestName.hint(name, all.stream().map(Point::title).toList());
        throw new UsageException("the run has no benchmark '" + name + "'; " + hint);
      }
      return found.stream();
    }
  }

  @Command(
      name = "list",
      description = "List the baselines, and whether each can be used.",
      exitCodeList = {"0:listed", "3:the directory contains no baseline"},
      footer = {"", "Example: ackmark baseline list baselines/"})
  static final class Show extends AckmarkCommand {
    @Parameters(paramLabel = "DIR", description = "The directory that holds all baselines.")
    private Path folder;

    @Override
    protected ExitCode run() {
      List<Baseline> all = new BaselineStore(folder).all();
      if (all.isEmpty()) {
        terminal.error(folder + ": contains no baseline");
        return ExitCode.INCONCLUSIVE;
      }
      for (Baseline baseline : all) {
        String machine = baseline.fingerprint();
        String profile = Wrapping.oneLine(baseline.runs().getLast().run().profileName());
        String sentence = Wrapping.oneLine(baseline.sentence(Instant.now()));
        print(
            "%s, method %s, profile %s (%s): %s%n"
                .formatted(
                    machine, baseline.methodVersion(), profile, baseline.profileHash(), sentence));
      }
      return ExitCode.OK;
    }
  }
}
