package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;

/**
 * A pool of worker JVMs that are reused between measurements, so that a log's code is JIT-compiled
 * only once. Each unreplicated log variant has its own JVM, because running several variants in one
 * JVM would distort the profiling data that the JIT compiler uses. Not thread-safe.
 */
public final class WarmWorkers implements AutoCloseable {

  private static final int MAX_WORKERS = 32;

  /** More than the compiler still needs after a trial. */
  private static final long MAX_IDLE_CPU_NS = 500_000_000;

  private final Supplier<Worker> newWorker;
  private final int capacity;
  private final Map<String, Worker> workers = new LinkedHashMap<>(); // the last used one last
  private final Map<Worker, Long> idleCpuNs = new HashMap<>();

  public WarmWorkers(Class<?> main, Heap heap) {
    this(() -> Worker.of(main, heap.flags()), fitting(heap));
  }

  WarmWorkers(Supplier<Worker> newWorker, int capacity) {
    this.newWorker = newWorker;
    this.capacity = capacity;
  }

  /** Returns how many workers fit into this machine's memory. */
  public static int fitting(Heap heap) {
    return (int) Math.min(heap.fitting(), MAX_WORKERS);
  }

  /** Returns a pool for few JVMs that each have much to compile, and so take long to replace. */
  public static WarmWorkers compilingEagerly(Class<?> main, Heap heap) {
    // These change when a method is compiled, not how: HotSpot would drop what waits in its queue
    // while another log runs, put off methods while the queue is long, and use one thread.
    List<String> flags =
        new ArrayList<>(
            List.of("-XX:TieredCompileTaskTimeout=600000", "-XX:Tier4LoadFeedback=1000"));
    flags.addAll(heap.flags());
    if (Runtime.getRuntime().availableProcessors() < 4) {
      flags.add("-XX:CICompilerCount=3");
    }
    return new WarmWorkers(() -> Worker.of(main, flags), MAX_WORKERS);
  }

  /** Returns a pool for one of several builds. The caller checks that their JVMs fit. */
  public static WarmWorkers ofBuild(
      String classPath, Class<?> main, Heap heap, List<String> flags) {
    return new WarmWorkers(() -> new Worker(classPath, main, heap.flags(), flags), MAX_WORKERS);
  }

  /**
   * Returns the key that logs have in common if they share a worker. Replicated logs share one with
   * its replicas' processes, which own their directories.
   */
  public static String key(LogSpec log) {
    return log.replication().isPresent()
        ? new LogFiles(log).folderName()
        : log.options().map(options -> options.variant().label()).orElse(log.name());
  }

  /**
   * Returns the worker for a log. Ends the least recently used one if memory is short, and those in
   * which a closed log has left busy threads.
   */
  public Worker of(LogSpec log) throws IOException {
    return of(key(log));
  }

  /** Like {@link #of(LogSpec)}, for the logs that share this key. */
  public Worker of(String key) throws IOException {
    Worker worker = Objects.requireNonNullElseGet(workers.remove(key), newWorker);
    idleCpuNs.remove(worker);
    long excess = workers.values().stream().filter(Worker::running).count() + 1 - capacity;
    for (Worker idle : workers.values()) {
      long cpuNs = idle.cpuNs();
      Long beforeNs = idleCpuNs.put(idle, cpuNs);
      if (idle.running()
          && (excess-- > 0 || (beforeNs != null && cpuNs - beforeNs > MAX_IDLE_CPU_NS))) {
        idle.close();
      }
    }
    workers.put(key, worker);
    return worker;
  }

  /** Ends all JVMs. Later trials get fresh ones. */
  @Override
  public void close() throws IOException {
    for (Worker worker : workers.values()) {
      worker.close();
    }
  }
}
