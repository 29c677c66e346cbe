package org.ackmark.results.judge.tradeoff;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class RowNamesTest {
  private static Point point(String log, int recordBytes, Map<String, ?> params) {
    return new Point(
        "commit",
        log,
        Guarantee.POWER_LOSS,
        64,
        ThreadKind.CALLBACKS,
        recordBytes,
        Parameters.of(params));
  }

  @Test
  void shouldNotGiveTwoRowsOneNameNorMentionWhatTheyShare() {
    List<Point> points =
        List.of(
            point("group", 256, Map.of()),
            point("group", 256, Map.of("shards", 4)),
            point("sync", 256, Map.of()),
            point("sync", 4096, Map.of()),
            point("async", 256, Map.of()));
    RowNames names = new RowNames(points);
    assertEquals(
        List.of(
            "group 64 callbacks (1 shard)",
            "group 64 callbacks (4 shards)",
            "sync 64 callbacks (records of 256 B)",
            "sync 64 callbacks (records of 4 KiB)",
            "async 64 callbacks"),
        points.stream().map(names::withLoad).toList());
    assertEquals("group (4 shards)", names.withoutLoad(points.get(1)));
  }
}
