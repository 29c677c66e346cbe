package org.ackmark.bench.dump;

import java.util.Locale;
import org.ackmark.wal.format.SegmentHeader;

/** Formats the header and entries of a write-ahead log segment file for the terminal. */
final class DumpText {
  private DumpText() {}

  /** Returns the header, one line for each entry and gap, and the end of the run. */
  static String render(Dump dump) {
    StringBuilder text = new StringBuilder(head(dump));
    text.append(row("offset", "type", "lsn", "durable", "epoch", "bytes", "crc"));
    dump.entries().forEach(entry -> text.append(row(entry)));
    return text.append(foot(dump)).toString();
  }

  private static String head(Dump dump) {
    SegmentHeader header = dump.header();
    return String.format(
        Locale.ROOT,
        "%s: segment %d of log %s, %d bytes%nfollows segment %d; epoch %d (retains records of"
            + " earlier epochs up to lsn %d); low-water mark %d; writes are aligned to %d bytes%n",
        dump.name(),
        header.number(),
        header.logId(),
        dump.sizeBytes(),
        header.previousNumber(),
        header.epoch(),
        header.keptLsn(),
        header.lowWaterLsn(),
        header.runAlignmentBytes());
  }

  private static String row(Dump.Entry entry) {
    return row(
        entry.offset(),
        entry.type().replace('_', '-'),
        orDash(entry.lsn()),
        orDash(entry.durableLsn()),
        orDash(entry.epoch()),
        entry.bytes(),
        entry.state());
  }

  private static Object orDash(Long value) {
    return value == null ? "-" : value;
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%12s  %-9s %12s %12s %6s %10s  %s%n", cells);
  }

  private static String foot(Dump dump) {
    boolean broken = dump.entries().stream().anyMatch(Dump.Entry::isGap);
    String after =
        broken
            ? "; valid entries follow it, which indicates corruption or writes reordered by a crash"
            : "";
    return String.format(
        Locale.ROOT,
        "contiguous entries end at offset %d: %s%s%n",
        dump.runEndOffset(),
        dump.runEnd(),
        after);
  }
}
