package org.ackmark.results;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recovers the facts that older files hold only as English, or in a command line. No other code may
 * decide by reading one of Ackmark's sentences. The phrases are those of released builds, so they
 * stay as they are when a message is reworded.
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

  /** Returns the failure of a log that a warning of a crash test describes; empty for any other. */
  public static Optional<String> counterexample(String warning, String log, String fileSystem) {
    String where = "%s on %s: ".formatted(log, fileSystem);
    return Stream.of("a device with FUA", "a crash while the log is first created")
        .filter(start -> warning.startsWith(where + start))
        .findFirst()
        .map(_ -> warning.substring(where.length()));
  }

  /** Rewords the gate's pass of a guarantee if it had no power cut; empty for any other verdict. */
  public static Optional<String> partialPass(String sentence) {
    String tried = sentence.replaceFirst("; no power loss was tested$", "");
    String counts = tried.startsWith("the kernel counted") ? "syncs counted, " : "";
    return Optional.of(counts + "power loss not tested: " + tried)
        .filter(_ -> !tried.equals(sentence));
  }

  /** Runs before schema 1.9 have only their command line. */
  static RunRequest request(Run run) {
    List<String> words = new TypedCommand(run.command()).words();
    Map<String, String> values = new TreeMap<>();
    for (int i = 1; i < words.size(); i++) {
      String value = words.get(i);
      String key =
          switch (words.get(i - 1)) {
            case "-p" -> value.split("=", 2)[0].strip();
            case "--variant" -> RunRequest.VARIANTS;
            case "--threads" -> "workloads.threadKind";
            case "--record-bytes" -> "workloads.recordBytes";
            case String word -> word.replaceFirst("^--", "workloads.");
          };
      values.merge(key, value, (first, next) -> first + "," + next);
    }
    String file = "(?is)(.*/)?" + Pattern.quote(run.profileName()) + "\\.ya?ml";
    return new RunRequest(
        List.copyOf(values.keySet()),
        values.keySet().stream().filter(key -> values.get(key).contains(",")).toList(),
        words.stream().anyMatch(word -> word.matches(file)),
        List.of(),
        List.of());
  }
}
