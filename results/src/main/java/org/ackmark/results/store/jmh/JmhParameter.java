package org.ackmark.results.store.jmh;

import java.util.regex.Pattern;

/**
 * Decides which values of JMH's parameters results may hold. A parameter names a benchmark, so
 * numbers and plain words must stay readable. Only its name can tell a word from a password. Pure.
 */
public final class JmhParameter {
  /** Stands for a value that is not stored. */
  public static final String HIDDEN = "<secret>";

  /** A count or a switch, such as {@code tokens=100}, is no secret whatever its name suggests. */
  private static final Pattern COUNT =
      Pattern.compile("(?i)(?!.*(pass[wp]|pwd))[^=]+=(\\d{1,7}|true|false)");

  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?i)pass[wp]|pwd|(?<!by)pass$|auth$|authoriz|secret|token|credential"
              + "|(api|access|private|licen[cs]e)[-_.]?key");

  /** Has no URL, address, login or assignment. */
  private static final Pattern PLAIN = Pattern.compile("[^:=@]*|[\\d:]*");

  /** A long run of letters and digits that is no word. */
  private static final Pattern KEY =
      Pattern.compile("(?=\\p{Alnum}{0,99}\\d\\p{Alpha}+\\d)\\p{Alnum}{16}|[A-Z][A-Z\\d]{19}");

  private JmhParameter() {}

  /** Takes and returns {@code name=value}. A value that is not plain becomes {@link #HIDDEN}. */
  public static String storable(String parameter) {
    String[] parts = parameter.split("=", 2);
    boolean plain =
        !CREDENTIAL.matcher(parts[0]).find()
            && PLAIN.matcher(parts[1]).matches()
            && !KEY.matcher(parts[1]).find();
    return plain || COUNT.matcher(parameter).matches() ? parameter : parts[0] + "=" + HIDDEN;
  }
}
