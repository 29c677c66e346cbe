package org.ackmark.bench.crash.driver;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.results.model.Guarantee;

/**
 * Determines which operations survived a crash. Not thread-safe; single use.
 *
 * <p>If several operations could have written a recovered value, the checker assumes that the
 * newest one did. This assumption avoids false reports of data loss.
 */
final class ContentChecker {
  private static final int GONE = -1; // not even the version from before the run exists

  private final Map<String, List<Operation>> versions;
  private final CheckedContent content;
  private final int begun;
  private final Map<String, Integer> present = new HashMap<>(); // index of the version of each key

  /** Creates a checker for all operations on each key, the oldest first. */
  ContentChecker(Map<String, List<Operation>> versions, CheckedContent content, int begun) {
    this.versions = versions;
    this.content = content;
    this.begun = begun;
  }

  /** Checks a crash at {@code atNs}, by when {@code acknowledged} operations were acknowledged. */
  StateVerdict judge(long atNs, long acknowledged, DriverGuarantee promise) {
    Optional<RecoveryFinding> wrong =
        invented()
            .or(() -> promise.guarantee() == Guarantee.NOTHING ? Optional.empty() : destroyed())
            .or(this::partial);
    if (wrong.isPresent()) {
      return new StateVerdict(wrong.get(), acknowledged);
    }
    TreeSet<Operation> lost = lost(atNs);
    if (lost.isEmpty()) {
      return new StateVerdict(finding(begun, ContentFault.NONE, ""), acknowledged);
    }
    Optional<Operation> oldest =
        lost.stream()
            .filter(operation -> operation.number() > 0)
            .min(Comparator.comparingLong(operation -> operation.ackedNs() - atNs));
    Acknowledgement oldestLost = oldest.map(Operation::acknowledgement).orElse(null);
    Optional<RecoveryFinding> hole =
        lost.stream()
            .filter(missing -> promise.ordered())
            .flatMap(missing -> overtaking(missing).stream())
            .findFirst();
    if (hole.isPresent()) {
      return new StateVerdict(hole.get(), acknowledged, LostRecords.NONE, oldestLost);
    }
    String detail = lacking(oldest.orElse(lost.getFirst())) + more(lost.size() - 1, "operation");
    RecoveryFinding found =
        finding(Math.max(0, lost.getFirst().number() - 1), ContentFault.NONE, detail);
    return new StateVerdict(found, acknowledged, loss(lost, atNs), oldestLost);
  }

  private RecoveryFinding finding(int lsn, ContentFault fault, String detail) {
    return new RecoveryFinding(lsn, fault, detail, content.recoveryNs());
  }

  /** Finds the version of each key, or a value that no operation wrote. */
  private Optional<RecoveryFinding> invented() {
    for (Map.Entry<String, String> each : content.values().entrySet()) {
      String key = each.getKey();
      if (!versions.containsKey(key)) {
        String detail =
            "key %s exists after recovery, but was never written".formatted(Words.shortened(key));
        return Optional.of(finding(0, ContentFault.PHANTOM, detail));
      }
      if (newest(key, versions.get(key).size()) == GONE) {
        String detail =
            "key %s holds %s, which was never written to it"
                .formatted(Words.shortened(key), Words.shortened(each.getValue()));
        return Optional.of(finding(0, ContentFault.WRONG_BYTES, detail));
      }
    }
    versions.forEach((key, all) -> present.put(key, newest(key, all.size())));
    return Optional.empty();
  }

  /** Returns the newest version below {@code end} that has the found value. */
  private int newest(String key, int end) {
    List<Operation> all = versions.get(key);
    String found = content.values().get(key);
    int version = end - 1;
    while (version >= 0 && !Objects.equals(all.get(version).value(key), found)) {
      version--;
    }
    return version;
  }

  /**
   * Finds a partly applied operation. A version is impossible if its operation also wrote another
   * key, and that key is certainly older. An earlier version with the same value is then tried,
   * until nothing changes.
   */
  private Optional<RecoveryFinding> partial() {
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Map.Entry<String, Integer> each : present.entrySet()) {
        String key = each.getKey();
        Optional<String> without = each.getValue() > 0 ? without(key) : Optional.empty();
        if (without.isPresent()) {
          Operation operation = versions.get(key).get(each.getValue());
          int earlier = newest(key, each.getValue());
          if (earlier == GONE) {
            return Optional.of(half(operation, key, without.get()));
          }
          each.setValue(earlier);
          changed = true;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns another key that the current version of {@code key} also wrote, but that lacks that
   * write.
   */
  private Optional<String> without(String key) {
    Operation operation = versions.get(key).get(present.get(key));
    return operation.keys().stream()
        .filter(other -> versions.get(other).lastIndexOf(operation) > present.get(other))
        .findFirst();
  }

  private RecoveryFinding half(Operation operation, String key, String other) {
    return finding(
        Math.max(0, operation.number() - 1),
        ContentFault.HOLE,
        "operation %s is not atomic: its change to key %s survived, but its change to key %s did not"
            .formatted(operation.id(), Words.shortened(key), Words.shortened(other)));
  }

  /**
   * Returns the missing operations that had been acknowledged, in the order in which they began.
   */
  private TreeSet<Operation> lost(long atNs) {
    TreeSet<Operation> lost = new TreeSet<>(Comparator.comparingInt(Operation::number));
    present.forEach((key, version) -> {
      List<Operation> all = versions.get(key);
      all.subList(version + 1, all.size()).stream()
          .filter(operation -> operation.acknowledgedBy(atNs))
          .forEach(lost::add);
    });
    return lost;
  }

  /** Finds an operation that survived although it began after a missing one was acknowledged. */
  private Optional<RecoveryFinding> overtaking(Operation missing) {
    return present.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .map(each -> versions.get(each.getKey()).get(each.getValue()))
        .filter(missing::precedes)
        .findFirst()
        .map(later ->
            finding(
                Math.max(0, missing.number() - 1),
                ContentFault.HOLE,
                "%s; the later operation %s survived, which violates write order"
                    .formatted(lacking(missing), later.id())));
  }

  /**
   * Finds the keys that had a value before the run, and that are gone although none was deleted.
   */
  private Optional<RecoveryFinding> destroyed() {
    List<String> gone =
        present.keySet().stream()
            .filter(key -> present.get(key) == GONE)
            .sorted( // a key that nothing touched shows the damage best
                Comparator.comparing((String key) -> versions.get(key).size() > 1)
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    if (gone.isEmpty()) {
      return Optional.empty();
    }
    String key = gone.getFirst();
    String detail =
        "key %s is missing: it held %s before the run, and no operation %s it%s"
            .formatted(
                Words.shortened(key),
                Words.shortened(versions.get(key).getFirst().value(key)),
                versions.get(key).size() > 1 ? "deleted" : "touched",
                more(gone.size() - 1, "key"));
    return Optional.of(finding(0, ContentFault.HOLE, detail));
  }

  private static String more(int count, String noun) {
    return switch (count) {
      case 0 -> "";
      case 1 -> "; 1 more %s is missing".formatted(noun);
      default -> "; %s more %ss are missing".formatted(count, noun);
    };
  }

  /** Says which key lacks a missing operation, and what it holds instead. */
  private String lacking(Operation lost) {
    String key =
        present.entrySet().stream()
            .filter(each -> versions.get(each.getKey()).lastIndexOf(lost) > each.getValue())
            .map(Map.Entry::getKey)
            .min(Comparator.naturalOrder())
            .orElseThrow();
    String value = lost.value(key);
    String found = content.values().get(key);
    return "%s is lost: key %s %s, but should %s"
        .formatted(
            lost.number() == 0 ? "data from before the run" : "ack " + Words.shortened(lost.id()),
            Words.shortened(key),
            found == null ? "is missing" : "holds " + Words.shortened(found),
            value == null ? "be deleted" : "hold " + Words.shortened(value));
  }

  private static LostRecords loss(TreeSet<Operation> lost, long atNs) {
    long oldestNs = atNs;
    long newestNs = lost.getFirst().ackedNs();
    long bytes = 0;
    for (Operation operation : lost) {
      oldestNs = operation.ackedNs() - oldestNs < 0 ? operation.ackedNs() : oldestNs;
      newestNs = operation.ackedNs() - newestNs > 0 ? operation.ackedNs() : newestNs;
      bytes += operation.sizeBytes();
    }
    return new LostRecords(lost.size(), bytes, newestNs - oldestNs, atNs - oldestNs);
  }
}
