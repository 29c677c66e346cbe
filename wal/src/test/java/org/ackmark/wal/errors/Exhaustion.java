package org.ackmark.wal.errors;

import static org.ackmark.wal.errors.ShortOfMemory.attempt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.errors.ShortOfMemory.Call;

/** Calls logs on a real disk with a stack or a heap that is really full, beside another caller. */
final class Exhaustion {
  private static final List<String> VARIANTS = List.of("sync", "group", "group-direct", "async");
  private static final AckListener IGNORE = (_, _) -> {};

  /** The deepest call of the log is less than so many frames of {@link #overflow} deep. */
  private static final int MAX_FRAMES = 120;

  private static Object[] ballast;

  private final Path directory;
  private final WalOptions options;
  private final ByteBuffer record = ByteBuffer.allocate(100);
  private Wal log;
  private Promises promises;
  private int failures;
  private int framesLeft;
  private volatile boolean trying;

  private Exhaustion(Path parent, String variant) throws IOException {
    this.directory = parent.resolve(variant);
    this.options = LogLifecycle.small(variant).withSegmentBytes(256 << 10);
    open();
  }

  /** Takes a folder; the property {@code full} is {@code stack} or {@code heap}. */
  public static void main(String[] arguments) throws Exception {
    boolean stack = System.getProperty("full").equals("stack");
    int failures = 0;
    for (String variant : VARIANTS) {
      Exhaustion logs = new Exhaustion(Path.of(arguments[0]), variant);
      if (stack) {
        logs.overflowEverywhere();
      } else {
        logs.warmUp();
        logs.besideAnother(logs::fillHeap); // on this thread, which could not even wait for it
      }
      logs.reopen();
      failures += logs.failures;
    }
    System.out.println("kept its promises, failures=" + failures);
    Runtime.getRuntime().halt(0);
  }

  private void open() throws IOException {
    log = Wal.open(directory, options);
    promises = new Promises(log);
  }

  private void reopen() throws Exception {
    ShortOfMemory.inBackground(() -> ShortOfMemory.close(log)).call();
    Promises before = promises;
    open();
    before.requireKept(log);
    log.truncateBefore(log.durableLsn() + 1);
  }

  /** A class that fails to initialize stays unusable, in the JDK too. */
  private void warmUp() throws Exception {
    for (int i = 0; i < 100; i++) { // more than a segment
      promises.listen(3000);
    }
    promises.commit(100, Level.SYNCED);
    log.truncateBefore(log.durableLsn());
  }

  private void overflowEverywhere() throws Exception {
    List<Call> calls =
        List.of(
            () -> log.await(log.append(record), Level.SYNCED),
            () -> log.commit(log.append(record), IGNORE),
            () -> log.replay(log.firstLsn(), (_, _) -> {}),
            () -> log.truncateBefore(log.durableLsn()));
    for (Call call : calls) {
      warmUp();
      call.run();
      for (int frames = 0; frames < MAX_FRAMES; frames += 1 + frames / 12) {
        framesLeft = frames;
        besideAnother(() -> ShortOfMemory.inBackground(() -> overflow(call)).call());
      }
    }
  }

  /** Makes the call so many frames before the end of the stack. */
  @SuppressWarnings("InfiniteRecursion")
  private void overflow(Call call) {
    try {
      overflow(call);
    } catch (StackOverflowError e) {
      if (framesLeft-- > 0) {
        throw e;
      }
      try {
        call.run();
      } catch (Exception | StackOverflowError expected) {
        // what it has done to the log is checked afterwards
      }
    }
  }

  private void fillHeap() {
    for (int size = 1 << 16; size >= 1; size /= 16) {
      try {
        while (true) {
          Object[] more = new Object[size];
          more[0] = ballast;
          ballast = more;
        }
      } catch (OutOfMemoryError e) {
        // smaller ones still fit
      }
    }
    for (int i = 0, errors = 0; i < 100_000 && errors < 8; i++) {
      try {
        log.commit(log.append(record), IGNORE);
      } catch (IOException | OutOfMemoryError e) {
        errors++;
        ballast = (Object[]) ballast[0];
      }
    }
    ballast = null;
  }

  /** The other caller must not be left waiting, and the log must then work or have failed. */
  private void besideAnother(Call trial) throws Exception {
    trying = true;
    Callable<Void> other = ShortOfMemory.inBackground(this::commitWhileTrying);
    trial.run();
    trying = false;
    other.call();
    boolean[] works = {false};
    ShortOfMemory.inBackground(() -> works[0] = attempt(() -> promises.listen(100)) && commits())
        .call();
    if (!works[0]) {
      failures++;
      reopen();
    }
  }

  private boolean commits() {
    return attempt(() -> promises.commit(100, Level.SYNCED));
  }

  private void commitWhileTrying() {
    try {
      while (trying) {
        promises.commit(100, Level.SYNCED);
      }
    } catch (Exception | OutOfMemoryError e) {
      // the next commit shows why
    }
  }
}
