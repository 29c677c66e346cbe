package org.ackmark.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.ackmark.peers.rocksdb.RocksProvider;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every log in this module must do to be measured. */
class PeerContractIT {
  private static final int THREADS = 8;
  private static final int EACH = 25;
  private static final int RECORD_BYTES = 1000;
  private static final String LIKELY_BYTES = "ackmark.likelyBytes";

  @TempDir private Path folder;

  private static List<LogProvider> providers() {
    return ServiceLoader.load(LogProvider.class).stream().map(ServiceLoader.Provider::get).toList();
  }

  /** Returns the durable settings. */
  static List<LogProvider> peers() {
    return providers().stream()
        .flatMap(peer -> Stream.concat(Stream.of(peer), peer.tunings().stream()))
        .toList();
  }

  static List<LogProvider> settings() {
    return Stream.concat(
            peers().stream(), providers().stream().flatMap(peer -> peer.otherSettings().stream()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("peers")
  void shouldBeDurableAndNameItsReleaseAndSettings(LogProvider peer) {
    assertEquals(Guarantee.POWER_LOSS, peer.guarantee());
    assertTrue(
        peer.isControl() || peer.version().orElseThrow().matches(".*\\d\\.\\d+"),
        peer.version().toString());
    assertTrue(peer.settings().isPresent() && peer.adapterWork().isPresent(), peer.name());
  }

  @Test
  void shouldGiveEachSettingANameAndADescriptionOfItsOwn() {
    List<LogProvider> all = settings();
    assertEquals(all.size(), all.stream().map(LogProvider::name).distinct().count());
    assertEquals(all.size(), all.stream().map(LogProvider::settings).distinct().count());
  }

  private static ByteBuffer record(long number) {
    return ByteBuffer.allocate(RECORD_BYTES).putLong(number).putLong(992, ~number).rewind();
  }

  private static List<Long> replayed(ForeignLog log) throws IOException {
    List<Long> numbers = new ArrayList<>();
    log.replay((lsn, record) -> {
      assertEquals(numbers.size() + 1, lsn);
      assertEquals(RECORD_BYTES, record.remaining());
      long number = record.getLong();
      assertEquals(~number, record.getLong(992));
      numbers.add(number);
    });
    return numbers;
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldHoldWhatItAcknowledgedWhenItIsOpenedAgain(LogProvider peer) throws Exception {
    List<Long> expected = new ArrayList<>();
    for (int opening = 0; opening < 3; opening++) {
      try (ForeignLog log = peer.open(folder)) {
        assertEquals(expected, replayed(log));
        for (int i = 0; i < 3; i++) {
          long number = 100L + expected.size();
          log.await(log.append(record(number)));
          expected.add(number);
        }
        assertEquals(expected, replayed(log));
      }
    }
  }

  @Test
  void shouldNotCrashTheJvmWhenAClosedRocksDbIsReplayed() throws Exception {
    ForeignLog log = new RocksProvider().open(folder);
    log.close();
    assertThrows(IOException.class, () -> log.replay((_, _) -> {}));
  }

  @ParameterizedTest
  @MethodSource("peers")
  void shouldKeepTheOrderOfTokensWhenManyThreadsAppend(LogProvider peer) throws Exception {
    Map<Long, Long> numbers = new ConcurrentHashMap<>(); // by token
    try (ForeignLog log = peer.open(folder);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Future<?>> work = new ArrayList<>();
      for (long thread = 0; thread < THREADS; thread++) {
        long first = thread * EACH;
        work.add(
            threads.submit(() -> {
              for (long number = first; number < first + EACH; number++) {
                long token = log.append(record(number));
                assertNull(numbers.put(token, number));
                log.await(token);
              }
              return null;
            }));
      }
      for (Future<?> each : work) {
        each.get(1, TimeUnit.MINUTES);
      }
    }
    try (ForeignLog log = peer.open(folder)) {
      List<Long> tokens = new ArrayList<>(numbers.keySet());
      Collections.sort(tokens);
      assertEquals(tokens.stream().map(numbers::get).toList(), replayed(log));
      assertEquals(THREADS * EACH, tokens.size());
    }
  }

  /** A benchmark has the files prepared; what fills them must not come back as records. */
  @ParameterizedTest
  @ValueSource(strings = {"artemis", "rocksdb"})
  void shouldHoldOnlyItsRecordsInPreparedFiles(String name) throws Exception {
    LogProvider peer =
        providers().stream().filter(each -> each.name().startsWith(name)).findAny().orElseThrow();
    int expectedBytes = 160 << 20;
    System.setProperty(LIKELY_BYTES, Integer.toString(expectedBytes));
    try (ForeignLog log = peer.open(folder)) {
      log.await(log.append(record(7)));
      try (Stream<Path> files = Files.list(folder)) {
        assertTrue(files.mapToLong(file -> file.toFile().length()).sum() >= expectedBytes);
      }
    } finally {
      System.clearProperty(LIKELY_BYTES);
    }
    try (ForeignLog log = peer.open(folder)) {
      assertEquals(List.of(7L), replayed(log));
    }
  }

  /** As the benchmark does: the listener of a record appends the next one. */
  @ParameterizedTest
  @MethodSource("peers")
  void shouldCallBackAndTakeTheNextRecordMeanwhile(LogProvider peer) throws Exception {
    int total = THREADS * EACH;
    CountDownLatch left = new CountDownLatch(total);
    AtomicLong started = new AtomicLong(THREADS);
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    try (ForeignLog log = peer.open(folder)) {
      AckListener next =
          new AckListener() {
            @Override
            public void completed(long token, IOException failure) {
              try {
                assertNull(failure);
                if (started.incrementAndGet() <= total) {
                  assertTrue(log.await(log.append(record(token)), this));
                }
              } catch (IOException | RuntimeException | Error e) {
                failures.add(e);
              }
              left.countDown();
            }
          };
      for (int i = 0; i < THREADS; i++) {
        assertTrue(log.await(log.append(record(i)), next), peer.name() + " has no callback");
      }
      assertTrue(left.await(1, TimeUnit.MINUTES), failures.toString());
      assertEquals(List.of(), failures);
    }
    try (ForeignLog log = peer.open(folder)) {
      assertEquals(total, replayed(log).size());
    }
  }

  /** A log that shares no sync counts one for each record; one that does not sync counts none. */
  @ParameterizedTest
  @MethodSource("peers")
  void shouldCountASyncForEachRecordThatNoOtherAccompanies(LogProvider peer) throws Exception {
    try (ForeignLog log = peer.open(folder)) {
      long before = log.syncs();
      for (int i = 0; i < EACH; i++) {
        log.await(log.append(record(i)));
      }
      long syncs = log.syncs() - before;
      assertTrue(before == -1 || syncs >= EACH, "syncs=" + syncs);
    }
  }
}
