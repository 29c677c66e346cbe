package org.ackmark.bench.jmh;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.thread.Joining;

/**
 * Lets a benchmark JVM take turns with other benchmark JVMs. The benchmark runs only during the
 * time slices that the {@link TimeSliceCoordinator} grants to this JVM.
 *
 * <p>Create an instance when the log under test is warmed up and idle. {@link #start} launches a
 * background thread, which runs the benchmark during each time slice until {@link #close} is
 * called.
 */
final class TimeSliceRunner implements AutoCloseable {
  static final String READY = "ready";
  static final String BEGIN = "begin";
  static final String GO = "go ";
  static final String DONE = "done";

  private final SocketChannel channel;
  private final BufferedReader words;
  private Thread thread; // null until started
  private volatile boolean closed;
  private volatile Exception failure;

  private TimeSliceRunner(SocketChannel channel) {
    this.channel = channel;
    this.words = new BufferedReader(Channels.newReader(channel, US_ASCII));
  }

  /** Connects to the table, and blocks until all JVMs are ready. */
  static TimeSliceRunner join(Path table) throws IOException {
    TimeSliceRunner taker =
        new TimeSliceRunner(SocketChannel.open(UnixDomainSocketAddress.of(table)));
    taker.say(READY);
    String word = taker.words.readLine();
    if (!BEGIN.equals(word)) {
      taker.channel.close();
      throw new IOException(
          "the time slice coordinator sent '" + word + "' instead of '" + BEGIN + "'");
    }
    return taker;
  }

  void start(Slices slices) {
    thread = Thread.ofPlatform().daemon().name("ackmark-turns").start(() -> takeTurns(slices));
  }

  /** Blocks until the coordinator has no more turns for this JVM. */
  void awaitLastTurn() throws InterruptedException {
    thread.join();
  }

  /** Takes turns, and then closes the connection, which ends the table's wait for this JVM. */
  private void takeTurns(Slices slices) {
    try (channel) {
      String word = words.readLine();
      while (word != null && !closed && takeTurn(slices, word)) {
        say(DONE);
        word = words.readLine();
      }
    } catch (IOException e) {
      failure = closed || failure != null ? failure : e;
    }
  }

  private boolean takeTurn(Slices slices, String word) {
    try {
      long sliceNs = Long.parseLong(word.substring(GO.length()));
      long endNs = System.nanoTime() + sliceNs;
      slices.begin();
      for (long leftNs = sliceNs; leftNs > 0 && !closed; leftNs = endNs - System.nanoTime()) {
        LockSupport.parkNanos(leftNs);
      }
      slices.end();
      return true;
    } catch (Exception e) {
      failure = e;
      return false;
    }
  }

  private void say(String word) throws IOException {
    Channels.newOutputStream(channel).write((word + "\n").getBytes(US_ASCII));
  }

  /** Leaves the table after this slice; throws if a slice failed or the connection was lost. */
  @Override
  public void close() throws IOException {
    closed = true;
    LockSupport.unpark(thread);
    if (channel.isOpen()) {
      hangUp();
    }
    Joining.uninterruptibly(thread);
    if (failure != null) {
      throw new IOException("a measurement time slice failed: " + failure.getMessage(), failure);
    }
  }

  private void hangUp() throws IOException {
    try {
      channel.shutdownInput();
    } catch (ClosedChannelException e) {
      // the thread has closed it already
    }
  }

  /** The work that is measured in turns. Called by one thread. */
  interface Slices {
    /** Continues the work, if any is left. Does not block. */
    void begin() throws Exception;

    /** Pauses the work. Returns when no operation is in flight. */
    void end() throws Exception;
  }
}
