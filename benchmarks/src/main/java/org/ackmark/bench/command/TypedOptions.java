package org.ackmark.bench.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of a command as the user typed them. None may be dropped in silence: it takes effect,
 * or this class refuses it or says why it has none. Scripts rely on the command lines that a
 * release accepted, so those are never refused.
 *
 * <p>A parameter goes by its label, such as {@code PROFILE}.
 */
public record TypedOptions(CommandSpec command) {
  private Stream<ArgSpec> typed() {
    return command.commandLine().getParseResult().matchedArgs().stream().distinct();
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  /** Returns the first of these that was typed. */
  public Optional<String> first(String... names) {
    return Stream.of(names).filter(this::has).findFirst();
  }

  public boolean has(String name) {
    return text(name).isPresent();
  }

  /** Returns the values of an option, with commas between them; empty if it was not typed. */
  Optional<String> text(String name) {
    return typed()
        .filter(each -> name(each).equals(name))
        .findFirst()
        .map(each -> each.arity().max() == 0 ? "" : String.join(",", each.stringValues()));
  }

  /** Returns an option with its values, for a message. */
  public String quoted(String name) {
    return ((name.startsWith("-") ? name + " " : "") + text(name).orElse("")).strip();
  }

  /** Refuses the first of these options that was typed; {@code why} follows its name. */
  public void refuse(String why, String... names) {
    if (first(names).isPresent()) {
      throw new UsageException(first(names).get() + " " + why);
    }
  }

  /** Says of each of these options, if it was typed, why it has no effect. */
  public void ignore(String why, String... names) {
    Stream.of(names).filter(this::has).forEach(name -> noEffect(quoted(name), why));
  }

  /** Ignores every option but these, so also one that is added to the command later. */
  public void ignoreAllBut(String why, String... used) {
    typed()
        .map(TypedOptions::name)
        .filter(name -> !name.equals("--verbose") && !List.of(used).contains(name))
        .forEach(name -> ignore(why, name));
  }

  public void noEffect(String words, String why) {
    note(words + " has no effect: " + why);
  }

  /** Prints to standard error, so that JSON stays valid. */
  void note(String sentence) {
    ((AckmarkCommand) command.userObject()).terminal.note(sentence);
  }
}
