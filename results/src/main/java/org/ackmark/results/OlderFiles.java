package org.ackmark.results;

import java.util.Optional;

/**
 * Recovers the facts that files before schema 1.6 hold only as English. No other code may decide by
 * reading one of Ackmark's sentences. The phrases are those of released builds, so they stay as
 * they are when a message is reworded.
 */
public final class OlderFiles {
  private OlderFiles() {}

  static Observation.DisturbedBy disturbedBy(String reason) {
    return reason.contains("the JIT compiler")
        ? Observation.DisturbedBy.COMPILER
        : Observation.DisturbedBy.CONDITIONS;
  }

  static Finding.Fact fact(String id, String title, String evidence) {
    if (id.equals("D14") && title.endsWith("syncs reach the device")) {
      return Finding.Fact.SYNCS_REACH_DEVICE;
    }
    return id.equals("D15") && evidence.contains("rotational=1")
        ? Finding.Fact.DISK_CLAIMS_TO_ROTATE
        : Finding.Fact.NONE;
  }

  /**
   * Splits the reason why a crash test has no verdict into what is missing and, if named, a remedy.
   */
  public static String[] reasonAndRemedy(String text) {
    return text.split("(?s); (?!.*; )", 2);
  }

  /** Rewords the gate's pass of a guarantee if it had no power cut; empty for any other verdict. */
  public static Optional<String> partialPass(String sentence) {
    String tried = sentence.replaceFirst("; no power loss was tested$", "");
    String counts = tried.startsWith("the kernel counted") ? "syncs counted, " : "";
    return Optional.of(counts + "power loss not tested: " + tried)
        .filter(_ -> !tried.equals(sentence));
  }
}
