package org.ackmark.bench.crash.cause;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.crash.cause.Finding.Mistake;
import org.ackmark.bench.crash.cause.MissingSync.Words;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Searches the system calls that preceded a crash for patterns that are not crash-safe under POSIX,
 * such as renaming an unsynced file. Has no side effects.
 */
record UnsafeCalls(CallModel model, Operations operations, long cutNs) {
  /** Returns the last example of each pattern for each kind of file, the latest first. */
  List<Finding> all() {
    List<Finding> findings = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Change change : model.changes(0, cutNs).reversed()) {
      String pattern = model.patternOf(change.file());
      if (change.publishes() && !seen.contains("data of " + pattern)) {
        publishedEarly(change).filter(_ -> seen.add("data of " + pattern)).ifPresent(findings::add);
      }
      Optional<Ack> ack = operations.between(change.call(), cutNs);
      if (change.isOfName()
          && !change.removesName()
          && isLastName(change)
          && change.isUnsyncedAt(cutNs)
          && ack.isPresent()
          && seen.add("name of " + pattern)) {
        Words words = new MissingSync(model, cutNs).ofFolder(change, ack.get());
        findings.add(
            new Finding(
                Mistake.FOLDER_UNSYNCED, change.call(), words.calls(), words.text(), true, false));
      }
    }
    return findings;
  }

  private boolean isLastName(Change change) {
    return model.changesOf(change.file()).stream()
        .noneMatch(later -> later.isOfName() && later.startNs() > change.startNs());
  }

  private Optional<Finding> publishedEarly(Change rename) {
    return model.changesOf(rename.file()).stream()
        .filter(write -> write.is(Kind.WRITE) && write.isUnsyncedAt(rename.startNs()))
        .findFirst()
        .map(write ->
            new Finding(
                Mistake.RENAMED_UNSYNCED,
                write.call(),
                List.of(rename.call()),
                Sentences.publishedEarly(rename),
                false,
                false));
  }
}
