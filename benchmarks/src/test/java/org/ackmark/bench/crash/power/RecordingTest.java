package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.machine.device.PagedImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RecordingTest {
  private static final int ENOUGH_NS = 100_000_000;

  private static String held(BlockTrace trace, int cut, List<Fragment> dropped) {
    CrashState state = new CrashState(Shape.SUBSET, trace.durable(cut), cut, dropped);
    return Traces.sectors(new TracePlayer(trace).image(state), 4);
  }

  @Test
  void shouldKeepWhatWasFlushedAndLoseWhatIsDropped() throws Exception {
    Recording device = Traces.recording();
    Traces.write(device, 0, "ab"); // event 0
    device.flush(); // 1
    Traces.write(device, 1, "cd"); // 2
    Traces.write(device, 3, "e"); // 3
    BlockTrace trace = device.cut();

    assertEquals("acde", held(trace, 4, List.of()));
    assertEquals("ab.e", held(trace, 4, List.of(trace.whole(2))));
    assertEquals("ab..", held(trace, 4, List.of(trace.whole(2), trace.whole(3))));
    assertEquals("acd.", held(trace, 3, List.of()), "a crash before the last write");
    assertEquals("abde", held(trace, 4, List.of(new Fragment(2, 0, 512))), "torn");
    assertEquals("....", held(trace, 1, List.of(trace.whole(0))), "a crash before the flush");
  }

  @Test
  void shouldNotCoverByAFlushWhatWasWrittenWhileItRan() throws Exception {
    BlockTrace trace = writtenWhileFlushing();
    while (!(trace.events().get(2) instanceof DeviceEvent.Flush)) { // the flush was over too soon
      trace = writtenWhileFlushing();
    }

    assertEquals(List.of(1), trace.writes(trace.durable(3), 3), "only the first write is safe");
  }

  private static BlockTrace writtenWhileFlushing() throws Exception {
    Recording device = new Recording(PagedImage.ofSize(1 << 16), ENOUGH_NS);
    Traces.write(device, 0, "a");
    FutureTask<Void> flushing =
        new FutureTask<>(() -> {
          device.flush();
          return null;
        });
    Thread flush = Thread.ofPlatform().start(flushing);
    while (flush.getState() != Thread.State.TIMED_WAITING && flush.isAlive()) {
      Thread.onSpinWait();
    }
    Traces.write(device, 1, "b");
    flush.join();
    return device.cut();
  }

  @Test
  void shouldServeButNotRecordWritesAfterTheCut() throws Exception {
    Recording device = Traces.recording();
    Traces.write(device, 0, "a");
    device.cut();
    Traces.write(device, 0, "b");
    BlockTrace trace = device.cut();

    assertEquals(2, trace.events().size());
    assertEquals("a...", held(trace, 1, List.of()));
    ByteBuffer now = ByteBuffer.allocate(512);
    device.read(0, now);
    assertEquals('b', now.get(0));
  }

  @Test
  void shouldRecordZerosAsAWrite() throws Exception {
    Recording device = Traces.recording();
    Traces.write(device, 0, "abc");
    device.flush();
    device.write(512, ByteBuffer.allocate(512));
    device.zero(1024, 512);
    BlockTrace trace = device.cut();

    assertEquals("a...", held(trace, 4, List.of()));
    assertEquals("ab..", held(trace, 4, List.of(trace.whole(2))));
    assertEquals("a.c.", held(trace, 4, List.of(trace.whole(3))));
  }

  @Test
  void shouldLoseFlushedWritesOnceTheDeviceLies() throws Exception {
    Recording device = Traces.recording();
    Traces.write(device, 0, "a");
    device.flush();
    Traces.write(device, 1, "b");
    device.flush();
    BlockTrace honest = device.cut();
    BlockTrace lying = honest.lyingFrom(2);

    assertEquals(List.of(), honest.writes(honest.durable(4), 4));
    assertEquals(List.of(2), lying.writes(lying.durable(4), 4));
  }

  @Test
  void shouldBuildTheSameStateFromATrimmedTrace() throws Exception {
    Recording device = Traces.recording();
    Traces.write(device, 0, "abcd");
    device.flush();
    Traces.write(device, 1, "x");
    Traces.write(device, 2, "y");
    BlockTrace trace = device.cut();
    CrashState state = new CrashState(Shape.SUBSET, 2, 4, List.of(trace.whole(2)));
    CrashState shifted = state.after(2);

    BlockTrace part = trace.part(2, 4);

    assertEquals("abyd", Traces.sectors(new TracePlayer(trace).image(state), 4));
    assertEquals("abyd", Traces.sectors(new TracePlayer(part).image(shifted), 4));
  }
}
