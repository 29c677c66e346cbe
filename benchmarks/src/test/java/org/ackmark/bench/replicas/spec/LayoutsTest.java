package org.ackmark.bench.replicas.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.ReplicaTerms.Failures;
import org.ackmark.bench.objective.ZoneTerms;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.bench.replicas.MeasuredRoutes;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutsTest {
  private static final Zones REAL = new Zones(List.of("a", "b", "c"), Map.of(), false);

  private static Zones zones(String yaml) {
    return Zones.readAll(YamlReader.read("z.yaml", "zones file", yaml)).getFirst();
  }

  private static List<String> layouts(Zones zones, int w) {
    return new Layouts(zones, zones.replicas(), w, Optional.empty())
        .all().stream()
            .map(layout -> layout.zoning(w))
            .map(it -> it.places() + (it.down() == null ? "" : " without " + it.down()))
            .toList();
  }

  private static ReplicaTerms terms(String quorum, Failures failures, Zones zones) {
    return ReplicaTerms.parse(quorum, failures, Placement.ONE_PROCESS)
        .in(new ZoneTerms(zones, Optional.empty()));
  }

  @Test
  void worstZoneIsNotTheFarthestButTheOneInTheMiddle() {
    assertEquals(
        List.of("east", "central", "europe", "central without east"),
        layouts(Zones.read("three-regions"), 2));
    assertEquals(List.of("b", "a", "c", "a without b"), layouts(Zones.read("three-zones"), 2));
  }

  @Test
  void longRoundTripDoesNotHideTheOutageThatLeavesANarrowLink() {
    String yaml =
        "{replicas: [a, b, c], roundTrip: 9ms, links: [{between: [a, b], roundTrip: 1ms%s},"
            + " {between: [a, c], roundTrip: 2ms}]}";
    assertEquals(List.of("a", "b", "c", "b without a"), layouts(zones(yaml.formatted("")), 2));
    assertEquals(
        List.of("a", "b", "c", "a without b", "a without c", "b without a"),
        layouts(zones(yaml.formatted(", bandwidth: 1MiB/s")), 2));
  }

  @Test
  void alikePlacesAreNotMeasuredTwice() {
    assertEquals(
        List.of("a or b or c", "b without a"),
        layouts(zones("{replicas: [a, b, c], roundTrip: 2ms}"), 2));
  }

  @Test
  void outageThatStopsTheLogIsNotMeasured() {
    assertEquals(List.of("rack"), layouts(Zones.read("rack"), 2));
    assertEquals(List.of("b", "a", "c"), layouts(Zones.read("three-zones"), 3));
  }

  @Test
  void realLeaderStaysWhereItIsAndMeasuredRoutesSayTheWorstZone() {
    assertEquals(List.of("a", "a without b", "a without c"), layouts(REAL, 2));
    MeasuredRoutes routes =
        new MeasuredRoutes(
            List.of(
                new MeasuredRoutes.ToHost("byzantium", "b", new Route(1_000, 0, 1), false, null),
                new MeasuredRoutes.ToHost("cyrene", "c", new Route(9_000, 0, 1), false, null)),
            null,
            null);
    assertEquals(List.of("a", "a without b"), layouts(routes.addedTo(REAL), 2));
    assertThrows(IllegalArgumentException.class, () -> new Layouts(REAL, 3, 2, Optional.of("b")));
  }

  @Test
  void objectiveForALostZoneIsNotVerifiedWithAllZonesUp() {
    Zones three = Zones.read("three-zones");
    assertEquals(
        "leader in a, b down",
        terms("3", Failures.ZONE, three).replication(Level.SYNCED).zoning().orElseThrow().words());
    assertEquals(
        "leader in b",
        terms("3", Failures.ALL, three).replication(Level.SYNCED).zoning().orElseThrow().words());
    assertThrows(IllegalArgumentException.class, () -> terms("3/1/3", Failures.ZONE, three));
  }

  @Test
  void twoCopiesInOneZoneDoNotOutliveIt() {
    Zones five =
        zones(
            "{replicas: [a, a, b, c, d], roundTrip: 2ms, links: [{between: [a, a], roundTrip:"
                + " 0s}]}");
    assertFalse(terms("5/4/2", Failures.ZONE, five).leavesACopy());
    assertFalse(terms("5/3/3", Failures.ZONE, five).leavesACopy());
  }

  @Test
  void zoneThatComesBackWithoutItsCopiesDoesNotOutvoteTheOthers() {
    Zones five = zones("{replicas: [a, b, c, d, e], roundTrip: 2ms}");
    assertFalse(terms("5/3/3", Failures.ZONE, five).leavesACopy());
    assertTrue(terms("5/2/4", Failures.ZONE, five).leavesACopy());
  }

  @Test
  void namesOfUsersStayOutOfFileNamesAndReachOtherJvms() {
    Zones odd = zones("{replicas: ['../x', 'Köln, DE', 東京], roundTrip: 2ms}");
    Replication replication = terms("3", Failures.ZONE, odd).replication(Level.SYNCED);
    assertTrue(
        replication.label().matches("[a-z0-9-]+-leader-zone2-without-zone1"), replication.label());
    String json = JvmAssignment.argument(replication).replaceFirst("^[^=]*=", "");
    assertEquals(replication, JvmAssignment.parse(json, Replication.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {replicas: [a], roundTrip: 1ms}                         | 1:2: 'replicas' must list the zones of 2 to 7
          {replicas: [a, b]}                                      | 1:2: the round trip between two zones is missing
          {replicas: [a, a], roundTrip: 1ms}                      | 1:2: the round trip within a zone is missing
          {replicas: [a, A], roundTrip: 1ms}                      | 1:16: zones 'a' and 'A' differ only in case
          {replicas: [a, b], roundTrip: 1ms, jitter: 2ms}         | 1:36: 'jitter' is 2ms
          {replicas: [a, b], roundTrip: 2}                        | 1:31: 'roundTrip'
          {replicas: [a, b], links: [{between: [a, x]}]}          | 1:42: 'between' can't be 'x'
          {replicas: [a, b], links: [{between: [a]}]}             | 1:29: 'between' must list two zones
          {replicas: [a, b], links: [{between: [a, b]}]}          | 1:28: key 'roundTrip' is missing
          {replicas: [a, b], roundTrip: 1ms, links: [{between: [a, b]}, {between: [b, a]}]} | 1:63: duplicate link
          """)
  void badFileIsRefusedWithItsPlace(String yaml, String start) {
    String message = assertThrows(UsageException.class, () -> zones(yaml)).getMessage();
    assertTrue(message.startsWith("z.yaml:" + start), message);
  }
}
