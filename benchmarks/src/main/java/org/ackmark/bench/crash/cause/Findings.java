package org.ackmark.bench.crash.cause;

import static org.ackmark.bench.crash.cause.Sentences.quoted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.Finding.Mistake;
import org.ackmark.bench.crash.cause.MissingSync.Words;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Classifies the likely mistake, such as a missing sync, for each file that lost changes in a
 * crash. The results include harmless losses, which {@link CauseRanking} ranks lower afterwards.
 * Not thread-safe.
 *
 * @param lost the oldest lost acknowledgement
 * @param matters selects the files that a recovery may read
 */
record Findings(
    CallModel model,
    Operations operations,
    LostChanges damage,
    Optional<Ack> lost,
    LongPredicate matters) {
  /** A program that never syncs leaves a file for each operation, and they are all alike. */
  private static final int MAX_FILES = 200;

  private long cutNs() {
    return damage.cutNs();
  }

  private MissingSync missingSync() {
    return new MissingSync(model, cutNs());
  }

  /**
   * Returns the findings. Of the lost changes of a file, those that were {@code dropped} go first.
   */
  List<Finding> all(Predicate<FileCall> dropped) {
    // The calls that would have completed the interrupted operation are missing, too.
    long endNs = operations.after(cutNs()).map(Ack::ackedNs).orElse(Long.MAX_VALUE);
    Map<Long, List<Change>> byFile =
        model.changes(0, endNs).stream()
            .filter(damage::lacks)
            .collect(Collectors.groupingBy(Change::file, LinkedHashMap::new, Collectors.toList()));
    List<Finding> findings = new ArrayList<>();
    byFile.values().stream()
        .sorted(Comparator.comparingLong(this::distance))
        .limit(MAX_FILES)
        .map(changes -> narrowed(changes, change -> dropped.test(change.call())))
        .forEach(changes -> {
          chosen(changes.stream().filter(c -> !c.isOfName()).toList(), Kind.WRITE)
              .flatMap(this::ofData)
              .ifPresent(findings::add);
          chosen(changes.stream().filter(Change::isOfName).toList(), Kind.RENAME)
              .flatMap(this::ofName)
              .ifPresent(findings::add);
        });
    return findings;
  }

  private long distance(List<Change> changes) {
    long lostNs = lost.map(Ack::ackedNs).orElse(cutNs());
    return changes.stream()
        .mapToLong(c -> Math.min(Math.abs(c.startNs() - lostNs), Math.abs(c.startNs() - cutNs())))
        .min()
        .orElseThrow();
  }

  /**
   * Returns the change that stands for all of one file: one of the lost operation, or the first.
   */
  private Optional<Change> chosen(List<Change> changes, Kind preferred) {
    List<Change> best =
        narrowed(narrowed(changes, c -> isOfLost(c.call())), c -> c.startNs() < cutNs());
    return narrowed(best, c -> c.is(preferred)).stream().findFirst();
  }

  /** Returns the items that pass a test, or all if none does. */
  static <T> List<T> narrowed(List<T> items, Predicate<T> test) {
    return items.stream().anyMatch(test) ? items.stream().filter(test).toList() : items;
  }

  private boolean isOfLost(FileCall call) {
    return lost.filter(ack -> ack.spans(call)).isPresent();
  }

  private Optional<Ack> acknowledgement(Change change) {
    return isOfLost(change.call()) ? lost : operations.between(change.call(), cutNs());
  }

  private Optional<Finding> ofData(Change change) {
    Optional<Finding> unsynced =
        acknowledgement(change)
            .map(ack -> finding(Mistake.FILE_UNSYNCED, change, missingSync().ofFile(change, ack)));
    return renamed(change)
        .or(() -> unsynced.filter(Finding::ofLost))
        .or(() -> rewritten(change))
        .or(() -> removed(change))
        .or(() -> unsynced)
        .or(() -> reordered(change))
        .or(() -> torn(change))
        .or(() -> interrupted(change));
  }

  private Optional<Finding> ofName(Change change) {
    Optional<Finding> unsynced =
        acknowledgement(change)
            .filter(_ -> change.startNs() < cutNs())
            .map(ack ->
                finding(Mistake.FOLDER_UNSYNCED, change, missingSync().ofFolder(change, ack)));
    return unsynced
        .filter(Finding::ofLost)
        .or(() -> change.removesName() ? Optional.empty() : removed(change))
        .or(() -> unsynced)
        .or(() -> reordered(change))
        .or(() -> interrupted(change));
  }

  private Finding finding(Mistake mistake, Change change, Words words) {
    return new Finding(
        mistake,
        change.call(),
        words.calls(),
        words.text(),
        acknowledgement(change).isPresent(),
        isOfLost(change.call()) || isNeededByLost(change));
  }

  /** Returns whether the lost operation used the name that an earlier change had made. */
  private boolean isNeededByLost(Change change) {
    return change.isOfName()
        && !change.removesName()
        && lost.filter(ack -> change.startNs() < ack.beganNs()).stream()
            .flatMap(ack -> model.changes(ack.beganNs(), ack.ackedNs()).stream())
            .anyMatch(c -> c.file() == change.file() || c.name().startsWith(change.name() + "/"));
  }

  /** Returns the changes between two times that the state has, of files that matter. */
  private Stream<Change> kept(long fromNs, long toNs) {
    return model.changes(fromNs, toNs).stream()
        .filter(change -> !damage.lacks(change) && matters.test(change.file()));
  }

  private Optional<Finding> renamed(Change write) {
    long beganNs = operations.beganBefore(write.startNs());
    return model.changesOf(write.file()).stream()
        .filter(change -> change.publishes() && !damage.lacks(change))
        .filter(change ->
            change.startNs() > write.startNs()
                || (isFresh(write.file(), beganNs) && rewritten(write).isEmpty()))
        .findFirst()
        .map(rename -> {
          String sentence = Sentences.publishedEarly(rename);
          Words why =
              rename.startNs() < write.startNs()
                  ? new Words(", and before its last " + quoted(write.call().name()), List.of())
                  : missingSync()
                      .early(write.call(), beganNs)
                      .map(sync ->
                          Words.of(
                              "; the %s came before the file's last %s"
                                  .formatted(quoted(sync.name()), quoted(write.call().name())),
                              sync))
                      .orElseGet(() ->
                          missingSync()
                              .instead(write.call(), write.call().endNs(), rename.startNs()));
          List<FileCall> calls = new ArrayList<>(why.calls());
          calls.add(rename.call());
          return finding(Mistake.RENAMED_UNSYNCED, write, new Words(sentence + why.text(), calls));
        });
  }

  /** Returns whether a file was made since a time to replace another, and never written again. */
  private boolean isFresh(long file, long sinceNs) {
    List<Change> all = model.changesOf(file);
    long endNs = operations.after(sinceNs).map(Ack::ackedNs).orElse(Long.MAX_VALUE);
    return all.getFirst().startNs() > sinceNs
        && all.stream().noneMatch(change -> !change.isOfName() && change.startNs() > endNs);
  }

  private Optional<Finding> rewritten(Change write) {
    return kept(operations.beganBefore(write.startNs()), write.startNs())
        .filter(change -> change.file() == write.file() && change.shortens())
        .reduce((_, last) -> last)
        .filter(_ -> write.is(Kind.WRITE))
        .map(cut ->
            Words.of(
                "%s was truncated by %s and rewritten in place: the old content was destroyed before the new content was durable"
                    .formatted(quoted(write.name()), quoted(cut.call().name())),
                cut.call()))
        .map(words -> finding(Mistake.REWRITTEN, write, words));
  }

  private Optional<Finding> removed(Change change) {
    long beganNs = operations.beganBefore(change.startNs());
    return kept(beganNs, cutNs())
        .filter(other -> other.file() != change.file() && destroysOldData(other, beganNs))
        .findFirst()
        .map(other -> Words.of(Sentences.removedEarly(other, change), other.call()))
        .map(words -> finding(Mistake.REMOVED_EARLY, change, words));
  }

  private boolean destroysOldData(Change change, long beganNs) {
    Change first = model.changesOf(change.file()).getFirst();
    boolean old = !first.is(Kind.CREATE) || first.startNs() < beganNs;
    boolean movedAway = change.is(Kind.RENAME) && isReplacedSoon(change);
    return old
        && change.sizeBefore() > 0
        && (change.is(Kind.UNLINK) || change.shortens() || movedAway);
  }

  /** Returns whether the same operation gives the old name of a renamed file to another. */
  private boolean isReplacedSoon(Change rename) {
    long endNs = operations.after(rename.startNs()).map(Ack::ackedNs).orElse(Long.MAX_VALUE);
    return model.changes(rename.startNs() + 1, endNs).stream()
        .anyMatch(c -> c.isOfName() && c.name().equals(rename.call().path()) && damage.lacks(c));
  }

  private Optional<Finding> reordered(Change change) {
    return kept(change.call().endNs(), cutNs())
        .filter(later -> later.is(Kind.WRITE) || later.publishes())
        .filter(later -> later.file() != change.file() || !later.isOfName())
        .reduce((mark, next) -> mark.publishes() ? mark : next) // a rename usually commits
        .map(later ->
            Words.of(
                "no sync came between %s and %s, and only the second reached the disk"
                    .formatted(Sentences.change(change), Sentences.change(later)),
                later.call()))
        .map(words -> finding(Mistake.REORDERED, change, words));
  }

  Optional<Finding> torn(Change write) {
    boolean grown =
        write.is(Kind.WRITE)
            && write.startNs() < cutNs()
            && write.end() > write.sizeBefore()
            && damage.entry(write.file()).filter(e -> e.sizeBytes() >= write.end()).isPresent();
    if (!damage.isTorn(write) && !grown) {
      return Optional.empty();
    }
    String sentence =
        "%s was torn: %s, and recovery does not handle this"
            .formatted(
                Sentences.change(write),
                damage.isTorn(write)
                    ? "only a part of it reached the disk"
                    : "the new file size reached the disk but the data did not");
    return Optional.of(finding(Mistake.TORN, write, new Words(sentence, List.of())));
  }

  /** Returns whether a file is the first that matters to be changed after the cut. */
  private boolean isNext(Change change) {
    return model.changes(cutNs(), change.startNs() - 1).stream()
        .noneMatch(other -> other.file() != change.file() && matters.test(other.file()));
  }

  private Optional<Finding> interrupted(Change change) {
    Optional<Finding> half =
        kept(operations.beganBefore(change.startNs()), change.startNs())
            .reduce((_, last) -> last)
            .map(earlier ->
                Words.of(
                    change.startNs() < cutNs()
                        ? "%s reached the disk, but the next change (%s) did not; the two are not atomic"
                            .formatted(Sentences.change(earlier), Sentences.change(change))
                        : "the crash came between %s and %s, and recovery does not handle this intermediate state; a sync would not help"
                            .formatted(Sentences.change(earlier), Sentences.change(change)),
                    earlier.call()))
            .map(words -> finding(Mistake.HALF_DONE, change, words));
    if (change.startNs() >= cutNs()) {
      return half.filter(_ -> isNext(change));
    }
    if (half.isPresent()) {
      return half;
    }
    String sentence = "the crash came before %s was durable".formatted(Sentences.change(change));
    return Optional.of(finding(Mistake.INTERRUPTED, change, new Words(sentence, List.of())));
  }
}
