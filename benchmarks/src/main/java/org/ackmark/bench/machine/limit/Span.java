package org.ackmark.bench.machine.limit;

/**
 * An interval of time on a monotonic clock.
 *
 * @param note a number whose meaning depends on the use; 0 for none
 */
public record Span(long startNs, long endNs, long note) {
  public static Span of(long startNs, long endNs) {
    return new Span(startNs, endNs, 0);
  }

  public long lengthNs() {
    return endNs - startNs;
  }
}
