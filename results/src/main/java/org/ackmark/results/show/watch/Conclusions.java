package org.ackmark.results.show.watch;

import static org.ackmark.results.judge.watch.HiddenRisks.NEARLY_ONE;
import static org.ackmark.results.judge.watch.HiddenRisks.lags;
import static org.ackmark.results.judge.watch.HiddenRisks.mayBeLogOf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.HiddenRisks;
import org.ackmark.results.judge.watch.Names;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.judge.watch.WatchedDisk;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/**
 * Summarises in a few sentences how a traced program makes its data durable. The summary states
 * which data a power loss could destroy. It never claims that a durability guarantee is violated,
 * because the trace does not show which writes the program acknowledges or what its files are for.
 */
public final class Conclusions {
  private static final int MAX_SYNCED = 3;
  private static final int MAX_NAMES = 3;

  /** A family whose syncs take less than this share of the leader's does not matter for speed. */
  private static final double MINOR = 0.05;

  /** From this rate on, a family is described by its rate even if some of its data waits. */
  private static final double FREQUENT = 10;

  /** Beside a synced file, fewer unsynced bytes are left to the table: mostly they are messages. */
  private static final long FEW_BYTES = 16 << 10;

  private final WatchResult result;
  private final String during;
  private final List<String> sentences = new ArrayList<>();
  private final Set<String> describedDisks = new HashSet<>();
  private boolean warnedOfLoss;

  private Conclusions(WatchResult result) {
    this.result = result;
    String span = WatchWords.span(result.watchedNs());
    this.during = "in the " + span + " trace";
  }

  /** Returns at least one sentence, the most important first. */
  public static List<String> of(WatchResult result) {
    return new Conclusions(result).all();
  }

  private List<String> all() {
    syncsInVain();
    List<FileFamily> synced = result.onDisk(family -> !family.methods().isEmpty());
    long leaderNs = synced.stream().mapToLong(f -> f.syncs().totalNs()).max().orElse(0);
    synced.stream()
        .filter(family -> family.syncs().totalNs() >= MINOR * leaderNs || lags(family))
        .sorted(Comparator.comparing(family -> family.kind() == Kind.FOLDERS))
        .limit(MAX_SYNCED)
        .forEach(family -> sentences.add(synced(family, synced) + failures(family) + "."));
    ownBuffer().ifPresent(sentences::add);
    neverSynced();
    writeBackOnly().ifPresent(sentences::add);
    renamedUnsynced();
    if (warnedOfLoss && result.mayHaveMissedSyncs()) {
      long unnamed = result.unnamedSyncs();
      String doubt =
          unnamed == 0
              ? "the trace may have missed some syncs"
              : "the target file of " + Quantities.count(unnamed, "sync") + " is not known";
      sentences.add("Less data may be at risk: " + doubt + ".");
    }
    inMemory();
    if (sentences.isEmpty()) {
      sentences.add(nothingKept());
    }
    return List.copyOf(sentences);
  }

  private String synced(FileFamily family, List<FileFamily> all) {
    double rate = result.perSecond(family.syncs().count());
    String name = (family.kind() == Kind.FOLDERS ? "Directory " : "") + Names.shown(family.name());
    if (lags(family) && !(rate >= FREQUENT && steady(family))) {
      warnedOfLoss = true;
      boolean mayBeCovered = all.stream().anyMatch(other -> mayBeLogOf(other, family));
      return "%s %s: a power loss can take %s of writes%s"
          .formatted(
              name,
              howOften(family),
              longest(family),
              mayBeCovered ? ", unless they are also in a synced log" : "");
    }
    Long bytes = family.syncBytes();
    String size = bytes == null || bytes == 0 ? null : Quantities.size(bytes);
    String pace =
        rate >= FREQUENT && family.syncs().count() > 2
            ? name + ": " + Quantities.rate(rate) + " syncs/s" + (size == null ? "" : " of " + size)
            : name + " " + howOften(family) + (size == null ? "" : ", " + size + " at a time");
    String waited = lags(family) ? "; some of its data stayed unsynced for " + longest(family) : "";
    return pace + busy(family) + waited;
  }

  /** Returns whether its syncs are spread over the watch, unlike those of one checkpoint. */
  private boolean steady(FileFamily family) {
    long count = family.syncs().count();
    return count > 2 && family.peakSyncsPerSecond() <= 3 * result.perSecond(count) + 1;
  }

  private String howOften(FileFamily family) {
    long count = family.syncs().count();
    double rate = result.perSecond(count);
    if (count == 0) {
      return "is synced only by " + family.methods().getFirst().method().call();
    } else if (!steady(family)) {
      return "was synced %s %s".formatted(times(count), during);
    } else if (rate < NEARLY_ONE && result.perSecond(count + 1) < NEARLY_ONE) { // it may miss one
      return "is synced " + every(rate);
    }
    return "is synced " + times(Math.max(1, Math.round(rate))) + " a second";
  }

  static String every(double perSecond) {
    double seconds = 1 / perSecond;
    return "every "
        + (seconds < 3
            ? Quantities.times(seconds) + " s"
            : Quantities.duration(Math.round(1e9 * seconds)));
  }

  static String times(long count) {
    return count == 1 ? "once" : count == 2 ? "twice" : Quantities.number(count) + " times";
  }

  private static String longest(FileFamily family) {
    return (family.unsynced().stillWaiting() ? "over " : "")
        + Quantities.time(family.unsynced().longestNs());
  }

  /** Returns how busy the family's disk is, unless an earlier sentence has said it. */
  private String busy(FileFamily family) {
    return result
        .disk(family)
        .filter(disk -> result.syncingPercent(disk) >= 1 && describedDisks.add(disk.name()))
        .map(disk ->
            "; %s disk is busy syncing %s of the time"
                .formatted(
                    describedDisks.size() == 1 ? "this" : "its",
                    Quantities.percent(result.syncingPercent(disk))))
        .orElse("");
  }

  private static String failures(FileFamily family) {
    long failed = family.syncs().failed();
    return failed == 0 ? "" : "; " + Quantities.count(failed, "sync") + " failed";
  }

  /** Adds a sentence for each reason why syncs made nothing durable. */
  private void syncsInVain() {
    List<FileFamily> nameless = result.onDisk(family -> family.namelessSyncs() != null);
    if (!nameless.isEmpty()) {
      sentences.add(
          "%s: a synced file has no name, because it was deleted, replaced or never linked. Its data is lost when the program closes it or crashes."
              .formatted(names(nameless)));
    }
    for (WatchedDisk disk : result.disks()) {
      List<FileFamily> dropped =
          result.onDisk(f -> disk.name().equals(f.disk()) && result.syncsDropped(f).isPresent());
      if (!dropped.isEmpty()) {
        sentences.add(
            "Syncs of %s do not make data durable: %s."
                .formatted(names(dropped), Names.visible(disk.syncsDropped())));
      }
    }
  }

  private Optional<String> ownBuffer() {
    List<FileFamily> timed = new HiddenRisks(result).timed();
    return timed.stream()
        .map(FileFamily::syncIntervalNs)
        .max(Long::compare)
        .map(ns ->
            "Syncs of %s seem to follow a timer. If commits wait for it in the program's own buffer, which can't be traced, a crash can take the whole interval of %s."
                .formatted(names(timed), Quantities.time(ns)));
  }

  /** Returns a warning if {@code sync_file_range} seems to stand in for a sync. */
  private Optional<String> writeBackOnly() {
    List<FileFamily> files = result.onDisk(f -> f.writeBackNs() != null && f.methods().isEmpty());
    long ns = files.stream().mapToLong(FileFamily::writeBackNs).sum();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s waited %s in sync_file_range, which does not make data durable."
                .formatted(names(files), Quantities.time(ns)));
  }

  private void neverSynced() {
    List<FileFamily> left =
        result
            .onDisk(f -> f.methods().isEmpty() && f.unsyncedKnown() && f.unsynced().leftBytes() > 0)
            .stream()
            .sorted(Comparator.comparingLong(family -> -family.unsynced().leftBytes()))
            .toList();
    long bytes = left.stream().mapToLong(family -> family.unsynced().leftBytes()).sum();
    if (!left.isEmpty() && (sentences.isEmpty() || bytes >= FEW_BYTES)) {
      warnedOfLoss = true;
      sentences.add(
          "%s: the %s written can be lost on power loss. %s"
              .formatted(
                  notSynced(left),
                  Quantities.size(bytes),
                  left.stream().anyMatch(FileFamily::direct)
                      ? "O_DIRECT does not help: data may stay in the device's cache."
                      : unsafeRenames().isEmpty()
                          ? "This is acceptable for message logs, and for data protected by a"
                              + " synced write-ahead log."
                          : "")
              .strip());
    }
    // Beside a durable file, an unsynced mapping is mostly shared memory, such as SQLite's -shm.
    List<FileFamily> mapped =
        result.onDisk(family -> family.methods().isEmpty() && family.mapped());
    if (sentences.isEmpty() && !mapped.isEmpty()) {
      sentences.add(notSynced(mapped) + "; memory-mapped writes can't be traced.");
    }
  }

  private List<Renames> unsafeRenames() {
    return result.renames().stream().filter(renames -> renames.fileUnsynced() > 0).toList();
  }

  private void renamedUnsynced() {
    List<String> names = unsafeRenames().stream().map(each -> Names.shown(each.to())).toList();
    if (!names.isEmpty()) {
      warnedOfLoss = true;
      sentences.add(
          "A file was renamed to %s before it was synced: a power loss may leave it empty or torn."
              .formatted(Phrases.first(MAX_NAMES, ", ", names)));
    }
  }

  private String notSynced(List<FileFamily> families) {
    return result.mayHaveMissedSyncs()
        ? "No sync of %s was seen %s".formatted(names(families), during)
        : "%s %s not synced %s"
            .formatted(names(families), families.size() == 1 ? "was" : "were", during);
  }

  private void inMemory() {
    List<FileFamily> files =
        result.families().stream()
            .filter(family -> result.inMemory(family) && family.kind() == Kind.FILES)
            .filter(family -> sentences.isEmpty() || !family.methods().isEmpty())
            .toList();
    if (!files.isEmpty()) {
      sentences.add(
          "%s %s on an in-memory file system, where syncs do not make data durable."
              .formatted(names(files), files.size() == 1 ? "is" : "are"));
    }
  }

  private String nothingKept() {
    String program = Names.shown(result.program());
    if (result.families().stream().anyMatch(f -> f.kind() == Kind.UNNAMED)) {
      return "No sync was seen %s, and %s wrote to files whose names are not known."
          .formatted(during, program);
    } else if (result.families().stream().anyMatch(family -> family.writtenBytes() > 0)) {
      return "No sync was seen %s; the data that %s wrote was later deleted."
          .formatted(during, program);
    } else if (!WatchVerdict.of(result).passed()) {
      return "No write or sync by %s was seen %s, but some calls may have been missed."
          .formatted(program, during);
    } else if (result.families().stream().anyMatch(family -> family.writes().failed() > 0)) {
      return "All writes by %s failed %s.".formatted(program, during);
    }
    return "%s wrote no file %s: watch it under load, or watch the process that does the writing."
        .formatted(program, during);
  }

  private static String names(List<FileFamily> families) {
    List<String> names = new ArrayList<>();
    int named = families.size() > MAX_NAMES ? MAX_NAMES - 1 : families.size();
    families.subList(0, named).forEach(family -> names.add(Names.shown(family.name())));
    if (named < families.size()) {
      names.add(Quantities.number(families.size() - named) + " more");
    }
    return Phrases.listed("and", names);
  }
}
