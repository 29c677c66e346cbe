package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class BackgroundWriterTest {
  private static final long MS = 1_000_000;
  private static final long BYTES = (1 << 20) + 100;

  @TempDir private Path folder;
  private final BurstClock clock = new BurstClock();

  private BackgroundWriter writer(long withinNs, boolean newFile) throws IOException {
    return BackgroundWriter.prepared(
        new BackgroundIo(
            BYTES, 2 * Math.max(withinNs, 50 * MS), withinNs, 64 << 10, 0, 0, newFile, newFile),
        folder,
        folder);
  }

  private void awaitWindowEnd() throws InterruptedException {
    while (System.nanoTime() < clock.windowEndNs()) {
      Thread.sleep(5);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldHoldAWindowOpenUntilItsBurstIsWhole(boolean newFile) throws Exception {
    try (BackgroundWriter writer = writer(200 * MS, newFile)) {
      long startNs = System.nanoTime();
      writer.start(1, clock, _ -> {});
      awaitWindowEnd();
      BackgroundUse use = writer.finish(Latency.none());
      assertEquals(
          List.of(BYTES, newFile ? BYTES : 0), List.of(use.writtenBytes(), use.readBytes()));
      assertEquals(BackgroundUse.Disks.SAME, use.disks());
      assertEquals(1, use.bursts().size());
      assertTrue(use.problem() == null || use.problem().contains("cache"), use::problem);
      assertEquals(
          List.of(1, 0), List.of(clock.burstsSince(startNs), clock.burstsSince(System.nanoTime())));
    }
    assertEquals(List.of("data"), List.of(folder.toFile().list()));
    assertEquals(BYTES, Files.size(folder.resolve("data")));
  }

  @Test
  void shouldNotSkipTheSyncsOfABurst(@TempDir Path events) throws Exception {
    BackgroundIo io = new BackgroundIo(BYTES, 100 * MS, 0, 64 << 10, 512 << 10, 0, false, false);
    try (BackgroundWriter writer = BackgroundWriter.prepared(io, folder, folder);
        Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      writer.start(1, clock, _ -> {});
      awaitWindowEnd();
      recording.dump(events.resolve("syncs.jfr"));
    }
    List<Boolean> withMetadata =
        RecordingFile.readAllEvents(events.resolve("syncs.jfr")).stream()
            .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
            .filter(event -> folder.resolve("data").toString().equals(event.getString("path")))
            .sorted(Comparator.comparing(RecordedEvent::getStartTime))
            .map(event -> event.getBoolean("metaData"))
            .toList();
    assertEquals(List.of(false, false, true), withMetadata);
  }

  @Test
  void shouldNotPassOffACutBurstAsWhole() throws IOException {
    try (BackgroundWriter writer = writer(600_000 * MS, false)) {
      writer.start(1, clock, _ -> {});
      assertTrue(writer.finish(Latency.none()).problem().contains("before the last burst"));
    }
  }

  @Test
  void shouldNotSwallowAnError() throws Exception {
    try (BackgroundWriter writer = writer(0, true)) {
      Files.delete(folder.resolve("data"));
      CompletableFuture<IOException> told = new CompletableFuture<>();
      writer.start(100 * MS, clock, told::complete);
      assertTrue(told.get().getMessage().contains("the background I/O in " + folder + " failed"));
      awaitWindowEnd();
      assertEquals(
          told.get(), assertThrows(IOException.class, () -> writer.finish(Latency.none())));
    }
  }

  @Test
  void shouldNotLoseALateOrLargeCommitInTheBreakdown() throws IOException {
    SizeMix sizes = SizeMix.parse("1B:1,1MiB:1", SizeMix.OF_RECORDS);
    BreakdownRecorder recorder =
        new BreakdownRecorder(
            new Scenario(sizes, null, BackgroundIo.CHECKPOINT, BackgroundPlace.ALONE), clock);
    recorder
        .of(Shard.ONLY)
        .record(0, System.nanoTime(), System.nanoTime() + 999 * MS); // of the warm-up
    recorder.begin(200_000 * MS, null);
    long nowNs = System.nanoTime();
    recorder.of(Shard.ONLY).record(0, nowNs, nowNs + 1_000);
    recorder.of(Shard.ONLY).record(1, nowNs + 900_000 * MS, nowNs + 900_000 * MS + 2_000);
    Breakdown all = recorder.finish();
    assertEquals(
        List.of(1_000L, 2_000L), all.sizes().stream().map(size -> size.latency().maxNs()).toList());
    assertEquals(
        List.of(1_000L, 2_000L), all.timeline().maxNs().stream().filter(ns -> ns > 0).toList());
    assertEquals(4_000 * MS, all.timeline().stepNs());
  }
}
