package org.ackmark.bench.trace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Converts raw kernel trace events into file operations with resolved paths and offsets. Tracks
 * selected processes, including their threads and children, and ignores all other events. Not
 * thread-safe.
 */
final class CallResolver {
  private static final Map<String, Consumer<Call>> RULES = rules();

  private final NameTree names;
  private final Architecture architecture;
  private final CallListener listener;
  private final Map<Integer, Task> tasks = new HashMap<>();
  private final Set<Integer> starters = new HashSet<>();
  private Name directory;
  private long forkedProcesses;

  /** Creates a resolver that follows nothing yet. */
  CallResolver(NameTree names, Architecture architecture, CallListener listener) {
    this.names = names;
    this.architecture = architecture;
    this.listener = listener;
  }

  /**
   * Follows the processes that a thread starts, also through new threads, but not the calls of
   * these threads.
   *
   * @param directory its current directory
   */
  void followChildren(int starter, Name directory) {
    starters.add(starter);
    this.directory = directory;
  }

  /** Follows a thread that is running already. */
  void follow(int thread, Task task) {
    tasks.put(thread, task);
  }

  boolean follows(int thread) {
    return tasks.containsKey(thread);
  }

  boolean followsAny() {
    return !tasks.isEmpty();
  }

  /** Returns how many processes the followed ones have started. */
  long forkedProcesses() {
    return forkedProcesses;
  }

  /** Reports the writes and syncs in progress as {@link FileCall#UNFINISHED}. */
  void abandonCalls(long ns) {
    for (Task task : tasks.values()) {
      if (task.call != null) {
        task.call.abandon(ns);
        task.call = null;
      }
    }
  }

  private static Map<String, Consumer<Call>> rules() {
    Map<String, Consumer<Call>> rules = new HashMap<>();
    DescriptorRules.addTo(rules);
    NameRules.addTo(rules);
    DataRules.addTo(rules);
    MappingRules.addTo(rules);
    return Map.copyOf(rules);
  }

  /** Returns the system calls whose events it needs, by their names in tracefs. */
  static Set<String> calls() {
    return RULES.keySet();
  }

  /** Takes the next event in the order of time. */
  void accept(TraceEvent event) {
    switch (event) {
      case TraceEvent.Enter enter -> enter(enter);
      case TraceEvent.Exit exit -> exit(exit);
      case TraceEvent.Opened opened -> opened(opened);
      case TraceEvent.Fork fork -> fork(fork);
      case TraceEvent.Exec exec -> exec(exec);
      case TraceEvent.End end -> tasks.remove(end.thread());
      case TraceEvent.Marker _ -> {}
    }
  }

  private void enter(TraceEvent.Enter enter) {
    Task task = tasks.get(enter.thread());
    if (task != null) {
      task.call = new Call(enter, task, names, architecture, listener);
      RULES.get(enter.call()).accept(task.call);
    }
  }

  private void exit(TraceEvent.Exit exit) {
    Task task = tasks.get(exit.thread());
    if (task != null && task.call != null) {
      task.call.end(exit);
      task.call = null;
    }
  }

  private void opened(TraceEvent.Opened opened) {
    Task task = tasks.get(opened.thread());
    if (task != null && task.call != null) {
      task.call.opened = DirectoryListing.add(names, names.root(), opened.path());
    }
  }

  private void fork(TraceEvent.Fork fork) {
    Task parent = tasks.get(fork.thread());
    if (parent != null && !fork.isWorker()) {
      boolean fresh = tasks.put(fork.child(), parent.fork(fork.flags())) == null;
      forkedProcesses += fresh && (fork.flags() & Task.CLONE_THREAD) == 0 ? 1 : 0;
    } else if (starters.contains(fork.thread()) && (fork.flags() & Task.CLONE_THREAD) != 0) {
      starters.add(fork.child());
    } else if (starters.contains(fork.thread())) {
      Task first = new Task(directory);
      first.awaitsOutput = true;
      tasks.put(fork.child(), first);
    }
  }

  private void exec(TraceEvent.Exec exec) {
    Task task = tasks.remove(exec.formerThread());
    if (task != null) {
      task.exec();
      tasks.put(exec.thread(), task);
    }
  }
}
