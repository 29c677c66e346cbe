package org.ackmark.results.show.watch;

import java.util.stream.Collectors;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.judge.watch.HiddenRisks;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;

/**
 * The columns of the {@code ackmark watch} table, which has one row per group of files. Used by
 * both the terminal output and the HTML report.
 */
public enum FamilyColumn {
  METHOD("", "synced by"),
  SYNCS("", "syncs/s"),
  SYNC_BYTES("bytes", "per sync"),
  UNSYNCED("longest", "unsynced"),
  WRITTEN("", "written"),
  WRITE_P50("write", "p50"),
  WRITE_P99("write", "p99"),
  WRITE_MAX("write", "max"),
  SYNC_P50("sync", "p50"),
  SYNC_P99("sync", "p99"),
  SYNC_MAX("sync", "max");

  private static final String NOTHING = "-";
  static final String UNKNOWN = "unknown";
  private static final int MAX_METHODS = 2;

  final String above;
  final String head;

  FamilyColumn(String above, String head) {
    this.above = above;
    this.head = head;
  }

  void addTo(Columns<FileFamily> table, WatchResult result) {
    Columns.Kind kind = this == METHOD ? Columns.Kind.TEXT : Columns.Kind.NUMBER;
    table
        .add(above, head, kind, it -> text(result, it))
        .exactly(it -> this == METHOD ? text(result, it) : value(result, it));
  }

  /** Returns the number that a family is sorted by; null if it has none. */
  public Number value(WatchResult result, FileFamily family) {
    return switch (this) {
      case METHOD -> null;
      case SYNCS -> result.perSecond(family.syncs().count());
      case SYNC_BYTES -> family.syncBytes();
      case UNSYNCED -> showsUnsynced(result, family) ? family.unsynced().longestNs() : null;
      case WRITTEN -> family.writtenBytes();
      case WRITE_P50 -> family.writes().latency().p50Ns();
      case WRITE_P99 -> family.writes().latency().p99Ns();
      case WRITE_MAX -> family.writes().latency().maxNs();
      case SYNC_P50 -> family.syncs().latency().p50Ns();
      case SYNC_P99 -> family.syncs().latency().p99Ns();
      case SYNC_MAX -> family.syncs().latency().maxNs();
    };
  }

  /** Returns the cell of a family; {@link WatchWords#legend} explains its signs. */
  public String text(WatchResult result, FileFamily family) {
    Number value = value(result, family);
    return switch (this) {
      case METHOD -> methods(result, family);
      case SYNCS -> syncs(result, family.syncs().count());
      case SYNC_BYTES -> family.syncBytesHidden() ? UNKNOWN : size(value);
      case UNSYNCED -> unsynced(result, family);
      case WRITTEN -> written(family);
      case WRITE_P50, WRITE_P99, WRITE_MAX -> time(value, family.writes());
      case SYNC_P50, SYNC_P99, SYNC_MAX -> time(value, family.syncs());
    };
  }

  private static String time(Number ns, Calls calls) {
    return calls.count() == 0 ? NOTHING : Quantities.time(ns);
  }

  private static String size(Number bytes) {
    return bytes == null ? NOTHING : Quantities.size(bytes);
  }

  private static String written(FileFamily family) {
    if (family.writtenBytes() == 0) {
      return family.mapped() ? UNKNOWN : NOTHING;
    }
    return (family.mapped() ? ">" : "") + Quantities.size(family.writtenBytes());
  }

  private static String methods(WatchResult result, FileFamily family) {
    if (family.methods().isEmpty()) {
      return result.mayHaveMissedSyncs() ? "none seen" : "never";
    }
    return family.methods().stream()
        .limit(MAX_METHODS)
        .map(used -> used.method().call())
        .collect(Collectors.joining(", "));
  }

  private static String syncs(WatchResult result, long count) {
    double rate = result.perSecond(count);
    if (count == 0) {
      return NOTHING;
    } else if (count <= 2) {
      return Conclusions.times(count);
    }
    return rate >= HiddenRisks.NEARLY_ONE ? Quantities.rate(rate) : Conclusions.every(rate);
  }

  private static String unsynced(WatchResult result, FileFamily family) {
    if (family.unsynced() == null && !family.mapped()) {
      return NOTHING;
    } else if (WatchVerdict.of(result, family) instanceof Verdict.Failed(String cell)) {
      return cell;
    } else if (!showsUnsynced(result, family)) {
      return UNKNOWN;
    }
    long ns = family.unsynced().longestNs();
    return ns == 0 ? "0" : (family.unsynced().stillWaiting() ? ">" : "") + Quantities.time(ns);
  }

  /** A long wait is a warning, and is shown even if evidence is missing. */
  private static boolean showsUnsynced(WatchResult result, FileFamily family) {
    return family.unsyncedKnown()
        && (WatchVerdict.of(result, family).passed()
            || family.unsynced().stillWaiting()
            || HiddenRisks.lags(family));
  }
}
