package org.ackmark.bench.process;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.results.model.Reason;

/**
 * Closes several resources, and continues with the remaining resources if one of them fails to
 * close.
 */
public final class Closing {
  private Closing() {}

  /** Closes them in parallel, which is faster if they mostly wait. Fails like {@link #all}. */
  public static void together(String what, Collection<? extends Closeable> things)
      throws IOException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Void>> closings =
          things.stream().map(one -> Tasks.start(threads, one::close)).toList();
      all(what, closings.stream().<AutoCloseable>map(closing -> closing::get).toList());
    }
  }

  /**
   * Closes them one after another, and throws after all are closed if one has failed.
   *
   * @param what names one of them in the error, such as "a replica"
   */
  public static void all(String what, Iterable<? extends AutoCloseable> things) throws IOException {
    IOException failure = null;
    for (AutoCloseable one : things) {
      try {
        one.close();
      } catch (Exception e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        if (failure == null) {
          failure = new IOException(what + " could not be closed: " + Reason.of(e), e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
