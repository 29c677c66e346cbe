package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class RenamingTest {
  @TempDir Path folder;

  private StoredRun night(String day, double score, String... parameters) {
    ObjectNode[] results =
        Stream.of(parameters)
            .map(it -> {
              ObjectNode result = JmhFile.result("get", "avgt", "ns/op", JmhFile.around(score));
              result.putObject("params").put(it.split("=", 2)[0], it.split("=", 2)[1]);
              return result;
            })
            .toArray(ObjectNode[]::new);
    return StoredRun.read(JmhFile.write(folder.resolve("2026-01-" + day + ".json"), results));
  }

  /** Stores a baseline with these parameters, as an earlier release wrote them. */
  private Path stored(String... parameters) throws IOException {
    String[] marks = Stream.of("n=0", "n=1").limit(parameters.length).toArray(String[]::new);
    Path copy =
        new BaselineStore(folder.resolve("baselines")).promote(night("01", 5, marks), "main");
    Path file = copy.resolve(RunDirectory.OBSERVATIONS);
    String text =
        Files.readString(file).replace("\"jvmArgs\":\"", "\"jvmArgs\":\"-Xmx1g -Da=hunter2");
    for (int i = 0; i < marks.length; i++) {
      text = text.replace(marks[i], parameters[i]);
    }
    Files.writeString(file, text);
    return copy;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store=<host> store=map                   | store=redis store=map           | false
          store=<user>-jdbc                        | store=postgres-jdbc             | false
          password=<secret>                        | password=tonight                | false
          pwd=clear                                | pwd=tonight                     | false
          url=http://a url=http://b                | url=http://b url=http://a       | false
          url=a://<secret>@x url=b://<secret>@x    | url=a://u:p@x url=b://u:p@x     | false
          store=redis                              | store=map                       | true
          store=<user>-jdbc                        | store=map                       | true
          url=http://a url=http://b                | url=http://a url=http://c       | true
          """)
  void shouldMissOnlyABenchmarkThatIsGone(String before, String after, boolean gone)
      throws IOException {
    stored(before.split(" ", -1));

    StoredRun later = night("02", 5.001, after.split(" ", -1));

    Baseline series =
        new BaselineStore(folder.resolve("baselines")).of(later, "main").orElseThrow();
    StoredRun earlier = series.plus(later).runs().getFirst();

    assertEquals(gone, !points(earlier).equals(points(later)), points(earlier)::toString);
    assertFalse(earlier.toString().contains("hunter2"));
  }

  @Test
  void shouldNotForgetAnAcceptance() throws IOException {
    Path copy = stored("store=<host>");
    Files.writeString(copy.resolve("accepted"), PointName.of(point(StoredRun.read(copy))) + "\n");
    StoredRun later = night("02", 5.001, "store=redis");

    Baseline series =
        new BaselineStore(folder.resolve("baselines")).of(later, "main").orElseThrow();

    assertFalse(series.accepted().getFirst().covers(point(later)));
    assertTrue(series.plus(later).accepted().getFirst().covers(point(later)));
  }

  @Test
  void shouldNotCopyTheArgumentsOfAnOldRun() throws IOException {
    Path old = stored("size=1");

    Path copy = new BaselineStore(folder.resolve("other")).promote(StoredRun.read(old), "main");

    assertTrue(Files.readString(old.resolve(RunDirectory.OBSERVATIONS)).contains("hunter2"));
    assertTrue(Files.readString(copy.resolve(RunDirectory.OBSERVATIONS)).contains("\"-Xmx1g\""));
  }

  @ParameterizedTest
  @CsvSource({
    "driver --mode a, driver --mode a, true",
    "PGPASSWORD=<secret> driver, PGPASSWORD=x driver, true",
    "driver --mode a, driver --mode b, false"
  })
  void shouldFollowOnlyTheSameDriver(String stored, String command, boolean same) {
    StoredRun later = ofDriver("driver #" + Fingerprint.shortHash(command));

    assertEquals(same, point(Renaming.of(ofDriver(stored), later).run()).equals(point(later)));
  }

  private StoredRun ofDriver(String label) {
    StoredRun like = night("01", 5, "n=0");
    ObjectNode profile = (ObjectNode) like.run().profile().deepCopy();
    profile.removeAll().putObject(StoredRun.DRIVER_COST).put("driver", Fingerprint.hash(label));
    var observation =
        like.observations().getFirst().withPoint(Point.ofJmh("commit", label, "avgt", 1));
    return new StoredRun(
        like.path(),
        like.run().withProfile(profile),
        like.environment(),
        List.of(observation),
        false);
  }

  private static Point point(StoredRun run) {
    return run.observations().getFirst().point();
  }

  private static Set<Point> points(StoredRun run) {
    return run.observations().stream().map(Observation::point).collect(Collectors.toSet());
  }
}
