package org.ackmark.bench.crash.cause;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.machine.device.Extent;

/** Maps the block writes lost in a crash to file names and offsets. Has no side effects. */
final class DroppedWrites {
  private static final int MAX_SHOWN = 6;

  private record Range(String file, long offset, long lengthBytes) {}

  private DroppedWrites() {}

  /**
   * Returns a line for each range of a file, and one for all the rest.
   *
   * @param files the state in which nothing was dropped
   */
  static List<String> describe(Crash crash, Snapshot files) {
    List<Range> ranges = new ArrayList<>();
    long otherBytes = 0;
    for (Crash.Write write : crash.dropped()) {
      List<Range> own = crash.mapsFiles() ? ranges(write, files) : List.of();
      ranges.addAll(own);
      otherBytes +=
          Math.max(0, write.lengthBytes() - own.stream().mapToLong(Range::lengthBytes).sum());
    }
    List<Range> joined = joined(ranges);
    List<String> lines = new ArrayList<>();
    for (Range range : joined.subList(0, Math.min(MAX_SHOWN, joined.size()))) {
      lines.add(
          "%s at offset %s of %s"
              .formatted(
                  Sentences.bytes(range.lengthBytes), range.offset, Sentences.quoted(range.file)));
    }
    if (joined.size() > MAX_SHOWN) {
      lines.add("further file ranges: %s".formatted(joined.size() - MAX_SHOWN));
    }
    if (otherBytes > 0) {
      lines.add(
          Sentences.bytes(otherBytes)
              + (crash.mapsFiles()
                  ? " of file system metadata or journal"
                  : " that cannot be mapped to a file"));
    }
    return lines;
  }

  private static List<Range> ranges(Crash.Write write, Snapshot files) {
    List<Range> ranges = new ArrayList<>();
    for (Map.Entry<String, Snapshot.Entry> file : files.entries().entrySet()) {
      for (Extent extent : file.getValue().extents()) {
        long from = Math.max(write.offset(), extent.deviceOffset());
        long to =
            Math.min(
                write.offset() + write.lengthBytes(), extent.deviceOffset() + extent.lengthBytes());
        if (from < to) {
          ranges.add(
              new Range(
                  file.getKey(), extent.fileOffset() + from - extent.deviceOffset(), to - from));
        }
      }
    }
    return ranges;
  }

  private static List<Range> joined(List<Range> ranges) {
    List<Range> joined = new ArrayList<>();
    ranges.sort(Comparator.comparing(Range::file).thenComparingLong(Range::offset));
    for (Range next : ranges) {
      Range last = joined.isEmpty() ? null : joined.getLast();
      if (last != null
          && last.file.equals(next.file)
          && next.offset <= last.offset + last.lengthBytes) {
        long length = Math.max(last.lengthBytes, next.offset + next.lengthBytes - last.offset);
        joined.set(joined.size() - 1, new Range(last.file, last.offset, length));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }
}
