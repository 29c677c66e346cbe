package org.ackmark.results.store.json;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A rule that redacts sensitive text from result files.
 *
 * @param pattern the text to hide
 * @param replacement its replacement, which may refer to the groups of the pattern
 * @param length length of the hidden text; longer texts are hidden first
 */
record Rule(Pattern pattern, String replacement, int length) {
  /** These names identify nobody and also occur as ordinary words. */
  private static final Set<String> COMMON_NAMES =
      Set.of("root user nobody localhost runner ubuntu debian linux java vm".split(" "));

  private static final int SHORTEST_NAME = 2;

  /** A count or a switch, as in {@code tokens=100}, is no secret unless it is a password. */
  private static final Pattern NAMED_SECRET =
      Pattern.compile(
          """
          (?<![\\w.-]) (?! (?![\\w.-]*pass) [\\w.-]+ \\s*[=:]\\s* (?:\\d{1,7}|true|false) (?![^\\s,]))
          ([\\w.-]* (?:pass(?:word|wd|phrase)|secret|token|(?:api|access|private)[-_.]?key|credential)
          [\\w.-]* \\s*[=:]\\s*) (?:"[^"]*"|\\S+)
          """,
          Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

  /**
   * For the text that no list can vouch for: what a tested program says about itself, which it may
   * have read from its own files.
   */
  static final List<Rule> CREDENTIALS =
      List.of(
          new Rule(NAMED_SECRET, "$1<secret>", 0),
          of("://[^/\\s:@]+:[^/\\s@]+@", "://<secret>@"),
          of("\\b(?:(?:AKIA|ASIA)[0-9A-Z]{16}|gh[pousr]_[A-Za-z0-9]{20,})\\b", "<secret>"),
          of("\\beyJ[\\w-]{8,}\\.[\\w-]+\\.[\\w-]*", "<secret>"));

  /** Applied before the rules for paths. */
  static final List<Rule> FIRST =
      List.of(
          of(
              "(?i)\\b(serial(?:[ _-]?(?:number|no))?|s/n|wwid|wwn)(\\s*[=:]\\s*)\\S+",
              "$1$2<serial>"),
          of("(/dev/disk/by-[a-z]+/)\\S+", "$1<serial>"),
          of("(?i)\\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b", "<uuid>"),
          of("\\b\\d{1,3}(?:\\.\\d{1,3}){3}(?=:\\d)", "<host>"),
          of("(?i)\\b[0-9a-f]{1,4}(?::[0-9a-f]{1,4}){7}(?:%[\\w.-]+)?(?=:\\d)", "<host>"),
          of("(--dir[= ])\\S+", "$1<target>"), // in advice
          of("/[^\\s\"':=,;<>]*/bin/java\\b", "<jdk>/bin/java"),
          of("/usr/lib/jvm/[^/\\s\"':=,;<>]+", "<jdk>"));

  /** Applied after the rules for known paths, to hide the home directories of other users. */
  static final List<Rule> HOMES =
      List.of(
          of("(?:/home|/Users)/[^/\\s\"':=,;<>]+", "<home>"),
          of("(?<![\\w>])/root(?![\\w-])", "<home>"),
          of("[A-Z]:\\\\Users\\\\[^\\\\\\s\"':=,;<>]+", "<home>"));

  static Rule of(String regex, String replacement) {
    return new Rule(Pattern.compile(regex), replacement, 0);
  }

  static boolean isSecret(String field, String value) {
    return NAMED_SECRET.matcher(field + "=" + value).lookingAt();
  }

  static String apply(List<Rule> rules, String text) {
    String result = text;
    for (Rule rule : rules) {
      result = rule.pattern.matcher(result).replaceAll(rule.replacement);
    }
    return result;
  }

  /**
   * Returns the rules for a path. A single relative name could be any word, so only its resolved
   * forms are hidden.
   */
  static List<Rule> forPath(Path path, String label) {
    Set<Path> spellings = new LinkedHashSet<>();
    if (path.getNameCount() > 1 || path.isAbsolute()) {
      spellings.add(path);
    }
    spellings.add(path.toAbsolutePath());
    spellings.add(path.toAbsolutePath().normalize());
    spellings.add(resolved(path));
    return spellings.stream()
        .filter(spelling -> spelling.getNameCount() > 0)
        .map(spelling -> literal("", spelling.toString(), "(?![\\w-])", label))
        .toList();
  }

  boolean isOfAbsolutePath() {
    return pattern.pattern().startsWith("\\Q/");
  }

  static List<Rule> forName(String name, String label) {
    if (name == null || name.length() < SHORTEST_NAME || COMMON_NAMES.contains(name)) {
      return List.of();
    }
    return List.of(literal("(?<![\\w-])", name, "(?![\\w-])", label));
  }

  /**
   * Returns the rule for a private word. One of letters alone may be a part of an ordinary word.
   */
  static Rule forPrivateWord(String word) {
    return word.chars().allMatch(Character::isLetter)
        ? literal("(?<!\\p{L})", word, "(?!\\p{L})", "private")
        : literal("", word, "", "private");
  }

  private static Rule literal(String before, String text, String after, String label) {
    return new Rule(
        Pattern.compile(before + Pattern.quote(text) + after), "<" + label + ">", text.length());
  }

  private static Path resolved(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath().normalize();
    }
  }
}
