package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.ackmark.bench.trace.TraceEvent.Enter;
import org.ackmark.bench.trace.TraceEvent.Exit;
import org.junit.jupiter.api.Test;

class PageDecoderTest {
  private static List<TraceEvent> recorded() throws IOException {
    return RecordedPage.decoder().decode(RecordedPage.bytes());
  }

  @Test
  void shouldReadNamesWithQuotesAndControlCharactersAndNoticeACutOne() throws IOException {
    Enter rename = (Enter) recorded().get(4);
    assertEquals(List.of(KernelPaths.shown("a\", b\n€"), "x".repeat(165) + "..."), rename.paths());
    assertEquals(List.of(false, true), rename.paths().stream().map(KernelPaths::isCut).toList());
  }

  @Test
  void shouldNameAWriteFromItsRegisters() throws IOException {
    Enter write = (Enter) recorded().get(2);
    assertEquals("pwrite64", write.call());
    assertEquals(4, write.arguments().get(0));
    assertEquals(4096, write.arguments().get(3));
    Exit exit = (Exit) recorded().get(3);
    assertEquals(new Exit(exit.ns(), RecordedPage.THREAD, "pwrite64", 6), exit);
  }

  @Test
  void shouldHaveTheTimesOfTheKernelsTextAlsoAfterALongPause() throws IOException {
    assertEquals(
        List.of(255080L, 255141L, 255153L, 255185L, 555330L, 555397L, 556427L, 559660L),
        recorded().stream().map(event -> (event.ns() + 500) / 1000 - 76_920_000_000L).toList());
  }

  @Test
  void shouldReadTheStartAndEndOfAChild() throws IOException {
    List<TraceEvent> last = recorded().subList(6, 8);
    assertEquals(
        List.of(
            new TraceEvent.Fork(
                last.get(0).ns(), RecordedPage.THREAD, RecordedPage.CHILD, 0x1200000),
            new TraceEvent.End(last.get(1).ns(), RecordedPage.CHILD)),
        last);
  }

  @Test
  void shouldSkipDiscardedEventsAndTheRestOfAPageAndTakeAbsoluteTimes() throws IOException {
    ByteBuffer page = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);
    page.putLong(1000).putLong(64 | 1L << 31); // with the flag for missed events
    page.putInt(1 << 5 | 29).putInt(12).putLong(-1); // a discarded event
    page.putInt(5 << 5 | 31).putInt(2); // an absolute time
    page.putInt(7 << 5 | 6).putInt(821).putInt(42).putLong(257).putLong(-2); // the end of openat
    page.putInt(29).putLong(-1); // the rest
    assertEquals(
        List.of(new Exit((2L << 27) + 5 + 7, 42, "openat", -2)),
        RecordedPage.decoder().decode(page.array()));
  }
}
