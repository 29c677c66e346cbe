package org.ackmark.wal.spi;

import java.io.IOException;
import org.ackmark.wal.AckListener;

/** A third-party log adapter that tracks record acknowledgements in {@link AckTracker}. */
public interface AckTrackingLog extends CountingLog {
  /** Returns the receipts of this log's records. */
  AckTracker receipts();

  @Override
  default void await(long token) throws IOException, InterruptedException {
    receipts().await(token);
  }

  @Override
  default boolean await(long token, AckListener listener) {
    receipts().await(token, listener);
    return true;
  }

  @Override
  default long appendedToken() {
    return receipts().lastToken();
  }

  @Override
  default long acknowledgedToken() {
    return receipts().acknowledgedToken();
  }
}
