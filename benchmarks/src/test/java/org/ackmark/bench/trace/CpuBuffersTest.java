package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuBuffersTest {
  @TempDir private Path folder;

  private Path cpu(String name, long laterNs, int entries) throws IOException {
    Path cpu = Files.createDirectories(folder.resolve(name));
    ByteBuffer page = ByteBuffer.wrap(RecordedPage.bytes()).order(ByteOrder.LITTLE_ENDIAN);
    Files.write(cpu.resolve("trace_pipe_raw"), page.putLong(0, page.getLong(0) + laterNs).array());
    Files.writeString(
        cpu.resolve("stats"),
        "entries: %s\noverrun: 1\ncommit overrun: 2\nbytes: 9\ndropped events: 4\nread events: 8\n"
            .formatted(entries));
    return cpu;
  }

  @Test
  void shouldMergeProcessorsByTimeAndHoldLaterEventsBack() throws IOException {
    CpuBuffers buffers =
        new CpuBuffers(List.of(cpu("cpu0", 1, 8), cpu("cpu1", 0, 8)), RecordedPage.decoder(), 100);
    List<TraceEvent> early = buffers.takeBefore(76_920_400_000_000L); // during the pause
    assertEquals(8, early.size());
    assertEquals(early.stream().sorted(Comparator.comparingLong(TraceEvent::ns)).toList(), early);

    cpu("cpu0", 0, 0); // reading a buffer without entries would block
    cpu("cpu1", 0, 0);
    assertEquals(8, buffers.takeBefore(Long.MAX_VALUE).size());
    assertEquals(14, buffers.lostEvents());
  }

  @Test
  void shouldCountWhatItHasNoRoomFor() throws IOException {
    CpuBuffers buffers =
        new CpuBuffers(List.of(cpu("cpu0", 1, 8), cpu("cpu1", 0, 8)), RecordedPage.decoder(), 8);
    assertEquals(8, buffers.takeBefore(Long.MAX_VALUE).size());
    assertEquals(14 + 8, buffers.lostEvents());
  }
}
