package org.ackmark.bench.measure;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.ackmark.bench.machine.StandardOutput;
import org.ackmark.bench.process.ForkFailure;
import org.ackmark.results.store.json.PlainJson;

/**
 * The main loop of a child JVM that runs benchmarks. It answers the requests that a {@link Worker}
 * sends from the parent process.
 */
public final class WorkerLoop {
  private static final long MAX_GARBAGE_BYTES = 64L << 20;

  private WorkerLoop() {}

  /** Runs the trial of one request, and returns its result, which may be null. */
  public interface Handler<R> {
    Record handle(R request) throws Exception;
  }

  /**
   * Answers one request after another. Ends the JVM and its children when standard input ends, also
   * in the middle of a request: the parent may have been killed. All other output goes to standard
   * error.
   */
  public static <R extends Record> void serve(Class<R> type, Handler<R> handler)
      throws IOException, InterruptedException {
    PrintStream answers =
        new PrintStream(new StandardOutput().reserve(), true, StandardCharsets.UTF_8);
    answers.println(); // ends any line that the JVM or an agent began during the start
    BlockingQueue<String> requests = new LinkedBlockingQueue<>(); // one at a time
    Thread.ofPlatform().daemon().name("ackmark-parent").start(() -> read(requests));
    long retainedBytes = 0;
    while (true) {
      String answer =
          PlainJson.MAPPER.writeValueAsString(
              answer(handler, PlainJson.MAPPER.readValue(requests.take(), type)));
      // No trial may inherit much old garbage. But G1 grows the heap after frequent full
      // collections.
      if (MemoryCounters.retainedBytes() - retainedBytes > MAX_GARBAGE_BYTES) {
        System.gc();
        retainedBytes = Long.MAX_VALUE;
      }
      retainedBytes = Math.min(retainedBytes, MemoryCounters.retainedBytes());
      answers.println(answer);
    }
  }

  private static <R> Worker.Answer answer(Handler<R> handler, R request) {
    try {
      return new Worker.Answer(null, PlainJson.MAPPER.valueToTree(handler.handle(request)));
    } catch (Exception | Error e) {
      return new Worker.Answer(ForkFailure.of(e), null);
    }
  }

  private static void read(BlockingQueue<String> requests) {
    try {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(requests::add);
    } finally {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      System.exit(0); // JMH deletes its temporary files then
    }
  }
}
