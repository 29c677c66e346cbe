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

  private static String held(DeviceTape tape, int cut, List<Fragment> dropped) {
    CrashState state = new CrashState(Shape.SUBSET, tape.durable(cut), cut, dropped);
    return Tapes.sectors(new TapePlayer(tape).image(state), 4);
  }

  @Test
  void shouldKeepWhatWasFlushedAndLoseWhatIsDropped() throws Exception {
    Recording device = Tapes.recording();
    Tapes.write(device, 0, "ab"); // event 0
    device.flush(); // 1
    Tapes.write(device, 1, "cd"); // 2
    Tapes.write(device, 3, "e"); // 3
    DeviceTape tape = device.cut();

    assertEquals("acde", held(tape, 4, List.of()));
    assertEquals("ab.e", held(tape, 4, List.of(tape.whole(2))));
    assertEquals("ab..", held(tape, 4, List.of(tape.whole(2), tape.whole(3))));
    assertEquals("acd.", held(tape, 3, List.of()), "a crash before the last write");
    assertEquals("abde", held(tape, 4, List.of(new Fragment(2, 0, 512))), "torn");
    assertEquals("....", held(tape, 1, List.of(tape.whole(0))), "a crash before the flush");
  }

  @Test
  void shouldNotCoverByAFlushWhatWasWrittenWhileItRan() throws Exception {
    DeviceTape tape = writtenWhileFlushing();
    while (!(tape.events().get(2) instanceof DeviceEvent.Flush)) { // the flush was over too soon
      tape = writtenWhileFlushing();
    }

    assertEquals(List.of(1), tape.writes(tape.durable(3), 3), "only the first write is safe");
  }

  private static DeviceTape writtenWhileFlushing() throws Exception {
    Recording device = new Recording(PagedImage.ofSize(1 << 16), ENOUGH_NS);
    Tapes.write(device, 0, "a");
    FutureTask<Void> flushing =
        new FutureTask<>(() -> {
          device.flush();
          return null;
        });
    Thread flush = Thread.ofPlatform().start(flushing);
    while (flush.getState() != Thread.State.TIMED_WAITING && flush.isAlive()) {
      Thread.onSpinWait();
    }
    Tapes.write(device, 1, "b");
    flush.join();
    return device.cut();
  }

  @Test
  void shouldForgetWhatComesAfterTheCutAndGoOnServing() throws Exception {
    Recording device = Tapes.recording();
    Tapes.write(device, 0, "a");
    device.cut();
    Tapes.write(device, 0, "b");
    DeviceTape tape = device.cut();

    assertEquals(2, tape.events().size());
    assertEquals("a...", held(tape, 1, List.of()));
    ByteBuffer now = ByteBuffer.allocate(512);
    device.read(0, now);
    assertEquals('b', now.get(0));
  }

  @Test
  void shouldTakeZerosForAWriteLikeOthers() throws Exception {
    Recording device = Tapes.recording();
    Tapes.write(device, 0, "abc");
    device.flush();
    device.write(512, ByteBuffer.allocate(512));
    device.zero(1024, 512);
    DeviceTape tape = device.cut();

    assertEquals("a...", held(tape, 4, List.of()));
    assertEquals("ab..", held(tape, 4, List.of(tape.whole(2))));
    assertEquals("a.c.", held(tape, 4, List.of(tape.whole(3))));
  }

  @Test
  void shouldLoseFlushedWritesOnceTheDeviceLies() throws Exception {
    Recording device = Tapes.recording();
    Tapes.write(device, 0, "a");
    device.flush();
    Tapes.write(device, 1, "b");
    device.flush();
    DeviceTape honest = device.cut();
    DeviceTape lying = honest.lyingFrom(2);

    assertEquals(List.of(), honest.writes(honest.durable(4), 4));
    assertEquals(List.of(2), lying.writes(lying.durable(4), 4));
  }

  @Test
  void shouldHoldTheSameWhenOnlyThePartThatMattersIsKept() throws Exception {
    Recording device = Tapes.recording();
    Tapes.write(device, 0, "abcd");
    device.flush();
    Tapes.write(device, 1, "x");
    Tapes.write(device, 2, "y");
    DeviceTape tape = device.cut();
    CrashState state = new CrashState(Shape.SUBSET, 2, 4, List.of(tape.whole(2)));
    CrashState shifted = state.after(2);

    DeviceTape part = tape.part(2, 4);

    assertEquals("abyd", Tapes.sectors(new TapePlayer(tape).image(state), 4));
    assertEquals("abyd", Tapes.sectors(new TapePlayer(part).image(shifted), 4));
  }
}
