package org.ackmark.bench.systems;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.results.Guarantee;
import org.ackmark.results.crash.LossBound;
import org.ackmark.results.report.Words;

/**
 * The largest loss of acknowledged writes in a crash: {@code none}, a time such as {@code 600ms},
 * {@code writeback}, {@code all}, or a few words. Immutable.
 */
record Loss(String process, String os, String power) {
  static final String NONE = "none";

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

  /** Returns the largest loss in a kind of crash, if it is nothing or a time; else unlimited. */
  LossBound bound(CrashKind crash) {
    String amount =
        switch (crash) {
          case PROCESS -> process;
          case KERNEL -> os;
          case POWER -> power;
        };
    if (amount.equals(NONE)) {
      return LossBound.NOTHING;
    }
    return isTime(amount) ? LossBound.ofTime(Quantity.ns(amount)) : LossBound.ANYTHING;
  }

  /** Returns in words what is survived, and what other crashes may destroy. */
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
      case NONE -> "nothing";
      case WRITEBACK -> "what the kernel has not written back";
      case "all" -> "everything";
      default -> isTime(amount) ? amount.replaceFirst("(?<=\\d)(?=[a-z])", " ") : amount;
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
