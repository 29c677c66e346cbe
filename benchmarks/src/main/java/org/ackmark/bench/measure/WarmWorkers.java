package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;

/**
 * A pool of worker JVMs that are reused between measurements, so that a log's code is JIT-compiled
 * only once. Each unreplicated log variant has its own JVM, because variants that share one
 * influence how their common code is compiled. A caller that can't wait for so many warm-ups
 * chooses the key itself. Not thread-safe.
 */
public final class WarmWorkers implements AutoCloseable {

  private static final int MAX_WORKERS = 32;

  /** More than the compiler still needs after a trial. */
  private static final long MAX_IDLE_CPU_NS = 500_000_000;

  private final Function<LogSpec, Worker> newWorker;
  private final int capacity;
  private final Map<String, Worker> workers = new LinkedHashMap<>(); // the last used one last
  private final Map<Worker, Long> idleCpuNs = new HashMap<>();

  public WarmWorkers(Class<?> main, Heap heap) {
    this(log -> Worker.of(main, flags(log, heap, List.of())), fitting(heap));
  }

  WarmWorkers(Function<LogSpec, Worker> newWorker, int capacity) {
    this.newWorker = newWorker;
    this.capacity = capacity;
  }

  /** Returns how many workers fit into this machine's memory. */
  public static int fitting(Heap heap) {
    return (int) Math.min(heap.fitting(), MAX_WORKERS);
  }

  /** Returns a pool for few JVMs that each have much to compile, and so take long to replace. */
  public static WarmWorkers compilingEagerly(Class<?> main, Heap heap) {
    return new WarmWorkers(
        log -> Worker.of(main, flags(log, heap, CompilerFlags.eager())), MAX_WORKERS);
  }

  private static List<String> flags(LogSpec log, Heap heap, List<String> more) {
    return Stream.of(heap.flags(), CompilerFlags.sparingBookkeeping(log), more)
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a pool for one of several builds. The caller checks that their JVMs fit. */
  public static WarmWorkers ofBuild(
      String classPath, Class<?> main, Heap heap, List<String> flags) {
    return new WarmWorkers(_ -> new Worker(classPath, main, heap.flags(), flags), MAX_WORKERS);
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
   * Returns the worker of the logs that share a key. Ends the least recently used one if memory is
   * short, and those in which a closed log has left busy threads.
   */
  public Worker of(LogSpec log, String key) throws IOException {
    Worker worker = Objects.requireNonNullElseGet(workers.remove(key), () -> newWorker.apply(log));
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
