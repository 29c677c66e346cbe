package org.ackmark.results.model;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The command line of a run, by option. Immutable. */
public record TypedCommand(List<String> words) {
  /** Splits each {@code --name=value} and {@code -pKEY=VALUE} into two words. */
  public TypedCommand {
    words = words.stream().flatMap(TypedCommand::split).toList();
  }

  private static Stream<String> split(String word) {
    if (word.startsWith("--") || word.startsWith("-p=")) {
      return Stream.of(word.split("=", 2));
    }
    return word.matches("-p.+") ? Stream.of("-p", word.substring(2)) : Stream.of(word);
  }

  /** Returns the value of each occurrence of an option. */
  public List<String> values(String option) {
    return IntStream.range(1, words.size())
        .filter(i -> words.get(i - 1).equals(option))
        .mapToObj(words::get)
        .toList();
  }

  /** Returns whether it has this option, or sets this key of the profile with {@code -p}. */
  public boolean sets(String name) {
    return words.contains(name)
        || values("-p").stream().anyMatch(it -> it.split("=", 2)[0].strip().equals(name));
  }

  /** Returns the words without an option that takes a value. */
  public TypedCommand without(String option) {
    return new TypedCommand(
        IntStream.range(0, words.size())
            .filter(
                i -> !words.get(i).equals(option) && (i == 0 || !words.get(i - 1).equals(option)))
            .mapToObj(words::get)
            .toList());
  }

  /** Returns a copy with another command's values of these options, as far as it has them. */
  public TypedCommand withValuesOf(TypedCommand other, String... options) {
    List<String> all = words;
    for (String option : options) {
      if (other.sets(option)) {
        all =
            Stream.concat(
                    new TypedCommand(all).without(option).words.stream(),
                    other.values(option).stream().flatMap(value -> Stream.of(option, value)))
                .toList();
      }
    }
    return new TypedCommand(all);
  }
}
