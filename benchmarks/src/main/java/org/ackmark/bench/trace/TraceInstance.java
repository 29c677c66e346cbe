package org.ackmark.bench.trace;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.ackmark.bench.machine.KernelFiles;
import org.apache.commons.io.IOUtils;

/**
 * A private tracefs instance, with its own ring buffers, enabled events and thread filter. Starting
 * and stopping the trace is fast. Removing the instance or adding a thread to the filter takes
 * tenths of a second, because the kernel must synchronise with all CPUs. Not thread-safe.
 */
final class TraceInstance implements AutoCloseable {
  private static final String REGISTERS = "raw_syscalls/sys_enter";
  private static final String MARKER = "ftrace/print"; // is always enabled
  private static final String PATH_BYTES = "syscall_user_buf_size"; // from Linux 6.19 on
  private static final List<String> NEEDED =
      List.of(
          MARKER,
          REGISTERS,
          "task/task_newtask",
          "sched/sched_process_exec",
          "sched/sched_process_exit");

  private static final int MAX_HELD_EVENTS = 1_000_000; // take about 150 MiB
  private static final int THREADS_PER_WRITE = 400; // the kernel must get each number in one piece
  private static final long CLOCK_TOLERANCE_NS = 100_000;

  private final Architecture architecture;
  private final Map<String, EventFormat> events = new LinkedHashMap<>();
  private final Path folder;
  private final Optional<InstanceRemover> remover;
  private final List<Path> cpus;
  private final CpuBuffers buffers;
  private OutputStream lifeline; // null until the instance is configured
  private int followed; // the thread whose children are traced; 0 if there is none

  /** Creates an instance for these system calls, which traces nothing yet. */
  TraceInstance(Tracefs tracefs, Set<String> calls) throws IOException {
    architecture = tracefs.architecture();
    for (String event : NEEDED) {
      events.put(
          event,
          tracefs
              .format(event)
              .orElseThrow(() -> new NoTraceException("this kernel can't trace " + event)));
    }
    for (String event : callEvents(calls)) { // not each CPU has each call
      tracefs.format(event).ifPresent(format -> events.put(event, format));
    }
    PageDecoder decoder = new PageDecoder(events.values(), architecture);
    folder = tracefs.newInstance();
    remover = InstanceRemover.start(folder);
    cpus = KernelFiles.entries(folder.resolve("per_cpu")).toList();
    buffers = new CpuBuffers(cpus, decoder, MAX_HELD_EVENTS);
  }

  private List<String> callEvents(Set<String> calls) {
    List<String> names = new ArrayList<>();
    for (String call : calls) {
      names.add("syscalls/sys_exit_" + call);
      if (!architecture.callsWithBytes().containsValue(call)) {
        names.add("syscalls/sys_enter_" + call);
      }
    }
    return names;
  }

  Architecture architecture() {
    return architecture;
  }

  /** Returns whether a process is part of this trace, and thus of no traced program. */
  boolean owns(ProcessHandle process) {
    return remover.isPresent() && remover.get().shell().pid() == process.pid();
  }

  CpuBuffers buffers() {
    return buffers;
  }

  /**
   * Starts to trace the calling thread and all that it starts. Discards earlier events.
   *
   * @return the ID of the calling thread in events
   */
  int start() throws IOException {
    int thread = prepare();
    if (thread != followed) {
      set("set_event_pid", thread); // before any event is enabled: an empty list means all threads
      followed = thread;
    }
    enable();
    return thread;
  }

  /**
   * Makes the instance ready to trace, and discards earlier events.
   *
   * @return the ID of the calling thread in events
   */
  int prepare() throws IOException {
    if (lifeline == null) {
      configure();
    }
    return markedThread();
  }

  /** Adds threads, and all that they start from now on, to those that are traced. */
  void follow(Collection<Integer> threads) throws IOException {
    for (List<String> some :
        threads.stream()
            .map(String::valueOf)
            .gather(Gatherers.windowFixed(THREADS_PER_WRITE))
            .toList()) {
      Files.writeString(
          folder.resolve("set_event_pid"), String.join(" ", some), StandardOpenOption.APPEND);
    }
  }

  /** Starts to trace the followed threads. If none was ever followed, that is all threads. */
  void enable() throws IOException {
    try {
      enableEvents();
      set("tracing_on", 1);
    } catch (IOException e) {
      IOUtils.closeQuietly(this::stop, e::addSuppressed);
      throw e;
    }
  }

  /** Stops the trace, and disables the events, which slow all system calls of the machine. */
  void stop() throws IOException {
    set("tracing_on", 0);
    set("events/enable", 0);
  }

  private void configure() throws IOException {
    stop();
    set("trace_clock", "mono");
    List<String> names = cpus.stream().map(cpu -> cpu.getFileName().toString()).toList();
    set("buffer_size_kb", BufferSize.kibPerCpu(KernelFiles.live(), names));
    set("options/overwrite", 0); // so the number of entries falls only when they are read
    set("options/event-fork", 1);
    set("options/markers", 1);
    if (Files.exists(folder.resolve(PATH_BYTES))) {
      set(PATH_BYTES, KernelPaths.MAX_BYTES);
    }
    set(
        "events/" + REGISTERS + "/filter",
        architecture.callsWithBytes().keySet().stream()
            .map(number -> "id == " + number)
            .collect(Collectors.joining(" || ")));
    // When this file is closed, as by kill -9, the kernel stops the trace and frees its buffers.
    set("options/disable_on_free", 1);
    lifeline = new FileOutputStream(folder.resolve("free_buffer").toFile());
  }

  private void enableEvents() throws IOException {
    for (String event : events.keySet()) {
      if (!event.equals(MARKER)) {
        set("events/" + event + "/enable", 1);
      }
    }
  }

  /**
   * Returns the kernel's ID of the calling thread, which a process in a PID namespace can learn
   * only from an event. Checks the clock with the same event.
   */
  private int markedThread() throws IOException {
    buffers.takeBefore(Long.MAX_VALUE);
    set("tracing_on", 1);
    long beforeNs = System.nanoTime();
    set("trace_marker", "start");
    long afterNs = System.nanoTime();
    stop();
    for (TraceEvent event : buffers.takeBefore(Long.MAX_VALUE)) {
      if (event instanceof TraceEvent.Marker(long ns, int thread)) {
        if (ns < beforeNs - CLOCK_TOLERANCE_NS || ns > afterNs + CLOCK_TOLERANCE_NS) {
          throw new NoTraceException(
              "the kernel trace clock differs from this process's clock, possibly because of a time"
                  + " namespace");
        }
        return thread;
      }
    }
    throw new NoTraceException("kernel tracing does not work: a test event was not recorded");
  }

  private void set(String file, Object value) throws IOException {
    Files.writeString(
        folder.resolve(file),
        value.toString(),
        StandardOpenOption.WRITE,
        StandardOpenOption.TRUNCATE_EXISTING);
  }

  @Override
  public void close() throws IOException {
    if (lifeline != null) {
      lifeline.close();
    }
    Files.deleteIfExists(folder);
    remover.ifPresent(InstanceRemover::dismiss);
  }
}
