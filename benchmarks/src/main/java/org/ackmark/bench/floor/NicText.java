package org.ackmark.bench.floor;

import java.util.List;
import org.ackmark.bench.replicas.NicProbe;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;

/** Formats the network probe's round-trip times and bandwidth for the terminal. */
final class NicText {
  private NicText() {}

  /** Returns a table of the round trips to a place such as loopback, and conclusions. */
  static String render(String where, List<ProbePoint> points, TableStyle style) {
    Document text = new Document();

    text.line("network (" + where + ")");
    text.table(
        Columns.of(points)
            .text("answer of " + Quantities.size(NicProbe.ANSWER_BYTES), NicText::request)
            .number("p50", point -> Quantities.time(point.latency().p50Ns()))
            .number("p99", point -> Quantities.time(point.latency().p99Ns()))
            .number("p99.9", point -> Quantities.time(point.latency().p999Ns()))
            .number("max", point -> Quantities.time(point.latency().maxNs()))
            .number("answers/s", point -> Quantities.rate(point.opsPerSecond())));
    points.stream()
        .filter(point -> point.sizeBytes() == NicProbe.STREAM_BYTES)
        .map(NicText::conclusion)
        .forEach(text::paragraph);
    return "\n" + text.render(style);
  }

  private static String request(ProbePoint point) {
    String depth = point.queueDepth() == 1 ? "" : ", " + point.queueDepth() + " at once";
    return Quantities.size(point.sizeBytes()) + depth;
  }

  private static String conclusion(ProbePoint point) {
    return point.queueDepth() > 1
        ? "bandwidth of one connection: %s/s"
            .formatted(Quantities.size(point.opsPerSecond() * point.sizeBytes()))
        : "round-trip time T for a %s batch to a replica, excluding sync: %s (median, no other load)"
            .formatted(
                Quantities.size(point.sizeBytes()), Quantities.time(point.latency().p50Ns()));
  }
}
