package org.ackmark.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.load.LoadCommand;
import org.ackmark.bench.run.RunCommand;
import org.ackmark.bench.tune.TuneCommand;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Plans a command with each of its options, and with each pair of them. Nothing is measured, and no
 * host is contacted. The options come from the command's definition, and their values from {@code
 * option-samples.txt}.
 */
final class OptionPairs {
  private final String command;
  private final Path files;
  private final CommandSpec spec;
  private final Map<String, Sample> samples = new TreeMap<>();
  private final Map<Set<String>, Outcome> outcomes = new HashMap<>();

  /** What is wrong, one sentence each. */
  final Set<String> faults = new TreeSet<>();

  /** For each option, those beside which it is refused, and "alone" if it is without any. */
  final Map<String, List<String>> refused = new TreeMap<>();

  /** A line of the file, which explains the components. */
  private record Sample(String value, List<String> needs, String remark) {}

  /** The plan is null if the command line is refused. */
  private record Outcome(String plan, String notes) {}

  OptionPairs(String command, CommandSpec spec, List<String> lines, Path files) {
    this.command = command;
    this.spec = spec;
    this.files = files;
    Map<String, Sample> known = new HashMap<>();
    for (String line : lines) {
      String[] cells = (line + "|||").split(" *\\| *", -1);
      known.put(cells[0], new Sample(cells[1], words(cells[2]), cells[3]));
    }
    for (ArgSpec argument : spec.args()) {
      String name =
          argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
      Sample flag = argument.arity().max() == 0 ? new Sample("", List.of(), "") : null;
      Sample sample = known.getOrDefault(spec.name() + " " + name, known.getOrDefault(name, flag));
      if (sample == null) {
        faults.add(command + " " + name + " needs a value in option-samples.txt");
      } else if (!sample.remark.equals("apart")) {
        samples.put(name, sample);
      }
    }
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }

  OptionPairs tried() {
    List<String> usable = new ArrayList<>();
    samples.forEach((name, sample) -> {
      if (isAccepted(name, withNeeds(name, name))) {
        usable.add(name);
      }
      if (!isAccepted(name, Set.of(name))) {
        refused.computeIfAbsent(name, _ -> new ArrayList<>()).add("alone");
      }
    });
    for (String one : usable) {
      for (String other : usable) {
        if (!isAccepted(one, withNeeds(one, other)) && one.compareTo(other) < 0) {
          refused.computeIfAbsent(one, _ -> new ArrayList<>()).add(other);
        }
      }
    }
    return this;
  }

  private Set<String> withNeeds(String one, String other) {
    Set<String> names = new HashSet<>(List.of(one, other));
    names.addAll(samples.get(one).needs);
    names.addAll(samples.get(other).needs);
    if (names.contains("PROFILE")) {
      names.retainAll(samples.keySet()); // it replaces a profile that is needed
    }
    return names;
  }

  /** Also notes a fault unless the option either changes the plan or is said not to. */
  private boolean isAccepted(String name, Set<String> names) {
    Outcome with = outcomes.computeIfAbsent(names, this::planned);
    if (with.plan == null) {
      return false;
    }
    Set<String> others = new HashSet<>(names);
    others.remove(name);
    Sample sample = samples.get(name);
    boolean acts = !with.plan.equals(outcomes.computeIfAbsent(others, this::planned).plan);
    boolean later =
        sample.remark.equals("later")
            && (sample.needs.isEmpty() || !Collections.disjoint(names, sample.needs));
    boolean implied =
        sample.remark.equals("usual") || !Collections.disjoint(names, words(sample.remark));
    boolean named =
        with.notes.contains("Note: " + String.join(" ", typed(name)) + " has no effect: ");

    if (named ? acts && !sample.remark.equals("held") : !acts && !later && !implied) {
      faults.add(
          "%s %s: %s %s"
              .formatted(
                  command,
                  new TreeSet<>(names),
                  name,
                  named ? "is wrongly said to have no effect" : "is dropped in silence"));
    }
    return true;
  }

  private List<String> typed(String name) {
    if (!samples.containsKey(name)) {
      return List.of(name.replace("FILES", files.toString()));
    }
    return Stream.of(
            name.startsWith("-") ? name : "",
            samples.get(name).value.replace("FILES", files.toString()))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private Outcome planned(Set<String> names) {
    List<String> words = new ArrayList<>();
    names.stream()
        .sorted(Comparator.reverseOrder())
        .map(this::typed)
        .forEach(words::addAll); // SYSTEM, SETTING
    for (String usual :
        command.equals("tune")
            ? List.of("--seed=1", "--slo=p99<9ms", "--time=1h")
            : List.of("--seed=1")) {
      String name = usual.substring(0, usual.indexOf('='));
      if (samples.containsKey(name) && !names.contains(name)) {
        words.add(usual);
      }
    }
    ByteArrayOutputStream notes = new ByteArrayOutputStream();
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Terminal terminal = new Terminal(ignored, new PrintStream(notes, true, UTF_8), words);
    CommandLine line = new CommandLines(spec.userObject().getClass(), terminal).create();
    line.parseArgs(words.toArray(String[]::new));
    try {
      return new Outcome(PlanText.of(plan(line.getCommand())), notes.toString(UTF_8));
    } catch (UsageException e) {
      String sentence = e.getMessage();
      if (sentence.matches("(?s).*(\n|Exception|\\bnull\\b|\\.yaml:[0-9]).*")
          || (sentence.startsWith("-p ") && !names.contains("-p"))) {
        faults.add(
            "%s %s is refused with words that the user did not type: %s"
                .formatted(command, new TreeSet<>(names), sentence));
      }

    } catch (RuntimeException e) {
      faults.add("%s %s throws %s".formatted(command, new TreeSet<>(names), e));
    }
    return new Outcome(null, "");
  }

  private static Object plan(Object command) {
    return switch (command) {
      case RunCommand _ -> PlanText.call(command, "plan", null, true);
      case LoadCommand _, TuneCommand _ -> PlanText.call(PlanText.call(command, "asked"), "plan");
      default -> PlanText.call(command, "plan");
    };
  }
}
