package org.ackmark.bench.replicas.spec;

import java.util.Map;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.model.Links;

/**
 * The network conditions imposed between replicas: bandwidth limit, delay, message loss and zones.
 * Immutable.
 *
 * @param bandwidthBytesPerSecond limit for each direction, enforced by the kernel; 0 for none
 * @param delayNs how long this program holds each message before sending it (emulated); 0 for none
 * @param lossPercent percentage of messages that this program drops (emulated)
 * @param layout the availability zones of the replicas; null if zones are not used, in which case
 *     the field is omitted from the JSON form of this record
 */
public record Link(long bandwidthBytesPerSecond, long delayNs, int lossPercent, Layout layout) {
  public static final Link PLAIN = new Link(0, 0, 0);

  /** Creates links without zones. */
  public Link(long bandwidthBytesPerSecond, long delayNs, int lossPercent) {
    this(bandwidthBytesPerSecond, delayNs, lossPercent, null);
  }

  /** Returns a copy whose replicas are placed in zones; null for none. */
  public Link in(Layout zones) {
    return new Link(bandwidthBytesPerSecond, delayNs, lossPercent, zones);
  }

  /** Returns whether all messages are delayed or dropped alike, whatever their zones. */
  public boolean emulated() {
    return delayNs > 0 || lossPercent > 0;
  }

  /** Returns a part for file names, such as {@code -6MiBps-1ms}; empty for an unchanged link. */
  String label() {
    String bandwidth =
        bandwidthBytesPerSecond == 0 ? "" : "-" + Quantity.ofBytes(bandwidthBytesPerSecond) + "ps";
    String delay = delayNs == 0 ? "" : "-" + Quantity.ofNs(delayNs);
    String loss = lossPercent == 0 ? "" : "-" + lossPercent + "lost";
    return bandwidth + delay + loss + (layout == null ? "" : layout.label());
  }

  /** Returns the changes under the names that results use. */
  public Map<String, Object> parameters() {
    return new Links(delayNs, lossPercent, bandwidthBytesPerSecond).parameters();
  }
}
