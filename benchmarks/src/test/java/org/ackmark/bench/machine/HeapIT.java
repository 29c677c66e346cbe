package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.Tool;
import org.junit.jupiter.api.Test;

class HeapIT {
  @Test
  void shouldNotGrowWithTheMachine() throws Exception {
    long bytes = Heap.usual().bytes();
    List<String> large =
        JavaCommand.of(List.of("-XX:MaxRAM=1t"), UsualHeap.class.getName(), List.of());
    assertEquals(Long.toString(bytes), Tool.of(large, Duration.ofMinutes(1)).run().strip());
  }

  static final class UsualHeap {
    private UsualHeap() {}

    public static void main(String[] words) {
      System.out.println(Heap.usual().bytes());
    }
  }
}
