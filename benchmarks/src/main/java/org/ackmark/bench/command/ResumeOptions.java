package org.ackmark.bench.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.session.PrivateOptions;
import org.ackmark.results.model.Run;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Checks that the options given together with {@code --resume} match the options with which the
 * interrupted run was started. The user may specify an original option again, but may not change
 * its value.
 *
 * <p>A stored command line has placeholders for private values and paths. The resumed run takes
 * those that its owner has not kept from the new command line.
 */
record ResumeOptions(Run run, Path results, ParseResult stored, List<String> words) {
  /** Options that are checked elsewhere, or below. */
  private static final Set<String> ELSEWHERE = Set.of("--dir", "--log-path", "--out", "--resume");

  private static final Pattern HIDDEN = Pattern.compile("<[a-z]+>");
  private static final Pattern HIDDEN_COMMAND = Pattern.compile("<[^<>]+ #\\p{XDigit}{4}>");

  ResumeOptions(Run run, Path results, ParseResult stored) {
    this(run, results, stored, new ArrayList<>(stored.originalArgs()));
  }

  /**
   * Returns the command line of the stopped run, with hidden parts replaced by the values given
   * now.
   *
   * @throws UsageException if an option differs, or a hidden part is not given again
   */
  List<String> repeatedBy(ParseResult now) {
    now.matchedOptions().stream()
        .filter(option -> option.arity().max() > 0) // the others say how to show and to check
        .filter(option -> !ELSEWHERE.contains(option.longestName()))
        .forEach(this::requireSame);
    if (now.hasMatchedOption("--out")) {
      requireSameFolder(now.matchedOption("--out").getValue());
    }
    now.matchedPositionals().forEach(this::requireSame);
    stored.matchedOptions().stream()
        .filter(option -> !ELSEWHERE.contains(option.longestName()))
        .filter(option -> !option.longestName().equals(WorkloadOption.NAME)) // not read again
        .forEach(this::requireKnown);
    return words;
  }

  private void requireSame(OptionSpec given) {
    String name = given.longestName();
    if (name.equals("--seed")) {
      requireSame(name, List.of(Long.toString(run.seed())), given.originalStringValues());
      return;
    }
    OptionSpec before = stored.commandSpec().findOption(name);
    if (!Objects.equals(before.getValue(), given.getValue())) {
      boolean matched = stored.hasMatchedOption(name);
      List<String> was = matched ? before.originalStringValues() : defaults(given);
      requireSame(name, was, given.originalStringValues());
    }
  }

  private static List<String> defaults(ArgSpec option) {
    return option.defaultValue() == null ? List.of() : List.of(option.defaultValue());
  }

  /**
   * Compares only names: the file of a profile may have moved, and its content is compared later.
   */
  private void requireSame(ArgSpec given) {
    List<String> texts = given.originalStringValues();
    if (!stored.matchedPositionals().isEmpty() && !Files.isRegularFile(Path.of(texts.getFirst()))) {
      requireSame(
          ErrorPrinter.name(given),
          stored.matchedPositionals().getFirst().originalStringValues(),
          texts);
    }
  }

  private void requireSameFolder(Path out) {
    if (!out.toAbsolutePath().normalize().equals(results.toAbsolutePath().normalize())) {
      throw new UsageException(
          "run %s stores its results in %s, not in %s; omit --out"
              .formatted(run.id(), results, out));
    }
  }

  private void requireSame(String name, List<String> was, List<String> is) {
    if (was.size() != is.size()
        || !IntStream.range(0, was.size()).allMatch(i -> isSame(was.get(i), is.get(i)))) {
      String all = String.join(", ", was);
      String started = was.isEmpty() ? "without " + name : "with " + name + " " + all;
      throw new UsageException(
          "run %s was started %s, not with %s; omit that argument to resume, or start a new run"
              .formatted(run.id(), started, String.join(", ", is)));
    }
    for (int i = 0; i < was.size(); i++) {
      reveal(was.get(i), is.get(i));
    }
  }

  /** Each hidden part of {@code was} stands for any text. */
  private static boolean isSame(String was, String is) {
    if (HIDDEN_COMMAND.matcher(was).matches()) {
      return was.equals(PrivateOptions.ofCommand(is));
    }
    String form =
        HIDDEN
            .splitAsStream(was + " ") // keeps what is empty at the end
            .map(Pattern::quote)
            .collect(Collectors.joining(".+"));
    return (is + " ").matches(form);
  }

  private void reveal(String hidden, String value) {
    if (isHidden(hidden)) {
      words.replaceAll(word ->
          word.equals(hidden) || word.endsWith("=" + hidden)
              ? word.substring(0, word.length() - hidden.length()) + value
              : word);
    }
  }

  private void requireKnown(OptionSpec option) {
    for (String value : option.originalStringValues()) {
      boolean there = words.stream().anyMatch(w -> w.equals(value) || w.endsWith("=" + value));
      if (there && isHidden(value)) {
        throw new UsageException(
            "run %s was started with %s %s, but private parts of that value were not saved; specify the option again"
                .formatted(run.id(), option.longestName(), value));
      }
    }
  }

  /** A kept shell command may have angle brackets of its own. */
  private boolean isHidden(String value) {
    return (HIDDEN.matcher(value).find() || HIDDEN_COMMAND.matcher(value).matches())
        && run.command().stream().anyMatch(w -> w.equals(value) || w.endsWith("=" + value));
  }
}
