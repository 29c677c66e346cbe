package org.ackmark.bench.jmh;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Coordinates several benchmark JVMs so that they run in alternating time slices. If one JVM exits
 * or fails, the others continue. Not thread-safe; single use.
 */
public final class TimeSliceCoordinator implements AutoCloseable {
  public static final long SLICE_NS = 100_000_000;

  /** Time between the start of the iterations and the first turn, until their threads run. */
  private static final long START_MS = 100;

  private static final long POLL_INTERVAL_MS = 2;

  /** The path of a socket may have only about 100 bytes. */
  private static final List<String> SHORT_FOLDERS = List.of("/tmp", "/var/tmp", "/dev/shm");

  private final Path folder;
  private final ServerSocketChannel server;
  private final List<Seat> seats = new ArrayList<>();

  private TimeSliceCoordinator(Path folder, ServerSocketChannel server) {
    this.folder = folder;
    this.server = server;
  }

  public static TimeSliceCoordinator open() throws IOException {
    return open(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Opens the socket below the temporary directory, or else below one with a shorter path. */
  static TimeSliceCoordinator open(Path temporary) throws IOException {
    try {
      return openIn(temporary);
    } catch (IOException first) {
      for (String folder : SHORT_FOLDERS) {
        try {
          return openIn(Path.of(folder));
        } catch (IOException next) {
          first.addSuppressed(next);
        }
      }
      throw new IOException(
          "can't create a Unix socket in %s (%s): set TMPDIR to a writable directory with a short path"
              .formatted(temporary, first.getMessage()),
          first);
    }
  }

  private static TimeSliceCoordinator openIn(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "ackmark-turns-");
    TimeSliceCoordinator table =
        new TimeSliceCoordinator(folder, ServerSocketChannel.open(StandardProtocolFamily.UNIX));
    try {
      table.server.bind(UnixDomainSocketAddress.of(table.socket()));
      table.server.configureBlocking(false);
      return table;
    } catch (IOException e) {
      try (table) {
        throw e;
      }
    }
  }

  public Path socket() {
    return folder.resolve("s");
  }

  /** How long the iterations of this many JVMs must last, so that each is measured enough. */
  public static long iterationNs(int takers, long measuredNs) {
    return takers * (measuredNs + SLICE_NS) + 3 * START_MS * 1_000_000;
  }

  /** Waits until one more JVM is ready, or until it has ended. Blocks. */
  public void seat(BooleanSupplier ended) throws IOException, InterruptedException {
    SocketChannel channel = server.accept();
    while (channel == null && !ended.getAsBoolean()) {
      Thread.sleep(POLL_INTERVAL_MS);
      channel = server.accept();
    }
    if (channel != null) {
      Seat seat = new Seat(channel);
      seats.add(seat);
      seat.hear(TimeSliceRunner.READY);
    }
  }

  /** Starts all ready JVMs, and measures each for about this long, at least one turn. Blocks. */
  public void play(long measuredNs) throws InterruptedException {
    seats.forEach(seat -> seat.say(TimeSliceRunner.BEGIN));
    Thread.sleep(START_MS);
    long endNs = System.nanoTime() + seats.size() * measuredNs;
    for (int round = 0; round == 0 || System.nanoTime() < endNs; round++) {
      for (Seat seat : order(seats, round)) {
        if (Thread.interrupted()) {
          throw new InterruptedException("the measurement is being stopped");
        }
        seat.say(TimeSliceRunner.GO + SLICE_NS);
        seat.hear(TimeSliceRunner.DONE);
      }
      if (seats.stream().noneMatch(seat -> seat.taken)) {
        return;
      }
    }
  }

  /** Ends the turns of all JVMs, and waits until those that still run are ready again. Blocks. */
  public void seatAgain(LongSupplier running) throws IOException, InterruptedException {
    for (Seat seat : seats) {
      seat.leave();
    }
    seats.clear();
    BooleanSupplier complete = () -> seats.size() >= running.getAsLong();
    while (!complete.getAsBoolean()) {
      seat(complete);
    }
  }

  /** Every second round is reversed, and each pair of rounds starts one JVM further on. */
  static <T> List<T> order(List<T> all, int round) {
    List<T> order = new ArrayList<>(all);
    if (!order.isEmpty()) {
      Collections.rotate(order, -(round / 2 % order.size()));
    }
    return round % 2 == 0 ? order : order.reversed();
  }

  @Override
  public void close() throws IOException {
    for (Seat seat : seats) {
      seat.leave();
    }
    server.close();
    Files.deleteIfExists(socket());
    Files.deleteIfExists(folder);
  }

  private static final class Seat {
    private final SocketChannel channel;
    private final BufferedReader words;
    private boolean taken = true;

    Seat(SocketChannel channel) {
      this.channel = channel;
      this.words = new BufferedReader(Channels.newReader(channel, US_ASCII));
    }

    void say(String word) {
      if (taken) {
        try {
          Channels.newOutputStream(channel).write((word + "\n").getBytes(US_ASCII));
        } catch (IOException e) {
          taken = false; // the JVM has ended; its host reports why
        }
      }
    }

    void hear(String word) {
      if (taken) {
        try {
          taken = word.equals(words.readLine());
        } catch (IOException e) {
          taken = false; // likewise
        }
      }
    }

    void leave() throws IOException {
      channel.close();
    }
  }
}
