package org.ackmark.bench.machine.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.model.Latency;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// A slice of an hour ends only by what is tested, and an interrupt looks like a failed sync.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MixedProbeTest {
  private static final long HOUR_NS = 3_600_000_000_000L;
  private static final long SYNC = -1;

  @TempDir private Path folder;

  private final List<Call> calls = Collections.synchronizedList(new ArrayList<>());

  private volatile long syncNs; // how long a sync blocks

  private record Call(String file, String thread, long bytes) {}

  /** Notes writes and syncs, and makes none. */
  private final class NotingDisk extends ForwardingDisk {
    NotingDisk() throws IOException {
      super(new PosixDisk(folder));
    }

    @Override
    public void sync() {}

    @Override
    protected LogFile wrap(LogFile file, String name, FileMethod method) {
      return new ForwardingFile(file) {
        @Override
        public void write(MemorySegment source, long from, long bytes, long offset) {
          calls.add(new Call(name, Thread.currentThread().getName(), bytes));
        }

        @Override
        public void sync() {
          calls.add(new Call(name, Thread.currentThread().getName(), SYNC));
          LockSupport.parkNanos(syncNs);
        }
      };
    }
  }

  private static WriteStream stream(double perSecond, long bytes) {
    return new WriteStream(
        FileMethod.FSYNC,
        Blocks.GROWING,
        true,
        perSecond,
        bytes,
        bytes,
        1,
        1,
        WriteStream.Variation.NONE);
  }

  private MixedProbe open(boolean oneAtATime, WriteStream... streams) throws Exception {
    MixedProbe probe = MixedProbe.open(new NotingDisk(), List.of(streams), oneAtATime);
    calls.clear();
    return probe;
  }

  private long writesOf(long bytes) {
    return calls.stream().filter(call -> call.bytes() == bytes).count();
  }

  private Set<String> threads() {
    return calls.stream().map(Call::thread).collect(Collectors.toSet());
  }

  @Test
  void shouldCountAStallForEachStepThatWasDueMeanwhile() throws Exception {
    try (MixedProbe probe = open(false, stream(1_000, 7))) {
      syncNs = 20_000_000; // each step begins at least 19 ms later than the one before
      AtomicLong made = new AtomicLong();
      MixedProbe.Paced paced =
          probe.paced(200_000_000, (_, _) -> made.incrementAndGet()).getFirst();
      assertTrue(paced.responses().maxNs() >= paced.commits().maxNs());
      assertTrue(paced.responses().maxNs() >= 19_000_000 * made.get(), paced::toString);
    }
  }

  @Test
  void shouldCountAStallForTheStepsThatCatchUpAfterIt() throws Exception {
    try (MixedProbe probe = open(false, stream(1_000, 7))) {
      syncNs = 400_000_000; // only the first; the median step is due at 250 ms
      Latency responses = probe.paced(500_000_000, (_, _) -> syncNs = 0).getFirst().responses();
      assertTrue(responses.p50Ns() >= 100_000_000, responses::toString);
    }
  }

  @Test
  void shouldSyncAfterEachBurstAndNotBetween() throws Exception {
    Bursts bursts = new Bursts(400_000_000, 1_000_000, 0, 100);
    WriteStream.Variation rounds = new WriteStream.Variation(null, bursts, 0, 400_000_000);
    try (MixedProbe probe =
        open(
            false,
            new WriteStream(
                FileMethod.FSYNC, Blocks.OVERWRITTEN, false, 7.5, 7, 7, 1, 1, rounds))) {
      probe.paced(1_200_000_000);
      assertEquals(
          List.of(7L, 7L, 7L, SYNC, 7L), calls.stream().map(Call::bytes).limit(5).toList());
    }
  }

  @Test
  void shouldMakeTheWritesOfAStepBeforeItsSync() throws Exception {
    try (MixedProbe probe =
        open(
            false,
            new WriteStream(
                FileMethod.FSYNC,
                Blocks.GROWING,
                true,
                3,
                10,
                31,
                2,
                1,
                WriteStream.Variation.NONE))) {
      probe.unpaced(HOUR_NS, 1);
    }
    assertEquals(
        List.of(5L, 5L, SYNC, 5L, 5L, SYNC, 16L, 15L, SYNC),
        calls.stream().map(Call::bytes).toList());
  }

  @Test
  void shouldKeepTheProportionsOfStreamsFlatOut() throws Exception {
    try (MixedProbe probe = open(false, stream(100, 10), stream(2, 500))) {
      assertTrue(probe.unpaced(HOUR_NS, 10_000) > 0);
    }
    assertEquals(List.of(500L, 10L), List.of(writesOf(10), writesOf(500)));
    assertEquals(2, threads().size());
  }

  @Test
  void shouldSyncInOneThreadIfTheProgramDid() throws Exception {
    try (MixedProbe probe = open(true, stream(2, 10), stream(1, 20))) {
      probe.unpaced(HOUR_NS, 1);
    }
    assertEquals(List.of(2L, 1L), List.of(writesOf(10), writesOf(20)));
    assertEquals(1, threads().size());
  }

  @Test
  void shouldNotWriteFasterThanItsRateWhenPaced() throws Exception {
    try (MixedProbe probe = open(false, stream(100, 10))) {
      assertTrue(probe.paced(50_000_000).getFirst().stepsPerSecond() <= 100.001);
    }
    assertTrue(writesOf(10) >= 1 && writesOf(10) <= 5, calls::toString);
  }

  @Test
  void shouldNotTakeTheLastSyncOfAPacedSliceForALag() throws Exception {
    try (MixedProbe probe =
        open(
            false,
            new WriteStream(
                FileMethod.FSYNC,
                Blocks.GROWING,
                false,
                2,
                7,
                7,
                1,
                1,
                WriteStream.Variation.NONE))) {
      syncNs = 600_000_000; // longer than the period of its only step
      assertEquals(2, probe.paced(1_000_000).getFirst().stepsPerSecond());
    }
  }

  @Test
  void shouldSyncWhatIsNeverSyncedOnlyAtTheEnd() throws Exception {
    try (MixedProbe probe =
        open(
            false,
            new WriteStream(
                FileMethod.FSYNC,
                Blocks.GROWING,
                false,
                2,
                7,
                7,
                1,
                1,
                WriteStream.Variation.NONE))) {
      probe.unpaced(HOUR_NS, 1);
    }
    assertEquals(List.of(7L, 7L, SYNC), calls.stream().map(Call::bytes).toList());
  }

  @Test
  void shouldReplaceAFullFileInsteadOfFillingTheDisk() throws Exception {
    try (MixedProbe probe = open(false, stream(200, 1 << 20))) {
      probe.unpaced(HOUR_NS, 1);
      assertNotEquals(calls.getFirst().file(), calls.getLast().file());
      assertEquals(
          1, new PosixDisk(folder).list().stream().filter(n -> n.contains("fresh")).count());
    }
    assertEquals(List.of(), new PosixDisk(folder).list());
  }

  @Test
  void shouldEndAllThreadsWhenASyncFails() throws Exception {
    List<WriteStream> streams = List.of(stream(1_000, 10), stream(0.01, 10));
    try (MixedProbe probe = MixedProbe.open(FailingDisk.afterSyncs(folder, 9), streams, false)) {
      assertThrows(IOException.class, () -> probe.unpaced(HOUR_NS, Long.MAX_VALUE));
    }
    try (MixedProbe probe = MixedProbe.open(FailingDisk.afterSyncs(folder, 9), streams, false)) {
      assertThrows(IOException.class, () -> probe.paced(HOUR_NS));
    }
  }

  @Test
  void shouldEndWhenInterrupted() throws Exception {
    try (MixedProbe probe = open(false, stream(0.01, 10))) {
      Thread.currentThread().interrupt();
      assertThrows(InterruptedIOException.class, () -> probe.paced(HOUR_NS));
    }
  }

  @Test
  void shouldSayThatDirectWritesAreRefusedAndLeaveNoFiles() throws IOException {
    List<WriteStream> streams =
        List.of(
            new WriteStream(
                FileMethod.DIRECT,
                Blocks.GROWING,
                true,
                1,
                1,
                1,
                1,
                1,
                WriteStream.Variation.NONE));
    FailingDisk disk = FailingDisk.withoutDirect(folder);
    assertThrows(UnavailableException.class, () -> MixedProbe.open(disk, streams, false));
    assertEquals(List.of(), disk.list());
  }
}
