package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskStatTest {
  @Test
  void shouldNotTakeAPartOfTheNameForTheState(@TempDir Path task) throws IOException {
    assertEquals(Optional.empty(), TaskStat.of(task));
    Files.writeString(task.resolve("stat"), "7 (a) T b) S 1 2 3 4 5 6 7 8 9 10 42 0\n");
    TaskStat stat = TaskStat.of(task).orElseThrow();
    assertFalse(stat.isIn("T"));
    assertTrue(stat.isIn("RS"));
    assertEquals(42, stat.ticks(TaskStat.USER_TIME));
  }
}
