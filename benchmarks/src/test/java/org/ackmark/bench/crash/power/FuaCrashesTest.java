package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;
import org.junit.jupiter.api.Test;

class FuaCrashesTest {
  private static final int BLOCK = 4096;
  private static final long ACK_NS = 900;

  private final List<DeviceEvent> events = new ArrayList<>();
  private final List<FileCall> calls = new ArrayList<>();

  /** Adds a direct write of one block, during which the device writes so many. */
  private void write(long atNs, int blocks, boolean synced) {
    Set<Flag> flags = synced ? Set.of(Flag.DIRECT, Flag.SYNCED) : Set.of(Flag.DIRECT);
    calls.add(
        new FileCall(
            FileCall.Kind.WRITE,
            "pwrite64",
            "f",
            "",
            1,
            0,
            BLOCK,
            flags,
            atNs,
            atNs + 9,
            1,
            BLOCK));
    events.add(new DeviceEvent.Write(atNs + 1, 0, blocks * BLOCK, new byte[0]));
    if (synced) {
      flush(atNs + 2);
    }
  }

  private void flush(long atNs) {
    events.add(new DeviceEvent.Flush(atNs, events.size()));
  }

  private List<CrashState> states() {
    events.add(new DeviceEvent.Cut(ACK_NS + 1));
    return new FuaCrashes(new BlockTrace(PagedImage.ofSize(4 * BLOCK), events), calls)
        .states(ns -> ns >= ACK_NS ? 1 : 0);
  }

  @Test
  void shouldDropADirectWriteThatOnlyTheFlushOfAnotherSaved() {
    write(100, 1, false);
    write(200, 1, true);

    assertEquals(
        List.of(new CrashState(CrashState.Shape.SUBSET, 0, 3, List.of(new Fragment(0, 0, BLOCK)))),
        states());
  }

  @Test
  void shouldNotLetTheNextWriteHideALossIfTheAcknowledgementIsReadLate() {
    write(100, 1, false);
    write(200, 1, true);
    write(300, 1, false);

    assertEquals(
        List.of(new Fragment(0, 0, BLOCK), new Fragment(3, 0, BLOCK)),
        states().getFirst().dropped());
  }

  @Test
  void shouldKeepADirectWriteThatWasSynced() {
    write(100, 1, false);
    flush(150);
    write(200, 1, true);

    assertEquals(List.of(), states());
  }

  @Test
  void shouldKeepADirectWriteBeforeOneWithOSync() {
    write(100, 1, false);
    write(200, 1, true);
    calls.add(calls.removeLast().withFlags(Set.of(Flag.DIRECT, Flag.SYNCED, Flag.FLUSHES_CACHE)));
    assertEquals(List.of(), states());
  }

  @Test
  void shouldKeepADirectWriteIfAnotherThreadsSyncSharedTheFlush() {
    write(100, 1, false);
    write(200, 1, true);
    calls.add(calls.getLast().with().kind(FileCall.Kind.SYNC).flags(Set.of()).thread(2).build());
    assertEquals(List.of(), states());
  }

  @Test
  void shouldKeepADirectWriteIfTheJournalWasCommitted() {
    write(100, 1, false);
    write(200, 3, true);

    assertEquals(List.of(), states());
  }
}
