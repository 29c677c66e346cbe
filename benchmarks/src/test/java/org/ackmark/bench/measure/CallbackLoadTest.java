package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import org.ackmark.wal.AckListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallbackLoadTest implements CommitTarget {
  private final Semaphore room = new Semaphore(0);

  @Test
  void shouldNotOverstayItsTurnBecauseAnAppendBlocks() throws Exception {
    WriterGroup group = new WriterGroup(100, false);
    CallbackLoad load = new CallbackLoad(this, group, 64);
    group.setOpen(true);
    load.start(1);
    group.setOpen(false);
    room.release(64);
    load.drain();
    group.throwIfFailed();
    assertEquals(63, room.availablePermits());
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    try {
      room.acquire();
      return 1;
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void commit(long number) {}

  @Override
  public void commit(long number, AckListener listener) {
    listener.completed(number, null);
  }

  @Override
  public boolean acknowledgesConcurrently() {
    return false;
  }
}
