package org.ackmark.bench.crash.killed;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.wal.thread.Joining;

/**
 * A handle to the child JVM (the victim) that writes to logs until a crash test kills it. The child
 * exits whenever this process exits. Not thread-safe; listeners run on a separate thread.
 */
final class VictimProcess implements AutoCloseable {
  /** A victim runs for about a second, so slow optimizations do not pay. */
  private static final List<String> FLAGS =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms64m", "-Xmx1g");

  private final Path errors;
  private final Process process;
  private final DataOutputStream input;
  private final List<VictimListener> logs = new CopyOnWriteArrayList<>();
  private final Thread listening;
  private volatile IOException listenFailure; // why the listener ended early; null if it did not

  private VictimProcess(Path errors, Process process) {
    this.errors = errors;
    this.process = process;
    this.input = new DataOutputStream(process.getOutputStream());
    this.listening = Thread.ofPlatform().daemon().name("victim-listener").start(this::listen);
  }

  /**
   * Starts a victim, which waits for {@link #serve tasks}.
   *
   * @param errors file for all that it prints; replaced if it exists
   */
  static VictimProcess start(Path errors, List<String> moreFlags) throws IOException {
    return run(errors, command(errors, moreFlags), CallGate.OPEN);
  }

  /**
   * Starts a victim with the highest priority, which needs root. Otherwise other processes could
   * delay acknowledgements, and the log would seem slow.
   */
  static VictimProcess startPreferred(Path errors, CallGate gate) throws IOException {
    List<String> command = new ArrayList<>(List.of("nice", "-n", "-20"));
    command.addAll(command(errors, List.of()));
    return run(errors, command, gate);
  }

  private static List<String> command(Path errors, List<String> moreFlags) {
    List<String> flags = new ArrayList<>(JavaCommand.access());
    flags.addAll(FLAGS);
    // A killed JVM leaves the native libraries that it has unpacked; the lab deletes this
    // directory.
    flags.add("-Djava.io.tmpdir=" + errors.toAbsolutePath().getParent());
    flags.addAll(moreFlags);
    return JavaCommand.of(flags, Victim.class.getName(), List.of());
  }

  private static VictimProcess run(Path errors, List<String> command, CallGate gate)
      throws IOException {
    return new VictimProcess(
        errors, gate.start(new ProcessBuilder(command).redirectError(errors.toFile())));
  }

  /**
   * Lets the victim recover a log and write to it, in addition to its other logs. Returns at once.
   *
   * @throws IOException if the victim has ended
   */
  void serve(VictimTask log, VictimListener listener) throws IOException {
    logs.add(listener);
    try {
      input.writeBoolean(true);
      RecordCodec.write(log, input);
      input.flush();
    } catch (IOException e) {
      throw new IOException("the child JVM exited unexpectedly: " + errorOutput(), e);
    }
  }

  /**
   * Releases the logs whose tasks {@link VictimTask#waits wait} for it. No log can be added
   * afterwards.
   */
  void release() throws IOException {
    input.writeBoolean(false);
    input.flush();
  }

  private void listen() {
    try (DataInputStream pipe = new DataInputStream(process.getInputStream())) {
      VictimPipe.listen(pipe, logs);
    } catch (IOException e) {
      listenFailure = e;
    }
  }

  /**
   * Kills the victim like {@code kill -9}. Blocks until it has ended, and its listeners have
   * received all its reports.
   *
   * @return time of the kill; later acknowledgements were given while it was still running
   * @throws IOException if it had ended by itself, or sent an invalid message
   */
  long kill() throws IOException {
    boolean alive = process.isAlive();
    long killedNs = System.nanoTime();
    destroy();
    if (!alive) {
      throw exited();
    }
    if (listenFailure != null) {
      throw listenFailure;
    }
    return killedNs;
  }

  /**
   * Throws if no more reports can come.
   *
   * @throws IOException if the victim has ended by itself, or sent an invalid message
   */
  void requireReporting() throws IOException {
    if (!listening.isAlive()) {
      throw listenFailure == null ? exited() : listenFailure;
    }
  }

  private IOException exited() throws IOException {
    return new IOException("the child JVM exited unexpectedly: " + errorOutput());
  }

  /** Starts a timer that tells whether the victim hangs. */
  HangTimer hangTimer() {
    return new HangTimer(process.toHandle(), HangTimer.LIMIT_NS);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  private String errorOutput() throws IOException {
    return new String(Files.readAllBytes(errors), StandardCharsets.UTF_8).strip();
  }

  /** Lets the victim end by itself, and blocks until it has. */
  void end() throws IOException {
    input.close();
    process.onExit().join();
    Joining.uninterruptibly(listening);
  }

  private void destroy() {
    process.toHandle().destroyForcibly(); // Process.destroyForcibly would discard unread output
    process.onExit().join();
    Joining.uninterruptibly(listening);
  }

  @Override
  public void close() {
    destroy();
  }
}
