package org.ackmark.results.show.watch;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.FileFamily.MethodCount;
import org.ackmark.results.judge.watch.FileFamily.Step;
import org.ackmark.results.judge.watch.FileFamily.Unsynced;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.SlowCall.Waited;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchedDisk;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.SchemaVersion;

/** Builds a made-up watch of 30 s. */
public final class SampleWatch {
  static final long MS = 1_000_000;
  private static final int STEPS = 240;
  private static final long WATCHED_NS = 30_000 * MS;

  final List<Files> files = new ArrayList<>();
  final List<Renames> renames = new ArrayList<>();
  final List<SlowCall> slowest = new ArrayList<>();
  final List<BlindSpot> unseen = new ArrayList<>();
  private final String program;
  long lostEvents;
  long syncingNs;
  WatchResult.Ending ending = WatchResult.Ending.TIME_UP;

  public SampleWatch(String program) {
    this.program = program;
  }

  /** A family whose writes have 8 KiB, and whose syncs mostly take 0.2 ms. */
  static final class Files {
    final String name;
    final long writes;
    final long syncs;
    Kind kind = Kind.FILES;
    String disk = "vda";
    boolean direct;
    boolean mapped;
    long failedSyncs;
    long peak;
    Long medianSyncBytes; // null if all syncs are alike
    long slowestSyncNs = 4 * MS;
    Unsynced unsynced;

    Files(String name, long writes, long syncs, long longestNs) {
      this.name = name;
      this.writes = writes;
      this.syncs = syncs;
      this.peak = Math.ceilDiv(syncs, 30);
      this.unsynced =
          writes == 0
              ? null
              : new Unsynced(longestNs, syncs == 0, syncs == 0 ? writes << 13 : 0, 0);
    }

    FileFamily family() {
      Random random = new Random(name.hashCode());
      List<Step> steps = new ArrayList<>();
      for (int i = 0; i < STEPS; i++) {
        long synced = syncs * (i + 1) / STEPS - syncs * i / STEPS;
        long written = writes * (i + 1) / STEPS - writes * i / STEPS;
        steps.add(
            new Step(
                synced,
                written << 13,
                written == 0 ? 0 : random.nextLong(20_000, 90_000),
                synced == 0 ? 0 : random.nextLong(300_000, 2 * MS)));
      }
      return new FileFamily(
          name,
          "/data/" + name,
          kind,
          disk,
          direct,
          mapped,
          null,
          calls(writes, 0, 12_000, MS, 8192),
          syncCalls(),
          syncs == 0 ? List.of() : List.of(new MethodCount(SyncMethod.FDATASYNC, syncs)),
          writes << 13,
          peak,
          syncs == 0 ? 0 : 1,
          unsynced,
          null,
          null,
          null,
          null,
          steps);
    }

    private Calls syncCalls() {
      long mean = (writes << 13) / Math.max(1, syncs);
      Calls alike = calls(syncs, failedSyncs, 200_000, slowestSyncNs, mean);
      return medianSyncBytes == null
          ? alike
          : new Calls(
              syncs, failedSyncs, alike.totalNs(), alike.latency(), medianSyncBytes, 2 * mean);
    }

    private static Calls calls(long count, long failed, long p50Ns, long maxNs, long bytes) {
      Latency latency = new Latency(p50Ns, count < 1000 ? null : 3 * p50Ns, null, maxNs, "few");
      return count == 0
          ? new Calls(0, 0, 0, Latency.none(), null, null)
          : new Calls(count, failed, count * p50Ns, latency, bytes, bytes);
    }
  }

  Files add(String name, long writes, long syncs, long longestNs) {
    files.add(new Files(name, writes, syncs, longestNs));
    return files.getLast();
  }

  public static SampleWatch postgres() {
    SampleWatch watch = new SampleWatch("postgres");
    watch.syncingNs = 18_300 * MS;
    watch.add("pg_wal/*", 87_000, 87_000, 49 * MS).slowestSyncNs = 48 * MS;
    watch.add("base/5/*", 15_360, 0, 29_900 * MS);
    watch.add("log/postgresql-*.log", 128, 0, 28_000 * MS);
    watch.slowest.addAll(
        List.of(
            slow(12_345, 48, "pg_wal/*", Waited.SYNC, "fdatasync", false),
            slow(12_500, 21, "base/5/*", Waited.WRITE, "pwrite64", true),
            slow(12_600, 9, "pg_wal/*", Waited.SYNC, "fdatasync", false),
            new SlowCall(2_000 * MS, 7 * MS, "old.tmp", Waited.OTHER, "unlink", 0, false, false)));
    watch.renames.add(new Renames("stat.tmp", "pg_stat/stat", 3, 0, 2));
    watch.unseen.add(new BlindSpot(BlindSpot.Cause.NAMES, 4));
    return watch;
  }

  private static SlowCall slow(
      long atMs, long tookMs, String family, Waited waited, String call, boolean duringSync) {
    return new SlowCall(atMs * MS, tookMs * MS, family, waited, call, 8192, duringSync, false);
  }

  static SampleWatch redisEverySecond() {
    SampleWatch watch = new SampleWatch("redis-server");
    watch.add("appendonly.aof", 60_000, 29, 1_000 * MS);
    return watch;
  }

  /** Returns a watch in which everything has this name, and every list has an entry. */
  public static SampleWatch named(String name) {
    SampleWatch watch = new SampleWatch(name);
    watch.add(name, 30_000, 30_000, MS).failedSyncs = 2;
    watch.add(name + "2", 300, 0, MS).mapped = true;
    watch.slowest.add(slow(1, 5, name, Waited.OTHER, name, false));
    watch.renames.add(new Renames(name, name, 1, 1, 1));
    for (BlindSpot.Cause cause : BlindSpot.Cause.values()) {
      watch.unseen.add(new BlindSpot(cause, 2));
    }
    watch.lostEvents = 1234;
    return watch;
  }

  public WatchResult result() {
    return new WatchResult(
        SchemaVersion.CURRENT.toString(),
        1,
        "1.0",
        "6.18.0",
        Instant.parse("2026-01-31T12:00:00Z"),
        program,
        9,
        WATCHED_NS,
        ending,
        lostEvents,
        WATCHED_NS / STEPS,
        null,
        files.stream().map(Files::family).toList(),
        List.of(
            new WatchedDisk("vda", "ext4", false, syncingNs, null, null),
            new WatchedDisk("0:25", "tmpfs", true, 0, null, null)),
        renames,
        slowest,
        unseen);
  }
}
