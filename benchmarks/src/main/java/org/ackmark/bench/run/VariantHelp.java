package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Wrapping;
import org.ackmark.wal.Variant;
import org.ackmark.wal.spi.LogProvider;

/** Generates the help text that describes each log variant in one line of at most 80 columns. */
final class VariantHelp {
  private static final int COLUMNS = 80;

  private VariantHelp() {}

  /**
   * Returns the lines of the help.
   *
   * @param own whether to load and list the logs in the directories of plugins too
   */
  static List<String> lines(boolean own) {
    List<String> lines =
        new ArrayList<>(List.of("", "Variants, and what an acknowledged write survives:"));
    for (Variant variant : Variant.values()) {
      String what = variant.description() + ": " + survived(variant.guarantee());
      lines.add(String.format(Locale.ROOT, "  %-16s%s", variant.label(), what));
    }
    PortableVariants.sentence().ifPresent(only -> add(only, lines));
    if (own) {
      addOwn(lines);
    }
    return lines;
  }

  private static void add(String sentence, List<String> lines) {
    Wrapping.lines(sentence, COLUMNS - 2, 0).forEach(line -> lines.add("  " + line));
  }

  private static void addOwn(List<String> lines) {
    try {
      new ThirdPartyLogOptions().load();
      for (LogProvider log : Logs.added()) {
        String what = "your own log: " + survived(log.guarantee());
        lines.add(String.format(Locale.ROOT, "  %-15s %s", log.name(), what));
      }
    } catch (UsageException e) {
      add(e.getMessage(), lines);
    }
  }

  private static String survived(org.ackmark.wal.Guarantee guarantee) {
    return Words.survived(LogSpec.inResults(guarantee));
  }
}
