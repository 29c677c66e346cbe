package org.ackmark.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.spi.AckTracker;
import org.junit.jupiter.api.Test;

class OrderedSenderTest {
  private final AckTracker receipts = new AckTracker(0);
  private final List<String> sent = new ArrayList<>();
  private final OrderedSender<String> sender =
      new OrderedSender<>(
          receipts,
          (token, record) -> {
            if (record.isEmpty()) {
              throw new IllegalArgumentException("empty");
            }
            sent.add(token + record);
          });

  @Test
  void shouldNotLetARecordOvertakeAnEarlierOne() throws IOException {
    long first = receipts.next();
    sender.send(receipts.next(), "b");
    assertEquals(List.of(), sent);
    sender.send(first, "a");
    assertEquals(List.of("1a", "2b"), sent);
  }

  @Test
  void shouldSendNothingBehindARefusedRecord() throws IOException {
    long first = receipts.next();
    long second = receipts.next();
    assertThrows(IOException.class, () -> sender.send(first, ""));
    sender.send(second, "b");
    assertEquals(List.of(), sent);
    assertFalse(receipts.isPending(second));
    assertThrows(IOException.class, () -> receipts.await(second));
  }
}
