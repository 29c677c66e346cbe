package org.ackmark.bench.jmh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.ackmark.bench.jmh.TimeSliceRunner.Slices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logs that are measured at the same time, or not equally often. */
@Timeout(60)
class TimeSliceCoordinatorIT {
  private static final long ROUNDS_NS = 3 * TimeSliceCoordinator.SLICE_NS;

  private final ExecutorService jvms = Executors.newCachedThreadPool();
  private TimeSliceCoordinator table;

  @BeforeEach
  void open() throws IOException {
    table = TimeSliceCoordinator.open();
  }

  @AfterEach
  void close() throws IOException {
    table.close();
    jvms.close();
  }

  private Future<TimeSliceRunner> seat(Slices slices) throws Exception {
    Future<TimeSliceRunner> taker =
        jvms.submit(() -> {
          TimeSliceRunner joined = TimeSliceRunner.join(table.socket());
          joined.start(slices);
          return joined;
        });
    table.seat(taker::isDone);
    return taker;
  }

  @Test
  void shouldMeasureOneAtATimeAndEachEquallyOften() throws Exception {
    Busy busy = new Busy();
    List<Counted> all = List.of(new Counted(busy), new Counted(busy), new Counted(busy));
    List<Future<TimeSliceRunner>> takers = new ArrayList<>();
    for (Counted slices : all) {
      takers.add(seat(slices));
    }
    table.play(ROUNDS_NS);
    for (Future<TimeSliceRunner> taker : takers) {
      taker.get().close();
    }
    assertEquals(1, busy.most.get(), "how many worked at once");
    int slices = all.getFirst().ended.get();
    assertTrue(slices > 0, "nothing was measured");
    all.forEach(counted -> assertEquals(slices, counted.ended.get()));
  }

  @Test
  void shouldNotWaitForOneThatDiedInTheUnmeasuredTurns() throws Exception {
    Future<TimeSliceRunner> dying = seat(new Counted(new Busy()));
    Future<TimeSliceRunner> living = seat(new Counted(new Busy()));
    Counted measured = new Counted(new Busy());
    Future<TimeSliceRunner> again =
        jvms.submit(() -> {
          living.get().awaitLastTurn();
          TimeSliceRunner joined = TimeSliceRunner.join(table.socket());
          joined.start(measured);
          return joined;
        });
    table.play(1);
    dying.get().close();
    table.seatAgain(() -> 1);
    table.play(1);
    again.get().close();
    assertEquals(1, measured.ended.get());
  }

  @Test
  void shouldGoOnWithoutOneThatDied() throws Exception {
    try (SocketChannel dead = SocketChannel.open(UnixDomainSocketAddress.of(table.socket()))) {
      dead.write(StandardCharsets.US_ASCII.encode("ready\n"));
      table.seat(() -> false);
    }
    Counted left = new Counted(new Busy());
    Future<TimeSliceRunner> taker = seat(left);
    table.play(ROUNDS_NS);
    taker.get().close();
    assertTrue(left.ended.get() > 0, "slices of the one that lived");
  }

  @Test
  void shouldNotWaitForOneThatEndedBeforeItWasReady() throws Exception {
    table.seat(() -> true);
    table.play(ROUNDS_NS);
  }

  @Test
  void shouldReportAFailedSlice() throws Exception {
    Future<TimeSliceRunner> taker =
        seat(
            new Slices() {
              @Override
              public void begin() throws IOException {
                throw new IOException("the log has failed");
              }

              @Override
              public void end() {
                throw new AssertionError("a slice that never began");
              }
            });
    table.play(ROUNDS_NS);
    IOException failure = assertThrows(IOException.class, () -> taker.get().close());
    assertTrue(failure.getMessage().contains("the log has failed"), failure::getMessage);
  }

  @Test
  void shouldAvoidOnlyATemporaryFolderThatIsTooLongForASocket(@TempDir Path folder)
      throws IOException {
    Path deep = Files.createDirectory(folder.resolve("x".repeat(110)));
    try (TimeSliceCoordinator elsewhere = TimeSliceCoordinator.open(deep)) {
      SocketChannel.open(UnixDomainSocketAddress.of(elsewhere.socket())).close();
    }
    Files.delete(deep); // nothing was left in it
    try (TimeSliceCoordinator near = TimeSliceCoordinator.open(folder)) {
      assertTrue(near.socket().startsWith(folder), near.socket()::toString);
    }
  }

  @Test
  void shouldRotateTheOrderEvenly() {
    List<Integer> all = List.of(0, 1, 2, 3);
    int[][] times = new int[4][4];
    for (int round = 0; round < 2 * all.size(); round++) {
      List<Integer> order = TimeSliceCoordinator.order(all, round);
      IntStream.range(0, 4).forEach(place -> times[order.get(place)][place]++);
    }
    for (int[] places : times) {
      assertEquals(List.of(2, 2, 2, 2), IntStream.of(places).boxed().toList());
    }
  }

  /** How many work at once. */
  private static final class Busy {
    final AtomicInteger now = new AtomicInteger();
    final AtomicInteger most = new AtomicInteger();
  }

  private static final class Counted implements Slices {
    final AtomicInteger ended = new AtomicInteger();
    private final Busy busy;

    Counted(Busy busy) {
      this.busy = busy;
    }

    @Override
    public void begin() {
      busy.most.accumulateAndGet(busy.now.incrementAndGet(), Math::max);
    }

    @Override
    public void end() {
      busy.now.decrementAndGet();
      ended.incrementAndGet();
    }
  }
}
