package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.process.Tasks;
import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.HistoryRecorder;
import org.ackmark.quorum.check.Kind;
import org.ackmark.quorum.check.Operation;
import org.ackmark.quorum.log.TooFewReplicasException;
import org.ackmark.quorum.register.QuorumNotReachedException;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * A workload of concurrent clients that read and write a key-value store, and record every
 * operation for a linearizability check. Every written value is unique, so that the checker can
 * determine which write a read has seen. Immutable.
 *
 * @param clients number of clients, each of which is a virtual thread
 * @param keys the number of keys that the clients share
 */
public record RecordedClients(int clients, int keys, long operations, int getPercent, long seed) {
  private static final int CLIENT_SHIFT = 40;

  /**
   * Runs the clients, and blocks until all operations are done. Throws for any error other than a
   * lost quorum, because that is a fault of the store.
   */
  public History on(KeyValue store) throws IOException, InterruptedException {
    try (Working working = workOn(store)) {
      return working.await();
    }
  }

  public Working workOn(KeyValue store) {
    return new Working(store);
  }

  /** Running clients. Not thread-safe. */
  public final class Working implements AutoCloseable {
    private final HistoryRecorder recorder = HistoryRecorder.of(System::nanoTime);
    private final AtomicLong left = new AtomicLong(operations);
    private final List<Future<Void>> running = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final KeyValue store;

    private Working(KeyValue store) {
      this.store = store;
      for (int i = 0; i < clients; i++) {
        Client client = new Client(i);
        running.add(
            Tasks.start(
                threads,
                () -> {
                  while (left.getAndDecrement() > 0) {
                    client.operate();
                  }
                }));
      }
    }

    /** Blocks until all operations are done. */
    History await() throws IOException, InterruptedException {
      for (Future<Void> one : running) {
        Tasks.result(one, "a client failed");
      }
      return recorder.history();
    }

    public long begun() {
      return operations - left.get();
    }

    /** Lets each client complete its operation, and blocks until all have. */
    public History stop() throws IOException, InterruptedException {
      left.set(0);
      return await();
    }

    @Override
    public void close() {
      left.set(0);
      threads.close();
    }

    /** One client. Not thread-safe. */
    private final class Client {
      private final int number;
      private final SplittableRandom random;
      private long written;

      Client(int number) {
        this.number = number;
        this.random = new SplittableRandom(seed + number);
      }

      void operate() throws IOException, InterruptedException {
        String key = "k" + random.nextInt(keys);
        if (random.nextInt(100) < getPercent) {
          get(key);
        } else {
          put(key);
        }
      }

      private void get(String key) throws IOException, InterruptedException {
        long ticket = recorder.invoke(number, key, Kind.READ, Operation.ABSENT);
        try {
          Optional<Bytes> found = store.get(Bytes.utf8(key));
          recorder.ok(ticket, found.map(Client::value).orElse(Operation.ABSENT));
        } catch (QuorumNotReachedException e) {
          recorder.fail(ticket);
        }
      }

      private void put(String key) throws IOException, InterruptedException {
        written++;
        long value = ((number + 1L) << CLIENT_SHIFT) + written;
        long ticket = recorder.invoke(number, key, Kind.WRITE, value);
        try {
          store.put(Bytes.utf8(key), bytes(value));
          recorder.ok(ticket);
        } catch (QuorumNotReachedException e) {
          if (e.mayHaveTakenEffect()) {
            recorder.info(ticket);
          } else {
            recorder.fail(ticket);
          }
        } catch (TooFewReplicasException | FailoverStore.LeaderLostException e) {
          recorder.info(ticket);
        }
      }

      private static Bytes bytes(long value) {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(value).flip());
      }

      private static long value(Bytes bytes) {
        return bytes.toBuffer().getLong();
      }
    }
  }
}
