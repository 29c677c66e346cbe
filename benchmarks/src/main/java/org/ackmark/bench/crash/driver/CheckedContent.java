package org.ackmark.bench.crash.driver;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.results.Quantities;

/**
 * The parsed output of {@code check}. Immutable.
 *
 * @param failure why the recovery failed; empty if it did not
 * @param late whether it failed only because it timed out
 */
record CheckedContent(
    Map<String, String> values, Optional<String> failure, boolean late, long recoveryNs) {
  CheckedContent {
    values = Map.copyOf(values);
  }

  static CheckedContent notWithin(long limitNs) {
    String why = "check took longer than " + Quantities.exactTime(limitNs);
    return new CheckedContent(Map.of(), Optional.of(why), true, limitNs);
  }

  private static CheckedContent failed(String why, long recoveryNs) {
    return new CheckedContent(Map.of(), Optional.of(why), false, recoveryNs);
  }

  /**
   * Parses the output of {@code check}. It must end with the number of keys. Otherwise an aborted
   * recovery would look like one that found few keys.
   *
   * @param lastError the last line on standard error; empty if there is none
   */
  static CheckedContent parse(List<String> lines, String lastError, long recoveryNs) {
    Map<String, String> values = new HashMap<>();
    for (String line : lines) {
      String[] words = Words.of(line);
      if (words[0].equals("have") && words.length == 3) {
        values.put(words[1], words[2]);
      } else if (words[0].equals("end") && words.length == 2) {
        return words[1].equals(Integer.toString(values.size()))
            ? new CheckedContent(values, Optional.empty(), false, recoveryNs)
            : failed(
                "check printed 'end %s' after %s keys".formatted(words[1], values.size()),
                recoveryNs);
      } else {
        return failed(
            "check printed '%s', which is neither 'have KEY VALUE' nor 'end COUNT'"
                .formatted(Words.shortened(line)),
            recoveryNs);
      }
    }
    String why = lastError.isEmpty() ? "" : ": " + lastError;
    return failed("check did not print 'end COUNT'" + why, recoveryNs);
  }

  /** Returns the failure as a finding. There must be one. */
  RecoveryFinding refusal() {
    ContentFault fault = late ? ContentFault.LATE : ContentFault.REFUSED;
    return new RecoveryFinding(0, fault, "recovery failed: " + failure.orElseThrow(), recoveryNs);
  }
}
