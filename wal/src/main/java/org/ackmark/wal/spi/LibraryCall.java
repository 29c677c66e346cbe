package org.ackmark.wal.spi;

import java.io.IOException;

/** A call to a third-party library method that may throw any exception. */
@FunctionalInterface
public interface LibraryCall {
  void run() throws Exception;

  /** Makes the call, and throws its checked exceptions as an {@link IOException}. */
  static void attempt(LibraryCall call) throws IOException {
    try {
      call.run();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e.toString(), e);
    } catch (Exception e) {
      throw new IOException(e.toString(), e);
    }
  }
}
