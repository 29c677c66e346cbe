package org.ackmark.bench.trace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recovers file paths that are missing from kernel trace events, by looking up each newly opened
 * file descriptor in {@code /proc}. Events contain no paths before Linux 6.19, and later kernels
 * truncate long paths.
 *
 * <p>The lookup returns the wrong path if the program has already closed and reused the descriptor.
 * Only later events reveal such reuse, so each batch of events is held back until the next batch
 * has been read. The path of a file that was open only briefly stays unknown, but a wrong path is
 * never reported. Not thread-safe.
 */
final class OpenedPaths {
  private static final Set<String> OPENS = Set.of("open", "openat", "openat2", "creat");
  private static final Set<String> CALLS =
      Stream.concat(OPENS.stream(), Stream.of("close", "dup", "dup2", "dup3", "fcntl"))
          .collect(Collectors.toSet());

  /** Says which path a descriptor of a thread has now. */
  interface Descriptors {
    Optional<Path> path(int thread, long descriptor);
  }

  /** A descriptor in a table, which is named by the first thread that had it. */
  private record Slot(int table, long descriptor) {}

  /** What a slot held at a time. */
  private record Answer(TraceEvent.Exit open, Path path, long ns) {}

  private final Descriptors descriptors;
  private final LongSupplier clock;
  private final Map<Integer, Integer> tables = new HashMap<>(); // by thread
  private final Map<Integer, TraceEvent.Enter> calls = new HashMap<>(); // by thread
  private final Map<Slot, TraceEvent.Exit> unnamed = new HashMap<>(); // opened in the new batch
  private final Map<Slot, Answer> answers = new HashMap<>(); // about the held batch
  private List<TraceEvent> held = List.of();

  OpenedPaths(Descriptors descriptors, LongSupplier clock) {
    this.descriptors = descriptors;
    this.clock = clock;
  }

  /** Notes that a running thread has the descriptors of a process. */
  void belongs(int thread, int process) {
    tables.put(thread, process);
  }

  /**
   * Takes a batch, and returns the one before with its {@link TraceEvent.Opened} events.
   *
   * @param batch all events up to a time after this method last returned
   */
  List<TraceEvent> next(List<TraceEvent> batch) {
    batch.forEach(this::note);
    List<TraceEvent> named = named();
    unnamed.forEach(this::ask);
    unnamed.clear();
    held = batch;
    return named;
  }

  /** Returns the last batch. Nothing can confirm the answers about it, so they are not used. */
  List<TraceEvent> rest() {
    answers.clear();
    return next(List.of());
  }

  private void ask(Slot slot, TraceEvent.Exit open) {
    // The thread that opened it may have ended, but so may the first one.
    boolean alive = tables.containsKey(open.thread());
    descriptors
        .path(alive ? open.thread() : slot.table(), slot.descriptor())
        .ifPresent(path -> answers.put(slot, new Answer(open, path, clock.getAsLong())));
  }

  private List<TraceEvent> named() {
    if (answers.isEmpty()) {
      return held;
    }
    IdentityHashMap<TraceEvent, Path> paths = new IdentityHashMap<>();
    answers.values().forEach(answer -> paths.put(answer.open(), answer.path()));
    answers.clear();
    List<TraceEvent> events = new ArrayList<>();
    for (TraceEvent event : held) {
      Path path = paths.get(event);
      if (path != null) {
        events.add(new TraceEvent.Opened(event.ns(), event.thread(), path));
      }
      events.add(event);
    }
    return List.copyOf(events);
  }

  private void note(TraceEvent event) {
    // Nearly all events are writes and syncs, which must cost little here.
    if (event instanceof TraceEvent.Enter enter
        ? !CALLS.contains(enter.call())
        : calls.isEmpty() && event instanceof TraceEvent.Exit) {
      return;
    }
    int table = tables.getOrDefault(event.thread(), event.thread());
    switch (event) {
      case TraceEvent.Enter enter -> began(enter, table);
      case TraceEvent.Exit exit -> returned(exit, table);
      case TraceEvent.Fork fork when fork.isWorker() -> {}
      case TraceEvent.Fork fork ->
          tables.put(fork.child(), (fork.flags() & Task.CLONE_FILES) == 0 ? fork.child() : table);
      case TraceEvent.End end -> {
        tables.remove(end.thread());
        calls.remove(end.thread());
      }
      case TraceEvent.Exec _, TraceEvent.Marker _, TraceEvent.Opened _ -> {}
    }
  }

  private void began(TraceEvent.Enter enter, int table) {
    switch (enter.call()) {
      case "close" -> changed(new Slot(table, argument(enter, 0)), enter.ns());
      case "dup2", "dup3" -> {
        if (argument(enter, 0) != argument(enter, 1)) {
          changed(new Slot(table, argument(enter, 1)), enter.ns());
          calls.put(enter.thread(), enter);
        }
      }
      case "fcntl" -> {
        int command = argument(enter, 1);
        if (command == DescriptorRules.F_DUPFD || command == DescriptorRules.F_DUPFD_CLOEXEC) {
          calls.put(enter.thread(), enter);
        }
      }
      default -> calls.put(enter.thread(), enter);
    }
  }

  private void returned(TraceEvent.Exit exit, int table) {
    TraceEvent.Enter enter = calls.remove(exit.thread());
    if (enter == null || !enter.call().equals(exit.call()) || exit.result() < 0) {
      return;
    }
    Slot slot = new Slot(table, exit.result());
    changed(slot, enter.ns()); // it was free, also if exec or close_range closed it
    if (!OPENS.contains(exit.call())) {
      TraceEvent.Exit open = unnamed.get(new Slot(table, argument(enter, 0)));
      if (open != null) {
        unnamed.put(slot, open);
      }
    } else if (enter.paths().isEmpty() || KernelPaths.isCut(enter.paths().getFirst())) {
      unnamed.put(slot, exit);
    }
  }

  /** Notes that a slot may hold another file from this time on. */
  private void changed(Slot slot, long ns) {
    unnamed.remove(slot);
    answers.computeIfPresent(slot, (_, answer) -> ns <= answer.ns() ? null : answer);
  }

  private static int argument(TraceEvent.Enter enter, int index) {
    return enter.arguments().get(index).intValue();
  }
}
