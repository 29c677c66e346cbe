package org.ackmark.bench.session;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.process.CommandName;
import org.ackmark.bench.process.PrivateState;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.Shell;

/**
 * The options of a command line whose values results must not hold. A stored command line has
 * placeholders, and only the run's owner keeps the values, until the run is complete. Immutable.
 *
 * @param values the values of each such option
 * @param commands those of the options whose value is a shell command
 */
public record PrivateOptions(Map<String, List<String>> values, Set<String> commands) {
  public static final PrivateOptions NONE = new PrivateOptions(Map.of(), Set.of());

  /** These are not kept either, because a resumed run is given them again. */
  public static final Map<String, String> PLACES = Map.of("--dir", "<target>", "--ssh", "<hosts>");

  /** Returns the command line that a run stores. */
  public List<String> hiddenIn(List<String> words) {
    List<String> stored = new ArrayList<>();
    for (String word : words) {
      String before = stored.isEmpty() ? "" : stored.getLast();
      String[] parts = word.split("=", 2);
      if (hides(before)) {
        stored.add(placeholder(before, word));
      } else if (hides(parts[0]) && parts.length == 2) {
        stored.add(parts[0] + "=" + placeholder(parts[0], parts[1]));
      } else {
        stored.add(word);
      }
    }
    return stored;
  }

  private boolean hides(String option) {
    return PLACES.containsKey(option) || values.containsKey(option);
  }

  private String placeholder(String option, String value) {
    return commands.contains(option) ? ofCommand(value) : PLACES.getOrDefault(option, "<private>");
  }

  /** Returns what a stored command line has in place of a shell command. */
  public static String ofCommand(String command) {
    return CommandName.isListed(command) ? command : "<" + CommandName.of(command) + ">";
  }

  /**
   * Returns a redactor that also keeps the values out of messages. In the command that repeats a
   * failure, a shell variable takes the place of each.
   */
  public Redactor hiddenBy(Redactor redactor, List<String> words) {
    List<String> all = values.values().stream().flatMap(List::stream).toList();
    Redactor hiding = redactor.hidingWordsOf(all, hiddenIn(words));
    for (String option : values.keySet()) {
      String variable = "ACKMARK_" + option.replace("-", "").toUpperCase(Locale.ROOT);
      for (String value : values.get(option)) {
        for (String word :
            Stream.of(Shell.quoted(value), value)
                .filter(_ -> !placeholder(option, value).equals(value))
                .toList()) {
          hiding = hiding.replacing(option + " " + word, option + " \"$" + variable + "\"");
        }
      }
    }
    return hiding;
  }

  /** Keeps the typed command line of a run for its owner, if the stored one lacks a value. */
  void keep(Run run, List<String> words) {
    if (!hiddenIn(words).equals(NONE.hiddenIn(words))) {
      PrivateState.ofUser().keep(key(run), NONE.hiddenIn(words));
    }
  }

  void forget(Run run) throws IOException {
    if (!values.isEmpty()) {
      PrivateState.ofUser().forget(key(run));
    }
  }

  /** Returns the command line of a run, with the private values if this user has kept them. */
  public static List<String> commandOf(Run run) {
    return PrivateState.ofUser().read(key(run), String[].class).map(List::of).orElse(run.command());
  }

  private static String key(Run run) {
    return run.startedAt() + " " + run.seed();
  }
}
