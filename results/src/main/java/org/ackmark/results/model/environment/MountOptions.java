package org.ackmark.results.model.environment;

import java.util.regex.Pattern;

/**
 * Lists the mount options that results may hold. Others may name a server, an account or a
 * directory. Pure.
 */
public final class MountOptions {
  private static final Pattern WHOLE =
      Pattern.compile(
          """
          [^=]* | [^=]+=(\\d+(\\.\\d)?[kKmMgG]?|on|off|none|auto|always|never)
          | (data|data_err|errors|compress|compress-force|discard|space_cache|dax|huge|jqfmt
            |fsync_mode|alloc_mode|mode|cache|vers|proto|mountproto|sec|local_lock|lookupcache
            |trans|redirect_dir|fatal_errors)=[\\w:.-]+
          """,
          Pattern.COMMENTS);

  private MountOptions() {}

  /** Returns the option, with a placeholder for a value that is not listed. */
  public static String storable(String option) {
    if (WHOLE.matcher(option).matches()) {
      return option;
    }
    // The slash keeps an option with a path out of the comparison of two machines.
    return option.split("=", 2)[0] + (option.contains("/") ? "=/" : "=") + "<private>";
  }
}
