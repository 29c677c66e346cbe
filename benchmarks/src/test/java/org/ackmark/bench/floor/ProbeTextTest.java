package org.ackmark.bench.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeTextTest {
  private static final Latency LATENCY = new Latency(166_000L, 736_000L, null, 1_900_000L, "few");

  @TempDir Path root;
  private SyncPath path =
      new SyncPath("vda", List.of(), List.of(), Optional.empty(), Optional.empty());

  private MeasuredDirectory directory(String tree) {
    return MeasuredDirectory.of(Path.of("/no/such/data"), CannedTree.load(tree, root));
  }

  private static ProbePoint point(String method, int sizeBytes, int depth, double perSecond) {
    Double flushes = method.endsWith("unsynced") || method.equals("write-only") ? null : 1.0;
    return ProbePoint.measured(method, sizeBytes, depth, perSecond, LATENCY, flushes);
  }

  private static ProbeResult full() {
    List<ProbePoint> points = new ArrayList<>();
    for (ProbeMethod method : ProbeMethod.values()) {
      boolean direct = method.label().startsWith("direct");
      points.add(
          direct
              ? ProbePoint.skipped(method.label(), 512, 1, "O_DIRECT writes multiples of 4096 B")
              : point(method.label(), 512, 1, 7000));
      points.add(
          method == ProbeMethod.MMAP_MSYNC
              ? ProbePoint.skipped(
                  method.label(), 4096, 1, "the file could not be mapped: ".repeat(3))
              : point(method.label(), 4096, 1, method.durable() ? 6250 : 612_345));
    }
    points.add(point("direct-dsync", 4096, 16, 40_000));
    points.add(point("fdatasync", 4096, 16, 23_000));
    return new ProbeResult(points, OptionalDouble.of(3.1));
  }

  @Test
  void shouldFillOneScreen() throws IOException {
    String text = ProbeText.render(directory("ext4-virtio"), path, full(), TableStyle.plain());
    try (InputStream golden = getClass().getResourceAsStream("screen.txt")) {
      assertEquals(new String(golden.readAllBytes(), StandardCharsets.UTF_8), text);
    }
    assertTrue(text.lines().allMatch(l -> l.length() <= 100), text);
    assertTrue(text.lines().count() <= 40, text);
  }

  @Test
  void shouldFitATerminalOfEightyColumnsAndOneWithoutUnicode() {
    TableStyle narrow = TableStyle.plain().ascii().withWidth(80);
    String text = ProbeText.render(directory("ext4-virtio"), path, full(), narrow);
    text.lines().forEach(line -> assertTrue(line.length() <= 80, line));
    assertTrue(text.contains(" us") && !text.contains("µ"), text);
  }

  @Test
  void shouldReadTheSameInEveryCountry() {
    MeasuredDirectory directory = directory("ext4-virtio");
    Locale before = Locale.getDefault();
    String here = ProbeText.render(directory, path, full(), TableStyle.plain());
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertEquals(here, ProbeText.render(directory, path, full(), TableStyle.plain()));
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void shouldShowOneTableForOneSizeAndDepth() {
    ProbeResult small =
        new ProbeResult(List.of(point("fdatasync", 1024, 1, 6250)), OptionalDouble.empty());
    String text = ProbeText.render(directory("ext4-virtio"), path, small, TableStyle.plain());
    assertTrue(text.contains("1 KiB, one by one"), text);
    assertFalse(text.contains("mean by size"), text);
    assertFalse(text.contains("in flight"), text);
    assertFalse(text.contains("steady"), text);
  }

  private String verdict(String tree, Double flushes, double perSecond, double drift) {
    ProbePoint point = ProbePoint.measured("fdatasync", 4096, 1, perSecond, LATENCY, flushes);
    ProbeResult result = new ProbeResult(List.of(point), OptionalDouble.of(drift));
    return String.join("\n", ProbeVerdict.sentences(directory(tree), path, result));
  }

  @Test
  void shouldNotTrustSyncsThatDoNotReachACache() {
    String text = verdict("ext4-virtio", 0.02, 6250, 1);
    assertTrue(text.contains("NOT TO BE TRUSTED: 0.020 device flushes per fdatasync"), text);
  }

  @Test
  void shouldExpectNoFlushesWithoutAVolatileCache() {
    String text = verdict("ext4-dmcrypt", 0.0, 6250, 1);
    assertTrue(text.contains("it has no volatile cache"), text);
  }

  @Test
  void shouldSayWhenNothingIsCounted() {
    assertTrue(verdict("overlay", null, 6250, 1).contains("no proof"));
  }

  @Test
  void shouldNotTrustWhatIsFasterThanAnyDevice() {
    String text = verdict("overlay", null, 900_000, 1);
    assertTrue(text.contains("NOT TO BE TRUSTED: 1.11 µs per sync"), text);
  }

  @Test
  void shouldSayWhenRoundsLieApart() {
    assertTrue(
        verdict("ext4-virtio", 1.0, 6250, 35)
            .contains("UNSTEADY: repeated measurements differ by 35 %"));
  }

  @Test
  void shouldSayWhenNothingDurableWasMeasured() {
    ProbeResult nothing =
        new ProbeResult(
            List.of(ProbePoint.skipped("direct-dsync", 512, 1, "refused")), OptionalDouble.empty());
    assertEquals(
        List.of("no durable write was measured"),
        ProbeVerdict.sentences(directory("ext4-virtio"), path, nothing));
  }

  @Test
  void shouldNotTakeCountedFlushesAsProofOfTheLayersBelow() {
    Optional<Gap> gap = Optional.of(new Gap("loop0 is in memory", "use a disk"));
    MeasuredDirectory directory = directory("ext4-virtio");
    assertTrue(proof(directory).startsWith("syncs reach the device"));
    path = new SyncPath("loop0", List.of(), List.of(), gap, Optional.empty());
    assertTrue(proof(directory).startsWith("NOT TO BE TRUSTED: loop0"));
    path = new SyncPath("loop0", List.of(), List.of(), Optional.empty(), gap);
    assertTrue(proof(directory).startsWith("no proof"));
  }

  private String proof(MeasuredDirectory directory) {
    return ProbeVerdict.sentences(directory, path, full()).getFirst();
  }
}
