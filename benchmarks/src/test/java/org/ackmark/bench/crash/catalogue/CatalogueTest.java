package org.ackmark.bench.crash.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.ackmark.wal.spi.ForeignLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the logs work without a crash, so that a crash test catches only their flaws. */
@Tag("deep")
class CatalogueTest {
  private static final long SEGMENT_BYTES = 64 << 10;

  @TempDir private Path folder;
  private final Map<Long, ByteBuffer> byToken = Collections.synchronizedMap(new TreeMap<>());
  private final Random random = new Random(1);

  static Stream<CatalogueProvider> small() {
    return CatalogueProvider.all().filter(CatalogueProvider::isSmall);
  }

  static Stream<CatalogueProvider> sound() {
    return CatalogueProvider.all().filter(CatalogueProvider::isSound);
  }

  /** The flaw that needs no crash is the control. */
  @ParameterizedTest
  @MethodSource("small")
  void shouldLoseNothingInRollsAndReopening(CatalogueProvider provider) throws Exception {
    for (List<Integer> sizes : List.of(List.of(1, 5000), List.of(100, 1 << 20, 1))) {
      try (ForeignLog log = provider.open(folder, SEGMENT_BYTES)) {
        for (int bytes : sizes) {
          log.await(append(log, bytes));
        }
      }
    }
    assertEquals(provider.flaw() != Flaw.TEXT_ORDER, replaysAll(provider));
  }

  @ParameterizedTest
  @MethodSource("sound")
  void shouldReplayOverlappingAppendsInTheOrderOfTokens(CatalogueProvider provider)
      throws Exception {
    try (ForeignLog log = provider.open(folder, SEGMENT_BYTES);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      Callable<Void> commit =
          () -> {
            log.await(append(log, 1000));
            return null;
          };
      for (Future<Void> each : threads.invokeAll(Collections.nCopies(256, commit))) {
        each.get();
      }
    }
    assertEquals(provider.isSmall(), new SegmentFolder(folder, SEGMENT_BYTES).numbers().size() > 1);
    assertTrue(replaysAll(provider));
  }

  @Test
  void shouldNotHangIfAListenerAppends() throws Exception {
    CompletableFuture<IOException> outcome = new CompletableFuture<>();
    try (ForeignLog log = new QueueLog(new SegmentFolder(folder, SEGMENT_BYTES), Set.of())) {
      log.await(
          append(log, 1),
          (_, _) -> {
            try {
              log.await(append(log, 1), (_, failure) -> outcome.complete(failure));
            } catch (IOException e) {
              outcome.complete(e);
            }
          });
      assertNull(outcome.get());
    }
  }

  private long append(ForeignLog log, int bytes) throws IOException {
    byte[] record = new byte[bytes];
    random.nextBytes(record);
    long token = log.append(ByteBuffer.wrap(record));
    byToken.put(token, ByteBuffer.wrap(record));
    return token;
  }

  private boolean replaysAll(CatalogueProvider provider) throws IOException {
    List<ByteBuffer> found = new ArrayList<>();
    try (ForeignLog log = provider.open(folder, SEGMENT_BYTES)) {
      log.replay(
          (_, record) -> found.add(ByteBuffer.allocate(record.remaining()).put(record).flip()));
    }
    return found.equals(List.copyOf(byToken.values()));
  }
}
