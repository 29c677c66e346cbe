package org.ackmark.results.store.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

/** Pins the file format that other programs read. */
class JsonTextTest {
  @Test
  void shouldWriteAnObservationAsOneLineWithEveryFieldInItsPlace() {
    String line =
        """
        {"benchmark":"commit","variant":"group","guarantee":"POWER_LOSS","writers":64,\
        "threadKind":"callbacks","recordBytes":256,"params":{},"arm":"base","block":1,\
        "position":3,"startedAt":"2026-01-31T12:00:00Z","durationNs":2000000000,\
        "status":"disturbed","reason":"probe p50 rose by 31 %","disturbedBy":"CONDITIONS","commits":82400,\
        "commitsPerSecond":41200.0,"writesPerCommit":0.03125,"syncsPerCommit":0.015625,\
        "bytesPerCommit":288.5,"deviceFlushesPerSync":1.02,"efficiency":0.86,\
        "allocatedBytesPerCommit":0.0,"deviceBytesPerCommit":352.0,"cpuNsPerCommit":9500.0,\
        "p50Ns":1200000,"p99Ns":2400000,"p999Ns":3600000,\
        "maxNs":12000000,"probeBeforeP50Ns":360000,"probeAfterP50Ns":365000,\
        "knobs":{"lingerUs":12.5,"segmentBytes":67108864},"metrics":{"responseP99Ns":2900000.0},\
        "histogram":"group-64-1"}
        """;
    assertEquals(line, JsonText.line(Samples.full(), Redactor.none()));
  }

  @Test
  void shouldWriteASkippedObservationWithoutInventedZeros() {
    String line =
        """
        {"benchmark":"commit","variant":"direct","guarantee":"POWER_LOSS","writers":1,\
        "threadKind":"platform","recordBytes":256,"params":{},"block":0,"position":3,\
        "startedAt":"2026-01-31T12:00:00Z","durationNs":2000000000,"status":"skipped",\
        "skipped":"no O_DIRECT","knobs":{},"metrics":{}}
        """;
    var skipped =
        Samples.observation(Samples.point("direct", Guarantee.POWER_LOSS, 1), 0)
            .skipped("no O_DIRECT");
    assertEquals(line, JsonText.line(skipped, Redactor.none()));
  }

  @Test
  void shouldWriteProbePointsMeasuredAndSkipped() {
    List<ProbePoint> points =
        List.of(
            ProbePoint.measured(
                "fdatasync", 4096, 1, 2770.5, new Latency(1L, 2L, 3L, 4L, null), 1.0),
            ProbePoint.skipped("direct", 4096, 1, "refused by tmpfs"));
    String text =
        """
        [ {
          "method": "fdatasync",
          "sizeBytes": 4096,
          "queueDepth": 1,
          "opsPerSecond": 2770.5,
          "p50Ns": 1,
          "p99Ns": 2,
          "p999Ns": 3,
          "maxNs": 4,
          "deviceFlushesPerSync": 1.0
        }, {
          "method": "direct",
          "sizeBytes": 4096,
          "queueDepth": 1,
          "skipped": "refused by tmpfs"
        } ]
        """;
    assertEquals(text, JsonText.pretty(points));
  }

  @Test
  void shouldWriteARunWithItsProfileAsItIs() {
    String text =
        """
        {
          "schemaVersion": "1.11",
          "methodVersion": 1,
          "toolVersion": "0.1.0",
          "id": "2026-01-31T120000Z-quick",
          "status": "interrupted",
          "profileName": "quick",
          "profile": {
            "name": "quick",
            "rate": null,
            "writers": [ 1, 64 ]
          },
          "seed": 42,
          "command": [ "ackmark", "run", "quick" ],
          "git": {
            "commit": "0123456789abcdef0123456789abcdef01234567",
            "dirty": true
          },
          "startedAt": "2026-01-31T12:00:00Z"
        }
        """;
    assertEquals(text, JsonText.pretty(Samples.run()));
  }

  @Test
  void shouldLeaveOutWhatIsAbsent() {
    String text =
        "{\"id\":\"a\",\"severity\":\"OK\",\"title\":\"b\",\"evidence\":\"c\",\"fact\":\"NONE\"}\n";
    Finding finding = new Finding("a", Finding.Severity.OK, "b", "c", null);
    assertEquals(text, JsonText.line(finding, Redactor.none()));
  }

  @Test
  void shouldRejectANumberThatIsNotFiniteAtAnyDepth() {
    var tree = JsonNodeFactory.instance.objectNode();
    tree.putArray("rates").addObject().put("rate", Double.POSITIVE_INFINITY);
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> JsonText.pretty(tree));
    assertEquals("rate=Infinity, must be finite", refused.getMessage());
  }
}
