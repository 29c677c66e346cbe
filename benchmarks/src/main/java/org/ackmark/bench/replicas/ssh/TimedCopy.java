package org.ackmark.bench.replicas.ssh;

import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Quantities;
import org.apache.commons.io.output.ProxyOutputStream;

/**
 * The stream of the program to a host. A write throws {@link UsageException} once it is clear that
 * the copy would take more than half of the command's time limit. Not thread-safe.
 */
final class TimedCopy extends ProxyOutputStream {
  /** By then, buffers and TCP's slow start no longer decide the rate. */
  private static final long SETTLED_NS = TimeUnit.SECONDS.toNanos(10);

  private final String host;
  private final long totalBytes;
  private final long allowedNs;
  private final long startNs = System.nanoTime();
  private long sentBytes;

  TimedCopy(OutputStream to, String host, long totalBytes, long timeLimitNs) {
    super(to);
    this.host = host;
    this.totalBytes = totalBytes;
    this.allowedNs = timeLimitNs / 2;
  }

  @Override
  protected void afterWrite(int bytes) {
    sentBytes += bytes;
    requireInTime(System.nanoTime() - startNs);
  }

  void requireInTime(long elapsedNs) {
    double neededNs = (double) elapsedNs * totalBytes / Math.max(1, sentBytes);
    if (elapsedNs >= SETTLED_NS && neededNs > allowedNs) {
      throw new UsageException(
          "the link to %s carries only %s/s, so copying ackmark would take over half of --time; check that link, or use --time %sm once"
              .formatted(
                  host,
                  Quantities.size(Math.round(1e9 * sentBytes / elapsedNs)),
                  (long) Math.ceil(3 * neededNs / TimeUnit.MINUTES.toNanos(1))));
    }
  }
}
