package org.ackmark.bench.crash.power;

/**
 * A write, flush or power cut in a block device trace, in the order seen by the device. Timestamps
 * come from {@link System#nanoTime}, which all processes on a machine share.
 */
sealed interface DeviceEvent {
  /**
   * Returns the time just before the device accepted a write, completed a flush, or lost its power.
   */
  long atNs();

  /**
   * Bytes that were written to the device's cache.
   *
   * @param content the bytes; empty if all are zeros
   */
  @SuppressWarnings(
      "ArrayRecordComponent") // never compared; written once, and only read by a replay
  record Write(long atNs, long offset, int lengthBytes, byte[] content) implements DeviceEvent {
    boolean zeros() {
      return content.length == 0;
    }
  }

  /**
   * A completed flush.
   *
   * @param covered number of events before the flush began, whose writes are now durable; later
   *     ones may not be
   */
  record Flush(long atNs, int covered) implements DeviceEvent {}

  /** The end of the recording. */
  record Cut(long atNs) implements DeviceEvent {}
}
