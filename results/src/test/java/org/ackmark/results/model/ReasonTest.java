package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ReasonTest {
  @Test
  void shouldNotNameAWrappedException() {
    IOException missing = new NoSuchFileException("a.log");
    assertEquals("a.log: no such file", Reason.of(new ExecutionException(missing)));
    assertEquals(
        "lsn=7: a.log: no such file", Reason.of(new IOException("lsn=7: " + missing, missing)));
  }

  @Test
  void shouldNotLoseWhatOnlyTheTypeTells() {
    assertEquals("the data ended early", Reason.of(new EOFException()));
    assertEquals(
        "out of memory: Java heap space", Reason.of(new OutOfMemoryError("Java heap space")));
  }

  @Test
  void shouldNotHideThePlaceOfABug() {
    String reason =
        Reason.of(assertThrows(RuntimeException.class, () -> List.of().iterator().next()));
    assertTrue(reason.matches("unexpected error at ReasonTest.java:\\d+: no such element"), reason);
  }
}
