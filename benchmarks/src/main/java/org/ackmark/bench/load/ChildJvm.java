package org.ackmark.bench.load;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.process.ForkFailure;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.JvmAssignment;

/**
 * Runs a load in a new JVM with the options and class path of this one. The caller's folder
 * receives its files.
 */
record ChildJvm(Path folder) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Time for opening and closing the log, and writing files, on a slow machine. */
  private static final long SPARE_NS = 120_000_000_000L;

  /** Warm-up and measurement can each wait for room, and then for the last records. */
  private static final int WAITS = 4;

  /**
   * Measures one load. A failure inside the JVM becomes part of the result. Blocks until the JVM
   * has ended, and ends it if this thread is interrupted.
   */
  LoadResult run(Measurement.Assignment assignment) throws IOException, InterruptedException {
    Path result = folder.resolve(assignment.log().histogram() + ".result.json");
    Path output = folder.resolve(assignment.log().histogram() + ".txt");
    List<String> flags = new ArrayList<>(JavaCommand.inherited());
    flags.add(JvmAssignment.argument(assignment));
    Process jvm =
        new ProcessBuilder(
                JavaCommand.of(flags, ChildJvm.class.getName(), List.of(result.toString())))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      long seconds = limitS(assignment.warmUpNs() + assignment.windowNs());
      if (!jvm.waitFor(seconds, TimeUnit.SECONDS)) {
        return LoadResult.failed("its JVM had not ended after " + seconds + " s, and was stopped");
      }
    } finally {
      jvm.destroyForcibly();
    }
    return jvm.exitValue() == 0
        ? JSON.readValue(Files.readAllBytes(result), LoadResult.class)
        : LoadResult.failed(ended(jvm.exitValue(), output));
  }

  /**
   * Returns when to stop a JVM whose load takes {@code loadNs}: only after all its waits for the
   * log, so that it can report which wait timed out.
   */
  static long limitS(long loadNs) {
    long waitsNs = WAITS * InFlight.ACK_TIMEOUT_NS + Measurement.SEND_TIMEOUT_NS;
    return TimeUnit.NANOSECONDS.toSeconds(loadNs + waitsNs + SPARE_NS);
  }

  private static String ended(int code, Path output) throws IOException {
    String how = code > 128 ? "was killed by signal " + (code - 128) : "ended with code " + code;
    String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
    String last = said.substring(said.lastIndexOf('\n') + 1).strip();
    return "its JVM " + how + " and left no result" + (last.isEmpty() ? "" : ": " + last);
  }

  /**
   * Runs the load that this JVM was given, and writes its result to a file, the argument. Ends when
   * the parent process ends, because that closes standard input.
   */
  public static void main(String[] files) throws IOException {
    Thread.ofPlatform().daemon().name("ackmark-parent").start(ChildJvm::endWithParent);
    Measurement.Assignment assignment =
        JvmAssignment.given(Measurement.Assignment.class).orElseThrow();
    Files.write(Path.of(files[0]), JSON.writeValueAsBytes(result(assignment)));
  }

  private static LoadResult result(Measurement.Assignment assignment) {
    try {
      return new Measurement(assignment).run();
    } catch (IOException | InterruptedException | RuntimeException e) {
      e.printStackTrace(); // into the file of this JVM's output
      return LoadResult.failed(ForkFailure.sentence(e));
    }
  }

  private static void endWithParent() {
    try {
      while (System.in.read() >= 0) {
        // the parent sends nothing
      }
    } catch (IOException e) {
      // the parent has ended too
    }
    Runtime.getRuntime().halt(3);
  }
}
