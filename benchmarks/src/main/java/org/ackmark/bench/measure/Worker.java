package org.ackmark.bench.measure;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.replicas.ReusedNodes;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.PlainJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Controls a child JVM that runs benchmarks. The child is started with the same JVM flags as this
 * process, and runs {@link WorkerLoop}. Not thread-safe.
 *
 * <p>Each request is one line of JSON on the child's standard input. Each response is one line of
 * JSON with the fields {@code failure} and {@code result}. The child may be another build of
 * Ackmark, so a change of these lines needs a new {@code BuildProtocol}.
 */
public final class Worker implements AutoCloseable {
  private static final String ANSWER_START = "{\"failure\":";

  /** Time for opening and closing the log on a slow machine; the watchdog reports long before. */
  private static final long SPARE_NS = TimeUnit.MINUTES.toNanos(10);

  private static final long EXIT_TIMEOUT_S = 10;

  private final List<String> command;
  private Process process; // null before the first request, and after it ended
  private Path errors; // file with its standard error

  /** The result of a request, or else why there is none. */
  public record Answer(String failure, JsonNode result) {}

  /** Creates a worker. Its JVM starts with the first request. */
  public Worker(String classPath, Class<?> main) {
    this(classPath, main, List.of(), List.of());
  }

  /**
   * Creates a worker with flags that the inherited ones override, and flags that override those.
   */
  Worker(String classPath, Class<?> main, List<String> defaults, List<String> overrides) {
    List<String> flags = new ArrayList<>(JavaCommand.inherited());

    if (defaults.stream().anyMatch(it -> it.startsWith(Heap.LIMIT))) {
      flags.removeIf(it -> it.startsWith(Heap.LIMIT)); // the launcher's is higher
    }
    flags.addAll(0, defaults);
    flags.addAll(overrides);
    flags.addFirst("-XX:CompileCommand=quiet");
    flags.add("-XX:CompileCommand=dontinline," + Writer.class.getName() + "::perform");
    this.command = JavaCommand.of(classPath, flags, main.getName(), List.of());
  }

  /** Returns a worker of this build. */
  public static Worker of(Class<?> main) {
    return of(main, List.of());
  }

  static Worker of(Class<?> main, List<String> flags) {
    return new Worker(System.getProperty("java.class.path"), main, flags, List.of());
  }

  /** Returns whether its JVM has started, and has not been ended since. */
  public boolean running() {
    return process != null;
  }

  /**
   * Sends a request, and blocks until it is answered. After a failure or an interrupt the JVM is
   * ended, because the log may have left threads, locks or dead replicas.
   *
   * @param plannedNs the longest time that the trial's warm-up and window may take
   */
  public Answer call(Record request, long plannedNs) throws IOException, InterruptedException {
    return callWithin(request, plannedNs + SPARE_NS);
  }

  Answer callWithin(Record request, long timeoutNs) throws IOException, InterruptedException {
    Answer answer = null;
    try {
      answer = exchange(request, timeoutNs);
      return answer;
    } catch (IOException | ExecutionException | JacksonException e) {
      return new Answer("can't communicate with the benchmark JVM: " + e.getMessage(), null);
    } catch (TimeoutException e) {
      return new Answer(
          "the benchmark JVM did not respond within "
              + Quantities.duration(timeoutNs)
              + ", and was stopped",
          null);
    } finally {
      if (answer == null || answer.failure != null) {
        close();
      }
    }
  }

  private Answer exchange(Record request, long timeoutNs)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    start();
    BufferedWriter requests = process.outputWriter(StandardCharsets.UTF_8);
    requests.write(PlainJson.MAPPER.writeValueAsString(request));
    requests.newLine();
    requests.flush();
    BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
    // The JVM and its agents may print other lines while it starts.
    FutureTask<Optional<String>> line =
        new FutureTask<>(
            () -> answers.lines().filter(it -> it.startsWith(ANSWER_START)).findFirst());
    Thread.ofPlatform().daemon().name("ackmark-answer").start(line);
    Optional<String> answer = line.get(timeoutNs, TimeUnit.NANOSECONDS);
    return answer.isPresent()
        ? PlainJson.MAPPER.readValue(answer.get(), Answer.class)
        : new Answer(howItEnded(), null);
  }

  private void start() throws IOException {
    if (process != null && !process.isAlive()) { // for example killed for its memory while it idled
      close();
    }
    if (process == null) {
      errors = Files.createTempFile("ackmark-worker-", ".txt");
      try {
        process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
      } catch (IOException e) {
        Files.delete(errors);
        throw e;
      }
    }
  }

  private String howItEnded() throws IOException, InterruptedException {
    if (!process.waitFor(EXIT_TIMEOUT_S, TimeUnit.SECONDS)) {
      return "the benchmark JVM closed its output and left no result";
    }
    int code = process.exitValue();
    String how = code > 128 ? "was killed by signal " + (code - 128) : "exited with code " + code;
    try (Stream<String> lines = Files.lines(errors, StandardCharsets.ISO_8859_1)) {
      Optional<String> last =
          lines.filter(line -> line.matches("(?!WARNING)\\S.*")).reduce((_, later) -> later);
      return "the benchmark JVM %s and left no result%s"
          .formatted(how, last.map(line -> ": " + line).orElse(""));
    }
  }

  /** Returns the CPU time of its JVM so far; 0 if there is none. */
  long cpuNs() {
    return process == null ? 0 : process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Waits, because they have files open; but not for ever, because their device may be dead. */
  private static void kill(List<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroyForcibly);
    CompletableFuture.allOf(
            processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, EXIT_TIMEOUT_S, TimeUnit.SECONDS)
        .join();
  }

  /** Kills the JVM and its children, and removes what they leave. A request starts a new one. */
  @Override
  public void close() throws IOException {
    if (process == null) {
      return;
    }
    Process ended = process;
    process = null;
    kill(ended.descendants().toList());
    kill(List.of(ended.toHandle()));
    Files.delete(errors);
    ScratchLog.removeLeftovers();
    ReusedNodes.removeLeftovers(ended.pid());
  }
}
