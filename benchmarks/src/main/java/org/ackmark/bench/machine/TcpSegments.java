package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;

/** The TCP segments that this machine has sent since boot, and those it sent again. Immutable. */
public record TcpSegments(long sent, long retransmitted) {
  /** A sound link loses next to nothing, but one late acknowledgement can repeat a segment. */
  private static final int MIN_LOST = 3;

  private static final double MIN_LOST_PERCENT = 0.2;

  /** Returns empty if the kernel does not count them. */
  public static Optional<TcpSegments> read(KernelFiles files) {
    List<List<String>> rows =
        KernelFiles.lines(files.proc().resolve("net/snmp")).stream()
            .filter(line -> line.startsWith("Tcp: "))
            .map(line -> List.of(line.split(" ", -1)))
            .toList();
    return value(rows, "OutSegs")
        .flatMap(sent -> value(rows, "RetransSegs").map(again -> new TcpSegments(sent, again)));
  }

  private static Optional<Long> value(List<List<String>> rows, String name) {
    int column = rows.size() == 2 ? rows.getFirst().indexOf(name) : -1;
    return column < 0 ? Optional.empty() : KernelFiles.parse(rows.getLast().get(column));
  }

  /** Returns the share that was sent again since an earlier reading; empty if it is negligible. */
  public Optional<Double> lostPercentSince(TcpSegments earlier) {
    long lost = retransmitted - earlier.retransmitted;
    return Optional.of(100.0 * lost / Math.max(1, sent - earlier.sent))
        .filter(percent -> lost >= MIN_LOST && percent >= MIN_LOST_PERCENT);
  }
}
