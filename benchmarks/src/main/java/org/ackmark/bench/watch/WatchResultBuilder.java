package org.ackmark.bench.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchResult.Ending;
import org.ackmark.results.judge.watch.WatchedDisk;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.json.Redactor;

/**
 * Builds the final {@link WatchResult} from the statistics that {@code ackmark watch} collected in
 * a {@link CallAggregator}.
 */
final class WatchResultBuilder {
  /** Raise it if a change alters what a figure means. */
  private static final int METHOD_VERSION = 1;

  /** A running program gets this long to sync the directory of a rename, or to link a file. */
  private static final long GRACE_NS = 1_000_000_000L;

  /** How a trace ended; {@code ns} is on the clock of its calls. */
  record End(
      Ending ending,
      long ns,
      long processes,
      long lostEvents,
      long forgottenFiles,
      Double cpuBusyPercent) {}

  private final CallAggregator ledger;
  private final Redactor redactor;
  private final List<Family> families;
  private final ShortNames names;

  WatchResultBuilder(CallAggregator ledger) {
    this.ledger = ledger;
    redactor = ledger.redactor;
    families = ledger.families.all();
    families.sort(Comparator.comparingLong(Family::waitedNs).reversed());
    names = new ShortNames(families.stream().map(this::path).filter(Objects::nonNull).toList());
  }

  WatchResult result(String program, End end) {
    long watchedNs = end.ns() - ledger.startNs;

    long graceNs = end.ending() == Ending.PROGRAM_ENDED ? 0 : GRACE_NS;
    ledger.unsynced.end(end.ns(), end.ns() - graceNs);
    return new WatchResult(
        SchemaVersion.CURRENT.toString(),
        METHOD_VERSION,
        Checkout.version(),
        System.getProperty("os.version"),
        ledger.startedAt,
        redactor.redact(program),
        end.processes(),
        watchedNs,
        end.ending(),
        end.lostEvents(),
        Steps.stepNs(watchedNs),
        end.cpuBusyPercent(),
        families.stream().map(each -> each.result(name(each), path(each), watchedNs)).toList(),
        families.stream()
            .map(each -> each.disk)
            .filter(Objects::nonNull)
            .distinct()
            .map(this::disk)
            .toList(),
        ledger.renames.end(end.ns() - graceNs),
        ledger.slowest.slowestFirst().stream().map(this::slowCall).toList(),
        unseen(end));
  }

  private String path(Family family) {
    String path = family.path();
    if (path == null) {
      return null;
    }
    boolean folder = family.kind == FileFamily.Kind.FOLDERS && !path.endsWith("/");
    return path + (folder ? "/" : "");
  }

  private String name(Family family) {
    return switch (family.kind) {
      case FILES, FOLDERS -> names.of(path(family));
      case FILE_SYSTEMS -> family.disk == null ? "(all disks)" : "(" + family.disk.name() + ")";
      case UNNAMED -> "(unnamed)";
    };
  }

  private WatchedDisk disk(Disk disk) {
    SyncingTime time = ledger.syncing.get(disk.name());
    Gap gap = disk.unproven();
    return new WatchedDisk(
        disk.name(),
        disk.fileSystem(),
        disk.memory(),
        time == null ? 0 : time.totalNs(),
        disk.dropped() == null ? null : redactor.redact(disk.dropped()),
        gap == null ? null : new Gap(redactor.redact(gap.reason()), gap.remedy()));
  }

  private SlowCall slowCall(SlowCalls.Entry entry) {
    FileCall call = entry.call();
    String file = call.path().isEmpty() ? "(unnamed)" : names.of(redactor.redact(call.path()));
    return new SlowCall(
        Math.max(0, call.startNs() - ledger.startNs),
        entry.tookNs(),
        entry.family() == null ? file : name(entry.family()),
        entry.waited(),
        call.name(),
        entry.bytes(),
        entry.duringSync(),
        call.result() == FileCall.UNFINISHED);
  }

  private List<BlindSpot> unseen(End end) {
    List<BlindSpot> spots = new ArrayList<>();
    ledger.unseen.forEach((cause, count) -> spots.add(new BlindSpot(cause, count)));
    long forgotten =
        end.forgottenFiles() + ledger.unsynced.forgotten() + ledger.renames.forgotten();
    if (forgotten > 0) {
      spots.add(new BlindSpot(BlindSpot.Cause.TOO_MANY_FILES, forgotten));
    }
    return spots;
  }
}
