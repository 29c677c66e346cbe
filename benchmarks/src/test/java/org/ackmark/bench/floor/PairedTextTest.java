package org.ackmark.bench.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.bench.floor.Pairing.Pair;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PairedTextTest {
  private static final Pairing PAIRING =
      new Pairing(
          List.of(
              new Pair(26_000, 240_000, 0.125, 0.78, 0),
              new Pair(27_000, 250_000, 0.126, 0.80, 0),
              new Pair(28_000, 260_000, 0.127, 0.82, 0)),
          List.of());

  @Test
  void textThatOmitsTheComparisonOrItsSpread() {
    PairedLoad load =
        new PairedLoad(LogSpec.of(WalOptions.of(Variant.GROUP)), ThreadKind.CALLBACKS, 8, 1024);
    assertEquals(
        """
        group against raw disk writes: 8 writers (callbacks), records of 1 KiB, 3 pairs of time slices
        an acknowledged commit of group survives: power loss

                            median  quartiles
        group             27,000/s  26,500/s to 27,500/s  acknowledged commits
        floor               250 µs  245 µs to 255 µs      one write of 8 KiB and fdatasync
        syncs per commit     0.126  0.126 to 0.127
        efficiency            0.80  0.79 to 0.81          1 is all that the device can sync

        floor: time for one synced write holding one record per writer; efficiency: commits/s × floor ÷
        writers, computed for each pair of time slices
        """,
        PairedText.render(load, PAIRING, TableStyle.plain()));
  }

  @Test
  void linesThatANarrowTerminalBreaksInTheMiddleOfTheTable() {
    PairedLoad load =
        new PairedLoad(LogSpec.of(WalOptions.of(Variant.GROUP)), ThreadKind.CALLBACKS, 8, 1024);
    String text = PairedText.render(load, PAIRING, TableStyle.plain().withWidth(80));
    text.lines().forEach(line -> assertTrue(line.length() <= 80, line));
    String row =
        """
        floor               250 µs  245 µs to 255 µs      one write of 8 KiB and
                                                          fdatasync
        """;
    assertTrue(text.contains(row), text);
  }

  @Test
  void logThatPromisesLessThanTheFloorYetIsCalledEfficient() {
    PairedLoad load =
        new PairedLoad(LogSpec.of(WalOptions.of(Variant.BUFFERED)), ThreadKind.PLATFORM, 1, 1024);
    String text = PairedText.render(load, PAIRING, TableStyle.plain());
    assertFalse(text.contains("efficiency  "), text);
    assertTrue(text.contains("survives: process crash"), text);
    assertTrue(text.contains("buffered acknowledges commits before syncing them"), text);
  }

  @Test
  void partsThatAreNotExplained() throws IOException {
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.GROUP))
                .on(Replication.labelled("log-3-2-2-synced-processes")),
            ThreadKind.CALLBACKS,
            8,
            1024);
    CommitParts parts = new CommitParts(900_000, 400_000, 150_000, 0.001);
    Pairing hasParts = new Pairing(PAIRING.pairs(), List.of(parts, parts, parts));
    String text = PairedText.render(load, hasParts, TableStyle.plain());
    assertTrue(
        text.contains(
            """
            p50                 900 µs  900 µs to 900 µs      of a commit, all in flight
              network           150 µs  150 µs to 150 µs      one in flight, 0.001 syncs/commit
              sync              250 µs  250 µs to 250 µs      more when it is synced
              queue             500 µs  500 µs to 500 µs      more when all are in flight
            """),
        text);
    assertTrue(text.contains("network: median commit latency with one writer and no syncs"), text);
    assertTrue(text.lines().skip(7).allMatch(line -> line.length() <= 100), text);
    JsonNode tree = new JsonMapper().readTree(PairedJson.render(load, hasParts));
    assertEquals(250_000, tree.at("/syncNs/median").doubleValue(), 1e-9);
    assertEquals(3, tree.get("parts").size());
    assertFalse(
        PairedText.render(load, PAIRING, TableStyle.plain()).contains("network"),
        "none were measured");
  }

  @Test
  void jsonThatLacksThePairs() throws IOException {
    PairedLoad load =
        new PairedLoad(LogSpec.of(WalOptions.of(Variant.SYNC)), ThreadKind.PLATFORM, 1, 1024);
    JsonNode tree = new JsonMapper().readTree(PairedJson.render(load, PAIRING));
    assertEquals("sync", tree.get("variant").stringValue());
    assertEquals(3, tree.get("pairs").size());
    assertEquals(0.80, tree.at("/efficiency/median").doubleValue(), 1e-12);
    assertEquals(27_000, tree.at("/pairs/1/commitsPerSecond").doubleValue(), 1e-12);
  }
}
