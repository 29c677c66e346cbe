package org.ackmark.bench.process;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.environment.Fingerprint;

/**
 * Names a user's shell command in results, which must not hold its arguments. The name is that of
 * the program and a short hash, as in {@code psql #3fa2}. It is the same for every user, host and
 * directory. Pure.
 */
public final class CommandName {
  private static final int MAX_LENGTH = 48; // fits a PostgreSQL setting and its value

  /** A program, or an interpreter and its script. */
  private static final String PROGRAM =
      "(?:(?:sh|bash|python3?|node|ruby|perl|java) (?!-))?\\w[\\w.+-]{0,31}";

  /** The arguments that are safe to store: the durability settings of the bundled drivers. */
  private static final String SETTING =
      "wal|delete|truncate|persist|full|normal|extra|on|off|always|everysec|no|file|directory|sync"
          + "|acl|etcd|redis-server|libleveldb\\.so\\.1d?|[a-z_]+=(?:on|off|local)";

  private static final Pattern LISTED = Pattern.compile(PROGRAM + "(?: (?:" + SETTING + "))*");
  private static final Pattern FIRST_PROGRAM = Pattern.compile(PROGRAM + "(?![^\\s;])");

  /** The assignments before a program, as far as it is certain where they end. */
  private static final Pattern ASSIGNMENTS =
      Pattern.compile(
          "^(?:(?:env |export"
              + " )?\\w+=(?:[^\\s'\"\\\\`({;]++|'[^']*+'|\"[^\"\\\\`({]*+\")*+[\\s;]++)*+");

  private static final Pattern QUOTED_DIRECTORY =
      Pattern.compile("(['\"])[/.$][^'\"]*/([^'\"/]+)\\1");
  private static final Pattern DIRECTORY =
      Pattern.compile("(?<![^\\s=:])(?=[/.~$])[^\\s=:]*/(?=[^\\s/])");

  private CommandName() {}

  /** Returns the name. A command with no other arguments than listed settings is its own name. */
  public static String of(String command) {
    String line = withoutDirectories(command);
    return isListed(command) ? line : program(command) + " #" + Fingerprint.shortHash(line);
  }

  /** Returns whether its name is the whole command, apart from directories. */
  public static boolean isListed(String command) {
    String line = withoutDirectories(command);
    return line.length() <= MAX_LENGTH
        && LISTED.matcher(line).matches()
        && !command.matches("(?s)\\s*[^\\s/]*[=;:&|].*");
  }

  /** Returns the name of the program; {@code command} if only a shell could find it. */
  public static String program(String command) {
    String rest = ASSIGNMENTS.matcher(command.strip()).replaceFirst("");
    Matcher program = FIRST_PROGRAM.matcher(withoutDirectories(rest));
    return !rest.matches("(?s)\\S*[=:].*") && program.lookingAt() ? program.group() : "command";
  }

  /** Returns the command in one line, without directories: a job's checkout may lie anywhere. */
  private static String withoutDirectories(String command) {
    String line = command.strip().replaceAll("\\s*\\R\\s*", " ");
    line = DIRECTORY.matcher(QUOTED_DIRECTORY.matcher(line).replaceAll("$2")).replaceAll("");
    return line.replaceFirst("^\\S*/(?=\\S)", "");
  }
}
