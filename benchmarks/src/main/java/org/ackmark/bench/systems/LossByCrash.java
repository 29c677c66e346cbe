package org.ackmark.bench.systems;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.results.Guarantee;
import org.ackmark.results.crash.LossBound;
import org.ackmark.results.report.Words;

/**
 * The documented loss of acknowledged writes in each kind of crash, as a file of systems words it:
 * {@code none}, a time such as {@code 600ms}, {@code writeback}, {@code all}, or a few words.
 * Immutable.
 */
record LossByCrash(String process, String os, String power) {
  static final String NONE = "none";
  private static final String LAST_COMMIT = "the last commit";

  /** Everything that the kernel has not written back yet. */
  static final String WRITEBACK = "writeback";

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
      default -> isTime(amount) ? LossBound.ofTime(Quantity.ns(amount)) : LossBound.ANYTHING;
    };
  }

  /** Describes which crash the writes survive, and what worse crashes may lose. */
  String worth() {
    String survived = Words.survived(guarantee());
    List<String> crashes = new ArrayList<>();
    if (process.equals(os) && os.equals(power)) {
      return process.equals(NONE) ? survived : survived + ": any crash may take " + words(process);
    }
    add(crashes, "a killed process", process);
    add(crashes, os.equals(power) ? "an OS crash or a power loss" : "an OS crash", os);
    if (!os.equals(power)) {
      add(crashes, "a power loss", power);
    }
    return survived + ": " + String.join(", ", crashes);
  }

  private static void add(List<String> crashes, String crash, String amount) {
    if (!amount.equals(NONE)) {
      crashes.add(crash + " may take " + words(amount));
    }
  }

  static String words(String amount) {
    return switch (amount) {
      case NONE -> LossBound.NOTHING.inWords();
      case WRITEBACK -> "what the kernel has not written back";
      case "all" -> "everything";
      default -> isTime(amount) ? bound(amount).inWords() : amount;
    };
  }

  private static boolean isTime(String amount) {
    try {
      return Quantity.ns(amount) >= 0;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
