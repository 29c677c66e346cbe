package org.ackmark.results.show.watch;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.judge.watch.Names;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;

/**
 * Builds the sentences that describe an {@code ackmark watch} result, for both the terminal output
 * and the HTML report. Immutable.
 */
public record WatchWords(WatchResult result) {
  private static final DateTimeFormatter TIME_OF_DAY =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the heading: the traced program, the duration, and why tracing stopped. */
  public String head() {
    return "Watched %s (%s %s) for %s%s"
        .formatted(
            Names.shown(result.program()),
            Quantities.number(result.processes()),
            result.processes() == 1 ? "process" : "processes",
            span(result.watchedNs()),
            switch (result.ending()) {
              case TIME_UP -> "";
              case PROGRAM_ENDED -> ", until it exited";
              case INTERRUPTED -> ", until Ctrl-C";
            });
  }

  static String span(long ns) {
    boolean round = ns >= 1e9 && ns % 1_000_000_000 < 50_000_000;
    return round || ns >= 1e10 ? Quantities.duration(ns) : Quantities.time(ns);
  }

  /** Returns what was traced, or which evidence is missing. */
  public String verdict() {
    Verdict verdict = WatchVerdict.of(result);
    return (verdict.passed() ? "" : Terms.INCONCLUSIVE + ": ")
        + Names.visible(verdict.sentence())
        + ".";
  }

  /** Returns a warning if the kernel dropped events. */
  public Optional<String> lostEvents() {
    return result.lostEvents() == 0
        ? Optional.empty()
        : Optional.of(
            "The kernel dropped %s: counts are too low, and latencies and unsynced times may be overstated."
                .formatted(Quantities.count(result.lostEvents(), "trace event")));
  }

  /** Returns a sentence for each family with failed calls, those with failed syncs first. */
  public List<String> failures() {
    return Stream.concat(
            result.families().stream().filter(family -> family.syncs().failed() > 0),
            result.families().stream().filter(family -> family.writes().failed() > 0))
        .distinct()
        .map(family ->
            "%s: %s failed."
                .formatted(
                    Names.shown(family.name()),
                    Phrases.joined(
                        " and ", failed(family.syncs(), "sync"), failed(family.writes(), "write"))))
        .toList();
  }

  private static String failed(Calls calls, String call) {
    return calls.failed() == 0
        ? null
        : Quantities.number(calls.failed()) + " of " + Quantities.count(calls.count(), call);
  }

  /** Returns a sentence for each kind of rename that lacked a sync. */
  public List<String> unsyncedRenames() {
    return result.renames().stream()
        .filter(renames -> renames.fileUnsynced() > 0 || renames.folderUnsynced() > 0)
        .map(WatchWords::unsynced)
        .toList();
  }

  private static String unsynced(Renames renames) {
    String file =
        "the file was not synced first%s, so a power loss may leave it empty or torn"
            .formatted(share(renames.fileUnsynced(), renames));
    String folder =
        "the directory was not synced afterwards%s, so a power loss may undo the rename"
            .formatted(share(renames.folderUnsynced(), renames));
    return "%s to %s, %s: %s."
        .formatted(
            Names.shown(renames.from()),
            Names.shown(renames.to()),
            Conclusions.times(renames.count()),
            Phrases.joined(
                "; ",
                renames.fileUnsynced() > 0 ? file : null,
                renames.folderUnsynced() > 0 ? folder : null));
  }

  private static String share(long count, Renames renames) {
    return count == renames.count() ? "" : " (" + Conclusions.times(count) + ")";
  }

  /** Returns when a call began, since the start of the watch. */
  public String since(SlowCall call) {
    return String.format(Locale.ROOT, "%.2f s", call.atNs() / 1e9);
  }

  /** Returns when a call began, in UTC. */
  public String timeOfDay(SlowCall call) {
    return TIME_OF_DAY.format(result.startedAt().plusNanos(call.atNs()));
  }

  public String took(SlowCall call) {
    return (call.unfinished() ? ">" : "") + Quantities.time(call.tookNs());
  }

  /** Returns what waited in a slow call: {@code sync of pg_wal/* (fdatasync, 8 KiB)}. */
  public String waited(SlowCall call) {
    String name = Names.shown(call.family());
    String system = Names.shown(call.call());
    String what =
        switch (call.waited()) {
          case WRITE -> "write to " + name;
          case SYNC -> "sync of " + name;
          case SYNCED_WRITE -> "synchronous write to " + name;
          case OTHER -> system + " of " + name;
        };
    String details =
        Phrases.joined(
            ", ",
            call.waited() == SlowCall.Waited.SYNC ? system : null,
            call.bytes() > 0 ? Quantities.size(call.bytes()) : null,
            call.duringSync() ? "during a sync" : null,
            call.unfinished() ? "not finished" : null);
    return details.isEmpty() ? what : what + " (" + details + ")";
  }

  /** Returns a sentence for each sign that the program did more than was seen. */
  public List<String> unseen() {
    Stream<String> unnamed =
        result.families().stream()
            .filter(family -> family.kind() == FileFamily.Kind.UNNAMED)
            .map(family ->
                Names.shown(family.name())
                    + " stands for files with unknown paths: files that were open only briefly"
                    + " (before Linux 6.19), and files passed through a socket.");
    return Stream.concat(unnamed, result.unseen().stream().map(this::unseen)).toList();
  }

  private String unseen(BlindSpot spot) {
    return switch (spot.cause()) {
      case MAPPING ->
          "Writes to %s can't be traced, so bytes written and unsynced time are unknown%s."
              .formatted(Quantities.count(spot.count(), "memory mapping"), forMapped());
      case ASYNC_IO ->
          "Writes and syncs through io_uring or AIO (%s) can't be traced, so a file that appears unsynced may have been synced."
              .formatted(Quantities.count(spot.count(), "queue"));
      case NAMES ->
          "Paths are unknown for %s, so unsynced renames may go undetected. Tracing paths needs Linux 6.19 or later, and is limited to 165 bytes."
              .formatted(Quantities.count(spot.count(), "rename or delete call"));
      case OPEN_FLAGS ->
          "The flags of openat2 can't be traced, so %s counted as unsynced may have used O_DSYNC."
              .formatted(Quantities.count(spot.count(), "write"));
      case TOO_MANY_FILES ->
          "Unsynced data was not tracked for %s, because the limit on tracked files was reached."
              .formatted(Quantities.count(spot.count(), "file"));
    };
  }

  private String forMapped() {
    List<String> names =
        result.families().stream()
            .filter(FileFamily::mapped)
            .map(family -> Names.shown(family.name()))
            .toList();
    return names.isEmpty() ? "" : " for " + Phrases.first(3, ", ", names);
  }

  /** Explains the signs in the cells of these families; empty if they have none. */
  public String legend(List<FileFamily> families) {
    List<String> cells = new ArrayList<>();
    for (FamilyColumn column : FamilyColumn.values()) {
      families.forEach(family -> cells.add(column.text(result, family)));
    }
    return Phrases.joined(
        "; ",
        cells.contains("never") ? "never: not synced during the trace" : null,
        cells.contains(FamilyColumn.UNKNOWN) ? FamilyColumn.UNKNOWN + ": can't be traced" : null,
        cells.contains(Quantities.NONE) ? Quantities.NONE + ": too few calls" : null);
  }
}
