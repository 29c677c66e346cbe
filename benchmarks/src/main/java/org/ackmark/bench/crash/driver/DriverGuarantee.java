package org.ackmark.bench.crash.driver;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Guarantee;

/**
 * The durability guarantee that a tested program claims for acknowledged operations, as given with
 * {@code --promise}. Stored as JSON in saved crash states. Immutable.
 *
 * @param guarantee the most severe kind of crash that all acknowledged operations must survive
 * @param windowNs the maximum time span of acknowledged operations that may be lost in a more
 *     severe crash; 0 for no limit
 * @param ordered whether gaps are forbidden: if an operation survives, every operation that was
 *     acknowledged before it began must survive too
 */
public record DriverGuarantee(Guarantee guarantee, long windowNs, boolean ordered) {
  public static final DriverGuarantee POWER = new DriverGuarantee(Guarantee.POWER_LOSS, 0, false);

  private static final String ORDER = "order";
  private static final long MAX_NS = 10_000_000_000L; // a run must last several times as long
  private static final Map<String, String> SYNONYMS = Map.of("none", "nothing", "os", "kernel");
  private static final Map<String, Guarantee> LEVELS =
      Map.of(
          "nothing",
          Guarantee.NOTHING,
          "process",
          Guarantee.PROCESS_CRASH,
          "kernel",
          Guarantee.OS_CRASH,
          "power",
          Guarantee.POWER_LOSS);

  /**
   * Parses a guarantee such as {@code power}, {@code process,1s} or {@code process,order}.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the option
   */
  public static DriverGuarantee parse(String text) {
    String[] words = text.strip().split("\\s*,\\s*", -1);
    String level = words[0].toLowerCase(Locale.ROOT);
    Guarantee guarantee = LEVELS.get(SYNONYMS.getOrDefault(level, level));
    if (guarantee == null) {
      throw new IllegalArgumentException(
          "can't begin with '%s'; %s"
              .formatted(
                  words[0],
                  NearestName.hint(words[0], LEVELS.keySet().stream().sorted().toList())));
    }
    long windowNs = 0;
    boolean ordered = false;
    for (int i = 1; i < words.length; i++) {
      if (words[i].equalsIgnoreCase(ORDER)) {
        ordered = true;
      } else {
        windowNs = windowNs(words[i]);
      }
    }
    if (windowNs > 0 && guarantee == Guarantee.POWER_LOSS) {
      throw new IllegalArgumentException(
          "is %s, but 'power' allows no data loss; omit the loss window".formatted(text));
    }
    return new DriverGuarantee(guarantee, windowNs, ordered);
  }

  /** Returns the text that {@link #parse} reads as this. */
  public String text() {
    String level =
        LEVELS.entrySet().stream()
            .filter(each -> each.getValue() == guarantee)
            .findFirst()
            .orElseThrow()
            .getKey();
    return level
        + (windowNs == 0 ? "" : "," + Quantity.ofNs(windowNs))
        + (ordered ? "," + ORDER : "");
  }

  /** Returns the guarantee of a program that loses at most this in a power failure. */
  public static DriverGuarantee of(LossBound loss) {
    long windowNs = Objects.requireNonNullElse(loss.nsOrNull(), 0L);
    return loss.isNothing()
        ? POWER
        : new DriverGuarantee(Guarantee.PROCESS_CRASH, windowNs > MAX_NS ? 0 : windowNs, false);
  }

  /** Returns the limit on losses in crashes that the guarantee does not cover. */
  LossBound window() {
    return windowNs == 0 ? LossBound.ANYTHING : LossBound.ofTime(windowNs);
  }

  private static long windowNs(String text) {
    long ns = Quantity.ns(text);
    if (ns < 1 || ns > MAX_NS) {
      throw new IllegalArgumentException(
          "has a loss window of '%s', but the window must be from 1ns to 10s".formatted(text));
    }
    return ns;
  }
}
