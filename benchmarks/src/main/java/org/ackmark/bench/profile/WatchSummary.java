package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.ackmark.bench.machine.probe.CpuLoad;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/**
 * Derives a workload description from a program's I/O trace, as recorded by {@code ackmark watch}.
 * Files with similar names are grouped, and the group with the most syncs is assumed to be the
 * program's log. Other groups on the same disk are included if they receive a significant amount of
 * I/O. Has no side effects.
 */
final class WatchSummary {
  private static final int MAX_ENTRIES = 6;
  private static final int MAX_NAMES = 3;

  /** A family matters from this share of the time in syncs, or of the written bytes. */
  private static final double MIN_SHARE = 0.01;

  /** Syncs that overlap for a smaller share of their time count as one after another. */
  private static final double OVERLAP = 0.05;

  /**
   * The least headroom that rounding the threads down may leave on the watched disk. A check says
   * no below 0.7, and its rounds vary.
   */
  private static final double MIN_OWN_HEADROOM = 0.8;

  /** On CPUs that are less busy, hardly a sync waits for one. */
  private static final double MIN_BUSY_PERCENT = 10;

  private static final long PAGE_BYTES = 4096;
  private static final double NS_PER_SECOND = 1e9;

  private static final Comparator<FileFamily> BUSIEST_FIRST =
      Comparator.comparingLong((FileFamily family) -> family.syncs().count())
          .thenComparingLong(FileFamily::writtenBytes)
          .reversed();

  private final WatchResult watched;
  private final List<FileFamily> active; // written or synced, and not in memory

  WatchSummary(WatchResult watched) {
    this.watched = watched;
    this.active =
        watched.families().stream()
            .filter(family -> family.syncs().count() > 0 || family.writtenBytes() > 0)
            .filter(family -> !inMemory(family))
            .sorted(BUSIEST_FIRST)
            .toList();
  }

  private boolean inMemory(FileFamily family) {
    return watched.disks().stream().anyMatch(d -> d.memory() && d.name().equals(family.disk()));
  }

  Optional<WatchedWorkload> workload(Function<String, Optional<String>> identity) {
    return active.stream()
        .filter(WatchSummary::hasContent)
        .findFirst()
        .map(log -> around(log, identity));
  }

  private static boolean hasContent(FileFamily family) {
    return family.kind() == Kind.FILES && (family.writtenBytes() > 0 || isMapping(family));
  }

  /** Stores into a mapping are not seen, so such a family seems to sync nothing. */
  private static boolean isMapping(FileFamily family) {
    return family.writtenBytes() == 0 && (family.mapped() || method(family) == SyncMethod.MSYNC);
  }

  private WatchedWorkload around(FileFamily log, Function<String, Optional<String>> identity) {
    List<FileFamily> kept =
        active.stream()
            .filter(family -> hasContent(family) && Objects.equals(family.disk(), log.disk()))
            .filter(family -> family.equals(log) || matters(List.of(family)))
            .limit(MAX_ENTRIES)
            .toList();
    List<FileFamily> rest = active.stream().filter(family -> !kept.contains(family)).toList();
    return new WatchedWorkload(
        named(watched.program()),
        syncsOneAtATime(log.disk(), kept),
        kept.stream().map(family -> entry(family, family.equals(log))).toList(),
        leftOut(log, kept, rest),
        leftOutPercent(log, rest),
        unseen(log, kept, rest),
        Math.min(watched.watchedNs() / 1_000_000 * 1_000_000, TimeUnit.HOURS.toNanos(24)),
        Optional.ofNullable(log.disk()).flatMap(identity).orElse(null),
        cpuBusyPercent());
  }

  private int cpuBusyPercent() {
    double percent = Objects.requireNonNullElse(watched.cpuBusyPercent(), 0.0);
    return percent < MIN_BUSY_PERCENT
        ? 0
        : (int) Math.min(Math.round(percent), CpuLoad.MAX_PERCENT);
  }

  private boolean matters(List<FileFamily> families) {
    return Math.max(syncShare(families, active), byteShare(families, active)) >= MIN_SHARE;
  }

  private static double syncShare(List<FileFamily> part, List<FileFamily> all) {
    return share(part, all, family -> family.syncs().totalNs());
  }

  private static double byteShare(List<FileFamily> part, List<FileFamily> all) {
    return share(part, all, FileFamily::writtenBytes);
  }

  private static double share(
      List<FileFamily> part, List<FileFamily> all, ToLongFunction<FileFamily> amount) {
    return (double) part.stream().mapToLong(amount).sum()
        / Math.max(1, all.stream().mapToLong(amount).sum());
  }

  private boolean syncsOneAtATime(String disk, List<FileFamily> kept) {
    long sumNs =
        active.stream()
            .filter(family -> Objects.equals(family.disk(), disk))
            .mapToLong(family -> family.syncs().totalNs())
            .sum();
    return kept.stream().filter(family -> family.syncs().count() > 0).count() > 1
        && kept.stream().allMatch(family -> threads(family) == 1)
        && watched.disks().stream()
            .anyMatch(d -> d.name().equals(disk) && d.syncingNs() >= (1 - OVERLAP) * sumNs);
  }

  /**
   * Rounds to the nearest, because each thread too many adds headroom that the program lacks. But a
   * program that always had 1.4 syncs in progress needs two, or its own disk would seem too slow.
   */
  private int threads(FileFamily family) {
    double inProgress = watched.perSecond(family.syncs().totalNs()) / NS_PER_SECOND;
    long needed = (long) Math.ceil(MIN_OWN_HEADROOM * inProgress);
    return Math.clamp(
        Math.max(Math.round(family.concurrentSyncs()), needed), 1, WatchedFiles.MAX_CONCURRENT);
  }

  private WatchedFiles entry(FileFamily family, boolean isLog) {
    SyncMethod sync = method(family);
    boolean mapping = isMapping(family);
    long writes = mapping ? family.syncs().count() : family.writes().count();
    long bytesPerWrite =
        mapping ? PAGE_BYTES : Math.round((double) family.writtenBytes() / Math.max(1, writes));
    long bytesPerSync =
        mapping ? PAGE_BYTES : Objects.requireNonNullElse(family.syncs().p50Bytes(), 0L);
    boolean stores = mapping || sync == SyncMethod.MSYNC;
    return new WatchedFiles(
        named(family.name()),
        sync,
        family.direct() && !stores,
        stores ? Blocks.OVERWRITTEN : Objects.requireNonNullElse(family.blocks(), Blocks.GROWING),
        rate(writes),
        Math.clamp(bytesPerWrite, 1, WatchedFiles.MAX_BYTES),
        sync == null ? 0 : rate(family.syncs().count()),
        sync == null ? 0 : peak(family),
        sync == null ? 0 : Math.min(bytesPerSync, WatchedFiles.MAX_BYTES),
        threads(family),
        sync == null ? null : rounded(family.syncs().latency().p50Ns()),
        sync == null ? null : rounded(family.syncs().latency().p99Ns()),
        FileShape.of(family, watched.watchedNs(), sync != null, !mapping, isLog));
  }

  /** Returns null without syncs. A check must not sync the files of others, as syncfs does. */
  private static SyncMethod method(FileFamily family) {
    if (family.syncs().count() == 0 || family.methods().isEmpty()) {
      return null;
    }
    SyncMethod usual = family.methods().getFirst().method();
    if (usual.syncsOnWrite()) {
      return SyncMethod.DSYNC;
    }
    return WorkloadFileReader.METHODS.contains(usual) ? usual : SyncMethod.FSYNC;
  }

  /** In a watch of less than a second, no second has as many syncs as the mean. */
  private double peak(FileFamily family) {
    return Math.clamp(
        (double) family.peakSyncsPerSecond(),
        rate(family.syncs().count()),
        WatchedFiles.MAX_PER_SECOND);
  }

  private double rate(long count) {
    double exact = watched.perSecond(count);
    double shown = exact < 100 ? Math.rint(100 * exact) / 100 : Math.rint(exact);
    return Math.clamp(shown, WatchedFiles.MIN_PER_SECOND, WatchedFiles.MAX_PER_SECOND);
  }

  static Long rounded(Long ns) {
    return ns == null || ns < 10_000 ? ns : Long.valueOf(Math.round(ns / 1e3) * 1_000);
  }

  private static String named(String name) {
    return name == null || name.isBlank() ? "unnamed" : name;
  }

  private List<String> leftOut(FileFamily log, List<FileFamily> kept, List<FileFamily> rest) {
    Predicate<FileFamily> files = family -> family.kind() == Kind.FILES;
    Predicate<FileFamily> beside = family -> Objects.equals(family.disk(), log.disk());
    List<String> phrases = new ArrayList<>();
    part("directory syncs", rest, f -> f.kind() == Kind.FOLDERS).ifPresent(phrases::add);
    part("file system syncs", rest, f -> f.kind() == Kind.FILE_SYSTEMS).ifPresent(phrases::add);
    List<FileFamily> elsewhere = rest.stream().filter(files.and(beside.negate())).toList();
    part(names(elsewhere) + " on another disk", elsewhere, files).ifPresent(phrases::add);
    part("other files", rest, files.and(beside)).ifPresent(phrases::add);
    stores(kept, family -> !mustBeDurable(family, log)).ifPresent(phrases::add);
    return phrases;
  }

  /** A sync of all file systems has no disk, and counts for this one. */
  private int leftOutPercent(FileFamily log, List<FileFamily> rest) {
    List<FileFamily> here =
        active.stream()
            .filter(family -> family.kind() != Kind.UNNAMED)
            .filter(family -> family.disk() == null || family.disk().equals(log.disk()))
            .toList();
    List<FileFamily> lacking = here.stream().filter(rest::contains).toList();
    double share = Math.max(syncShare(lacking, here), byteShare(lacking, here));
    return share < MIN_SHARE
        ? 0
        : (int) Math.min(Math.round(100 * share), WatchedWorkload.MAX_LEFT_OUT_PERCENT);
  }

  private List<String> unseen(FileFamily log, List<FileFamily> kept, List<FileFamily> rest) {
    List<String> phrases = new ArrayList<>();
    part("files of unknown name", rest, f -> f.kind() == Kind.UNNAMED).ifPresent(phrases::add);
    stores(kept, family -> mustBeDurable(family, log)).ifPresent(phrases::add);
    phrases.addAll(WatchedWaits.notImitated(watched, log));
    if (watched.has(BlindSpot.Cause.ASYNC_IO)) {
      phrases.add("writes and syncs through io_uring or AIO");
    }
    if (watched.lostEvents() > 0) {
      phrases.add(
          Quantities.count(watched.lostEvents(), "lost event") + ", so rates are underestimated");
    }
    return phrases;
  }

  /** Stores into other mappings, such as shared memory, keep no commit waiting. */
  private static boolean mustBeDurable(FileFamily family, FileFamily log) {
    return family.equals(log) || family.syncs().count() > 0;
  }

  private static Optional<String> stores(List<FileFamily> kept, Predicate<FileFamily> member) {
    List<FileFamily> mapped =
        kept.stream().filter(member).filter(f -> f.mapped() || isMapping(f)).toList();
    return mapped.isEmpty()
        ? Optional.empty()
        : Optional.of("memory-mapped writes to " + names(mapped));
  }

  private static String names(List<FileFamily> families) {
    return Phrases.first(MAX_NAMES, ", ", families.stream().map(FileFamily::name).toList());
  }

  private Optional<String> part(String what, List<FileFamily> rest, Predicate<FileFamily> member) {
    List<FileFamily> part = rest.stream().filter(member).toList();
    if (!matters(part)) {
      return Optional.empty();
    }
    double ofSyncs = syncShare(part, active);
    double ofBytes = byteShare(part, active);
    return Optional.of(
        "%s (%s of the %s)"
            .formatted(
                what,
                Quantities.percent(100 * Math.max(ofSyncs, ofBytes)),
                ofSyncs >= ofBytes ? "time in syncs" : "bytes"));
  }
}
