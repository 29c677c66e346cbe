package org.ackmark.bench.replicas.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.quorum.Quorum;

/**
 * A host of {@code --ssh}, written {@code [USER@]HOST[=ADDRESS][:DIR]}. Immutable.
 *
 * @param destination user and host, as ssh takes them
 * @param dataAddress name or address of the host for replication; empty to use that of ssh
 * @param directory directory on the disk to measure; {@code ~} if none was given
 */
public record Login(String destination, Optional<String> dataAddress, String directory) {
  private static final String HOST = "(\\[[^\\[\\]]*]|[^:=\\[\\]]*)";
  private static final Pattern FORM =
      Pattern.compile("([^:=\\[\\]]*@)?" + HOST + "(?:=" + HOST + ")?(?::(.*))?");

  /** Has no syntax of a shell, because a ProxyCommand passes both names to one. */
  private static final Pattern DESTINATION =
      Pattern.compile("(?U)(?:\\w[\\w.@+\\\\-]*@)?[\\w:][\\w.:%+-]*");

  private static final Pattern ADDRESS = Pattern.compile("(?U)[\\w:][\\w.:%-]*");

  private static final Pattern BARE_IPV6 =
      Pattern.compile("(?:[^:]*@)?(?:" + HOST + "=)?(?:[0-9a-fA-F]{0,4}:){2,}[0-9a-fA-F]*(?::.*)?");

  /**
   * Reads logins that are separated by commas. A comma in a directory is written {@code \,}.
   *
   * @throws IllegalArgumentException with a message that follows the name of the option
   */
  public static List<Login> parseAll(String text) {
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("has a control character, such as a line break");
    }
    List<Login> logins = new ArrayList<>();
    for (String each : text.split("(?<!\\\\),", -1)) {
      Login login = parse(each.replace("\\,", ",").stripLeading());
      if (logins.stream().anyMatch(login::hasSamePlace)) {
        throw new IllegalArgumentException("has '" + each + "' twice; name each host once");
      }
      logins.add(login);
    }
    if (logins.size() >= Quorum.MOST_REPLICAS) {
      throw new IllegalArgumentException(
          "has %s hosts; name at most %s".formatted(logins.size(), Quorum.MOST_REPLICAS - 1));
    }
    return List.copyOf(logins);
  }

  private boolean hasSamePlace(Login other) {
    return destination.equals(other.destination) && directory.equals(other.directory);
  }

  private static Login parse(String text) {
    Matcher form = FORM.matcher(text);
    if (BARE_IPV6.matcher(text).matches()) {
      throw mistake(text, "put an IPv6 address in brackets, as in [fd00::2]:/mnt/a");
    }
    if (!form.matches() || !DESTINATION.matcher(destination(form)).matches()) {
      throw mistake(text, "write each host as [USER@]HOST[=ADDRESS][:DIR], such as db2:/mnt/a");
    }
    String directory = form.group(4) == null || form.group(4).isEmpty() ? "~" : form.group(4);
    Optional<String> data = Optional.ofNullable(form.group(3)).map(Login::withoutBrackets);
    boolean port = directory.matches("[0-9]+(:.*)?");
    if (data.isPresent() && (port || !ADDRESS.matcher(data.get()).matches())) {
      throw mistake(
          text,
          "after '=' write a name or address without user or port, as in db2=10.1.0.2:/mnt/a");
    }
    if (port || text.startsWith("ssh://")) {
      throw mistake(text, "write HOST:DIR, and set the port of ssh in ~/.ssh/config");
    }
    return new Login(destination(form), data, directory);
  }

  private static String destination(Matcher form) {
    return (form.group(1) == null ? "" : form.group(1)) + withoutBrackets(form.group(2));
  }

  private static String withoutBrackets(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  private static IllegalArgumentException mistake(String text, String advice) {
    return new IllegalArgumentException("has '" + text + "'; " + advice);
  }
}
