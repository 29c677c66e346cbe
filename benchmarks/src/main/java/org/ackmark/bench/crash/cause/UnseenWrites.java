package org.ackmark.bench.crash.cause;

import static org.ackmark.bench.crash.cause.Sentences.quoted;
import static org.ackmark.bench.crash.cause.Snapshot.SECTOR_BYTES;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.ackmark.bench.crash.cause.Finding.Mistake;
import org.ackmark.bench.crash.cause.MissingSync.Words;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Explains the loss of an acknowledged operation that has no successful write in the system call
 * trace. There are four possible reasons: the write failed, the program wrote only after
 * acknowledging, the program never wrote the data, or the program wrote through a memory mapping.
 *
 * @param lost the acknowledgement of the oldest lost operation
 * @param matters selects the files that a recovery may read
 */
record UnseenWrites(CallModel model, LostChanges damage, Ack lost, LongPredicate matters) {
  /** Only so much of a mapping is examined, since a sparse file may map terabytes. */
  private static final int MAX_SECTORS = 1 << 21;

  List<Finding> all() throws IOException {
    List<Finding> findings = new ArrayList<>();
    Set<Long> mapped = new HashSet<>();
    for (FileCall map : model.calls(0, lost.ackedNs()).toList().reversed()) {
      if (map.mapsData() && !map.failed() && mapped.add(map.file())) {
        ofMapping(map).ifPresent(findings::add);
      }
    }
    model
        .calls(lost.beganNs(), lost.ackedNs())
        .filter(call -> call.failed() && call.kind() == Kind.WRITE)
        .findFirst()
        .ifPresent(call ->
            findings.add(
                finding(
                    Mistake.ERROR_IGNORED,
                    call,
                    "%s came although %s had failed".formatted(ack(), Sentences.call(call)))));
    boolean idle =
        mapped.stream().noneMatch(matters::test)
            && model.changes(lost.beganNs(), lost.ackedNs()).stream()
                .filter(change -> change.is(Kind.WRITE) || damage.lacks(change))
                .noneMatch(change -> matters.test(change.file()));
    findings.addAll(late(idle));
    if (idle) {
      emptySync(findings).ifPresent(findings::add);
    }
    return findings;
  }

  private String ack() {
    return Sentences.ack(lost);
  }

  private static Finding finding(Mistake mistake, FileCall call, String sentence) {
    return new Finding(mistake, call, List.of(), sentence, true, mistake != Mistake.WRITTEN_LATE);
  }

  /** Returns the first change of each file after the acknowledgement, if the state lacks it. */
  private List<Finding> late(boolean idle) {
    List<Finding> findings = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Change change : model.changes(lost.ackedNs(), Long.MAX_VALUE)) {
      boolean opens = change.is(Kind.CREATE) || change.is(Kind.TRUNCATE);
      if (!(opens && damage.lacks(change))
          && seen.add(model.patternOf(change.file()))
          && damage.lacks(change)
          && !damage.isTorn(change)) {
        Optional<FileCall> sync =
            model.syncs().of(change.file(), lost.beganNs(), lost.ackedNs()).findFirst();
        String sentence =
            change.isOfName()
                ? "%s came before %s".formatted(ack(), Sentences.change(change))
                : "%s came before %s was written%s"
                    .formatted(ack(), quoted(change.name()), sync.map(this::buffered).orElse(""));
        Mistake mistake = idle ? Mistake.UNWRITTEN : Mistake.WRITTEN_LATE;
        findings.add(
            new Finding(mistake, change.call(), sync.stream().toList(), sentence, true, idle));
      }
    }
    return findings;
  }

  private String buffered(FileCall sync) {
    return "; its %s ran while the data was still buffered in the program"
        .formatted(quoted(sync.name()));
  }

  /** Blames a sync of a file that the program never wrote to after it. */
  private Optional<Finding> emptySync(List<Finding> findings) {
    return model
        .calls(lost.beganNs(), lost.ackedNs())
        .filter(call -> call.kind() == Kind.SYNC && !call.has(FileCall.Flag.FOLDER))
        .filter(sync -> findings.stream().noneMatch(f -> f.call().file() == sync.file()))
        .filter(sync -> matters.test(sync.file()))
        .findFirst()
        .map(sync ->
            finding(
                Mistake.UNWRITTEN,
                sync,
                "%s came before %s was written%s"
                    .formatted(ack(), quoted(sync.path()), buffered(sync))));
  }

  /** Blames a mapping if the device has nothing new of the part that the operation did not sync. */
  private Optional<Finding> ofMapping(FileCall map) throws IOException {
    List<FileCall> syncs =
        model
            .syncs()
            .of(map.file(), lost.beganNs(), lost.ackedNs())
            .filter(sync -> sync.endNs() < damage.cutNs() && !sync.failed())
            .toList();
    long size = damage.entry(map.file()).map(Snapshot.Entry::sizeBytes).orElse(0L);
    long start = Math.max(0, map.offset());
    long end = size == 0 ? start + 1 : Math.min(size, start + map.length());
    long[] unsynced =
        LostChanges.sectors(start, end)
            .filter(s ->
                syncs.stream()
                    .noneMatch(sync -> Syncs.covers(sync, s * SECTOR_BYTES, s * SECTOR_BYTES + 1)))
            .limit(MAX_SECTORS)
            .toArray();
    LongPredicate stale = damage.staleSince(map.file(), lost.beganNs());
    if (unsynced.length == 0 || !Arrays.stream(unsynced).allMatch(stale)) {
      return Optional.empty();
    }
    MissingSync missing = new MissingSync(model, damage.cutNs());
    Optional<FileCall> unfinished =
        model
            .syncs()
            .of(map.file(), lost.beganNs(), damage.cutNs())
            .filter(sync -> sync.endNs() >= damage.cutNs() || sync.failed())
            .findFirst();
    Words words =
        missing
            .unfinished(unfinished.filter(_ -> syncs.isEmpty()), lost)
            .orElseGet(() ->
                missing
                    .instead(map, lost.beganNs(), lost.ackedNs())
                    .after(
                        "%s came before any sync of the memory-mapped writes to %s"
                            .formatted(ack(), quoted(map.path()))));
    return Optional.of(
        new Finding(Mistake.MAPPING_UNSYNCED, map, words.calls(), words.text(), true, true));
  }
}
