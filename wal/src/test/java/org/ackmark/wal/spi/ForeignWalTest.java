package org.ackmark.wal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.RecordVisitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ForeignWalTest {
  /** Acknowledges odd tokens, and throws what no log should for even ones: 4 is an error. */
  private static final class Moody implements ForeignLog {
    private long last;

    @Override
    public synchronized long append(ByteBuffer record) {
      return ++last;
    }

    @Override
    public void await(long token) {
      if (token == 4) {
        throw new OutOfMemoryError("moody");
      }
      if (token % 2 == 0) {
        throw new IllegalStateException("moody");
      }
    }

    @Override
    public void replay(RecordVisitor visitor) {
      // it keeps nothing
    }

    @Override
    public void close() {
      // it holds nothing
    }
  }

  private static final LogProvider PROVIDER =
      new LogProvider() {
        @Override
        public String name() {
          return "moody";
        }

        @Override
        public Guarantee guarantee() {
          return Guarantee.POWER_LOSS;
        }

        @Override
        public ForeignLog open(Path directory) {
          return new Moody();
        }
      };

  /** It never lets a thread wait, and acknowledges record 1 when record 2 is appended. */
  private static final class Calling implements ForeignLog {
    private AckListener first;
    private long last;

    @Override
    public long append(ByteBuffer record) {
      if (++last == 2) {
        first.completed(1, null);
      }
      return last;
    }

    @Override
    public void await(long token) {
      throw new AssertionError("a thread waits for token=" + token);
    }

    @Override
    public boolean await(long token, AckListener listener) {
      first = listener;
      return true;
    }

    @Override
    public void replay(RecordVisitor visitor) {
      // it keeps nothing
    }

    @Override
    public void close() {
      first.completed(2, new IOException("closed"));
    }
  }

  @Test
  void shouldNeedNoThreadForALogThatCallsBack() throws Exception {
    List<String> notified = new ArrayList<>();
    AckListener listener = (lsn, failure) -> notified.add(lsn + " " + failure);
    try (ForeignWal wal = new ForeignWal(PROVIDER, new Calling())) {
      wal.commit(wal.append(ByteBuffer.wrap(new byte[1])), listener);
      assertEquals(List.of(), notified);
      wal.commit(wal.append(ByteBuffer.wrap(new byte[1])), listener);
      assertEquals(List.of("1 null"), notified);
      assertEquals(1, wal.durableLsn());
    }
    assertEquals(List.of("1 null", "2 java.io.IOException: closed"), notified);
  }

  @Test
  void shouldKeepABriefListenerBriefAndMakeNoOtherSo() throws Exception {
    Calling log = new Calling();
    try (ForeignWal wal = new ForeignWal(PROVIDER, log)) {
      long lsn = wal.append(ByteBuffer.wrap(new byte[1]));
      wal.commit(lsn, (AckListener.Brief) (_, _) -> {});
      assertTrue(log.first instanceof AckListener.Brief);
      wal.commit(lsn, (_, _) -> {});
      assertFalse(log.first instanceof AckListener.Brief);
    }
  }

  private static Optional<IOException> outcome(ForeignWal wal) throws Exception {
    CompletableFuture<Optional<IOException>> notified = new CompletableFuture<>();
    long lsn = wal.append(ByteBuffer.wrap(new byte[1]));
    wal.commit(lsn, (at, failure) -> notified.complete(Optional.ofNullable(failure)));
    return notified.get(30, TimeUnit.SECONDS);
  }

  @Test
  void shouldRefuseLsnsThatTheLogDoesNotHave() throws Exception {
    try (ForeignWal wal = new ForeignWal(PROVIDER, PROVIDER.open(Path.of("unused")))) {
      wal.commit(wal.append(ByteBuffer.wrap(new byte[1])));
      wal.truncateBefore(2);
      assertRefused("lsn=3 durableLsn=1", () -> wal.truncateBefore(3));
      assertEquals(0, wal.replay(1, (_, _) -> {}));
      assertRefused("fromLsn=0 firstLsn=1", () -> wal.replay(0, (_, _) -> {}));
    }
  }

  private static void assertRefused(String message, Executable call) {
    assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
  }

  @Test
  void shouldNotifyAListenerAlsoOfAFailureThatNoLogShouldHave() throws Exception {
    try (ForeignWal wal = new ForeignWal(PROVIDER, PROVIDER.open(Path.of("unused")))) {
      assertNull(outcome(wal).orElse(null));
      String failure = outcome(wal).orElseThrow().getMessage();
      assertTrue(failure.contains("log=moody") && failure.contains("token=2"), failure);
      assertEquals(1, wal.durableLsn());
      assertNull(outcome(wal).orElse(null));
      assertTrue(outcome(wal).orElseThrow().getMessage().contains("token=4"));
    }
  }
}
