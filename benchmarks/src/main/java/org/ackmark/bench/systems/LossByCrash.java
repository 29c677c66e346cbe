package org.ackmark.bench.systems;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Loss;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.show.report.view.Words;

/**
 * A storage system's documented data loss after a process crash, an OS crash and a power loss. Each
 * value is {@code none}, a duration such as {@code 600ms}, a size, {@code writeback} (whatever the
 * kernel has not yet written to disk), {@code all}, or free text. Immutable.
 */
record LossByCrash(String process, String os, String power) {
  static final String NONE = "none";
  private static final String LAST_COMMIT = "the last commit";

  /** Everything that the kernel has not written back yet. */
  static final String WRITEBACK = "writeback";

  private static final String ALL = "all";

  /** A number alone, or with what can only be meant as a unit; "2 groups" are words. */
  private static final Pattern NUMBER =
      Pattern.compile("(?i)[-+]?[0-9.,]+(?:[a-z\u00b5]*| (?:[kmgt]?i?b|[nu\u00b5m]?s|min|h))");

  private static final Pattern LETTERS = Pattern.compile("\\p{L}+");
  private static final Pattern UNIT =
      Pattern.compile(
          "[kmgt]?i?b|[kmg]|[nu\u03bcm]?s|[hd]|(?:(?:nano|micro|milli|[num])?sec(?:ond)?|min(?:ute)?|hour|hr|day|(?:kilo|mega|giga)?byte)s?");

  /** Reads an amount in any letter case, and returns it in the form that this class compares. */
  static String amount(String text) {
    String typed =
        Normalizer.normalize(text, Normalizer.Form.NFKC).strip().replaceFirst("\\.$", "");
    String word = typed.toLowerCase(Locale.ROOT);
    return switch (word) {
      case WRITEBACK, "write-back" -> WRITEBACK;
      case ALL, "everything" -> ALL;
      case LAST_COMMIT -> LAST_COMMIT;
      case "zero", "nothing at all", "none at all", "no loss" ->
          throw new IllegalArgumentException("can't be '" + word + "'; did you mean 'none'?");
      default -> {
        if (isQuantity(typed) || NUMBER.matcher(typed).matches() || hasOnlyUnits(word)) {
          yield Loss.parse(typed).isNothing() ? NONE : typed;
        }
        Quantity.requireOneReading(typed);
        requireNoTypo(word);
        yield text;
      }
    };
  }

  /** Returns whether all words are names of units, as in {@code 1m30s}, which means a limit. */
  private static boolean hasOnlyUnits(String text) {
    return LETTERS.matcher(text).results().allMatch(word -> UNIT.matcher(word.group()).matches());
  }

  /** A mistyped keyword would pass for free words, which set no limit. */
  private static void requireNoTypo(String word) {
    for (String keyword : List.of(NONE, "nothing", WRITEBACK)) {
      if (word.equals("no") || NearestName.distance(word, keyword) == 1) {
        throw new IllegalArgumentException(
            "can't be '" + word + "'; did you mean '" + keyword + "'?");
      }
    }
  }

  Guarantee guarantee() {
    if (!process.equals(NONE)) {
      return Guarantee.NOTHING;
    }
    if (!os.equals(NONE)) {
      return Guarantee.PROCESS_CRASH;
    }
    return power.equals(NONE) ? Guarantee.POWER_LOSS : Guarantee.OS_CRASH;
  }

  /** Returns the bound on the loss in a kind of crash. */
  LossBound bound(CrashKind crash) {
    String amount =
        switch (crash) {
          case PROCESS -> process;
          case KERNEL -> os;
          case POWER -> power;
        };
    return bound(amount);
  }

  /** Returns the bound that an amount states. Words that give no number state none. */
  static LossBound bound(String amount) {
    return switch (amount) {
      case NONE -> LossBound.NOTHING;
      case LAST_COMMIT -> LossBound.of(1L, null, null);
      default -> isQuantity(amount) ? Loss.parse(amount) : LossBound.ANYTHING;
    };
  }

  /** Describes which crash the writes survive, and what worse crashes may lose. */
  String worth() {
    String survived = Words.survived(guarantee());
    if (process.equals(os) && os.equals(power)) {
      return process.equals(NONE) ? survived : survived + ": any crash may lose " + words(process);
    }
    String ofMachine =
        os.equals(power)
            ? loss("an OS crash or a power loss", os)
            : Phrases.joined(", ", loss("an OS crash", os), loss("a power loss", power));
    return survived + ": " + Phrases.joined(", ", loss("a killed process", process), ofMachine);
  }

  private static String loss(String crash, String amount) {
    return amount.equals(NONE) ? null : crash + " may lose " + words(amount);
  }

  static String words(String amount) {
    return switch (amount) {
      case NONE -> LossBound.NOTHING.inWords();
      case WRITEBACK -> "data not yet written back by the kernel";
      case ALL -> "everything";
      default -> isQuantity(amount) ? bound(amount).inWords() : amount;
    };
  }

  private static boolean isQuantity(String amount) {
    try {
      return Loss.parse(amount).isLimited();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
