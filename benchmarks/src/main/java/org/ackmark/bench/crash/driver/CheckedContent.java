package org.ackmark.bench.crash.driver;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.input.UsageException;

/**
 * The keys and values that a crash test driver reports after recovery, parsed from the output of
 * its {@code check} action. Immutable.
 *
 * @param failure the reason why recovery failed; empty if recovery succeeded
 * @param late whether a timeout was the only reason for the failure
 * @param stray the first line outside the protocol before {@code end}; empty if there is none
 */
record CheckedContent(
    Map<String, String> values,
    Optional<String> failure,
    boolean late,
    long recoveryNs,
    Optional<String> stray) {
  CheckedContent {
    values = Map.copyOf(values);
  }

  /**
   * Returns what a call of {@code check} found.
   *
   * @param exitCodeCounts whether a code other than 0 is a failure, even after a complete list
   */
  static CheckedContent of(DriverCallResult check, boolean exitCodeCounts) {
    if (check.late()) {
      return new CheckedContent(
          Map.of(), Optional.of("check " + check.ending()), true, check.tookNs(), Optional.empty());
    }
    CheckedContent listed = parse(check);
    return exitCodeCounts && !check.succeeded() && listed.failure.isEmpty()
        ? failed("check " + check.ending(), check.tookNs())
        : listed;
  }

  private static CheckedContent failed(String why, long recoveryNs) {
    return new CheckedContent(Map.of(), Optional.of(why), false, recoveryNs, Optional.empty());
  }

  /**
   * Parses the output of {@code check}. It must end with the number of keys. Otherwise an aborted
   * recovery would look like one that found few keys.
   */
  private static CheckedContent parse(DriverCallResult check) {
    long recoveryNs = check.tookNs();
    Map<String, String> values = new HashMap<>();
    Optional<String> stray = Optional.empty();
    for (String line : check.lines()) {
      String[] words = Words.of(line);
      if (words[0].equals("have") && words.length == 3) {
        values.put(words[1], words[2]);
      } else if (words[0].equals("end") && words.length == 2) {
        Optional<String> miscounted =
            Optional.of("check printed 'end %s' after %s keys".formatted(words[1], values.size()))
                .filter(_ -> !words[1].equals(Integer.toString(values.size())));
        return new CheckedContent(values, miscounted, false, recoveryNs, stray);
      } else if (words[0].equals("have")) { // a crash has emptied or garbled the value
        return failed(outsideProtocol(line), recoveryNs);
      } else {
        stray = stray.or(() -> Optional.of(line));
      }
    }
    if (stray.isPresent()
        && (check.succeeded() || check.said().isEmpty())) { // probably the program's error
      return failed(outsideProtocol(stray.get()), recoveryNs);
    }
    return failed(
        check.succeeded()
            ? "check did not print 'end COUNT'" + check.reason()
            : "check " + check.ending(),
        recoveryNs);
  }

  private static String outsideProtocol(String line) {
    return "check printed '%s', which is neither 'have KEY VALUE' nor 'end COUNT'"
        .formatted(Words.shortened(line));
  }

  /** Throws a {@link UsageException} if there is a {@link #stray} line. */
  void requireProtocol() {
    if (stray.isPresent()) {
      throw new UsageException(
          "the driver's %s; print other text to standard error"
              .formatted(outsideProtocol(stray.get())));
    }
  }

  /** Returns the failure as a finding. There must be one. */
  RecoveryFinding refusal() {
    ContentFault fault = late ? ContentFault.LATE : ContentFault.REFUSED;
    return new RecoveryFinding(0, fault, "recovery failed: " + failure.orElseThrow(), recoveryNs);
  }
}
