package org.ackmark.bench.machine.limit;

/**
 * An interval of time on a monotonic clock.
 *
 * @param note an additional value that the caller attaches to the interval, such as a queue length;
 *     0 if unused
 */
public record Span(long startNs, long endNs, long note) {
  public static Span of(long startNs, long endNs) {
    return new Span(startNs, endNs, 0);
  }

  public long lengthNs() {
    return endNs - startNs;
  }
}
