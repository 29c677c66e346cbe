package org.ackmark.bench.trace;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * A traced system call in progress. A handler inspects the call on entry and registers an action to
 * run when the call returns. Argument and path indexes start at 0. Not thread-safe.
 */
final class Call {
  /** Stands for the argument of a directory in a call that has none. */
  static final int NO_FOLDER = -1;

  private static final int AT_FDCWD = -100;
  private static final Pattern OWN_DESCRIPTOR =
      Pattern.compile("/(?:dev|proc/self|proc/thread-self)/fd/(\\d{1,9})(?:/+(.*))?");
  private static final Map<String, String> STANDARD_STREAMS =
      Map.of("/dev/stdin", "/dev/fd/0", "/dev/stdout", "/dev/fd/1", "/dev/stderr", "/dev/fd/2");

  final Task task;
  final NameTree names;
  final Architecture architecture;
  private final TraceEvent.Enter enter;
  private final CallListener listener;
  private final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
  private LongConsumer action = result -> {};
  private TraceEvent.Exit exit;

  /** The file that it has opened, if its event has no whole path and {@code /proc} had one. */
  Name opened;

  Call(
      TraceEvent.Enter enter,
      Task task,
      NameTree names,
      Architecture architecture,
      CallListener listener) {
    this.enter = enter;
    this.task = task;
    this.names = names;
    this.architecture = architecture;
    this.listener = listener;
  }

  boolean hasArgument(int index) {
    return index < enter.arguments().size();
  }

  long argument(int index) {
    return enter.arguments().get(index);
  }

  /** Returns an argument of 32 bits; the other half of its register may hold anything. */
  int intArgument(int index) {
    return (int) argument(index);
  }

  /** Returns the file of the descriptor in an argument; null if it is none that is known. */
  OpenFile file(int index) {
    return task.descriptors.get(intArgument(index));
  }

  /** Returns whether its event has the paths that were passed, as from Linux 6.19 on. */
  boolean showsPaths() {
    return !enter.paths().isEmpty();
  }

  String path(int index) {
    return enter.paths().get(index);
  }

  /**
   * Looks a path up. Returns null if it is not shown, or begins at a directory that is not known.
   *
   * @param folder the argument with the descriptor of that directory, or {@link #NO_FOLDER}
   * @param follow whether to follow a symbolic link at its end
   */
  Name name(int folder, int pathIndex, boolean follow) {
    if (!showsPaths()) {
      return null;
    }
    String path = path(pathIndex);
    Matcher own = OWN_DESCRIPTOR.matcher(STANDARD_STREAMS.getOrDefault(path, path));
    Name start;
    if (own.matches() && !KernelPaths.isCut(path)) {
      start = nameOf(task.descriptors.get(Long.parseLong(own.group(1))));
      path = own.group(2) == null ? "" : own.group(2);
    } else if (path.startsWith("/")) {
      start = names.root();
    } else if (folder == NO_FOLDER || intArgument(folder) == AT_FDCWD) {
      start = task.directory();
    } else {
      start = nameOf(file(folder));
    }
    return start == null ? null : names.lookUp(start, path, follow);
  }

  static Name nameOf(OpenFile file) {
    return file == null ? null : file.name;
  }

  /** Sets what to do with the result, also if that is an error. */
  void onReturn(LongConsumer action) {
    this.action = action;
  }

  /** Sets what to do with the result unless that is an error. */
  void onSuccess(LongConsumer action) {
    onReturn(result -> {
      if (result >= 0) {
        action.accept(result);
      }
    });
  }

  /** Ends the call, unless the event belongs to another one because events were lost. */
  void end(TraceEvent.Exit exit) {
    if (exit.call().equals(enter.call())) {
      this.exit = exit;
      action.accept(exit.result());
    }
  }

  /** Ends a call that has not returned when the trace ends. */
  void abandon(long ns) {
    end(new TraceEvent.Exit(ns, enter.thread(), enter.call(), FileCall.UNFINISHED));
  }

  /**
   * Notifies the listener that the call starts to sync a file, or all files if the name is null.
   */
  void announceSync(Name name) {
    listener.syncBegan(name == null ? 0 : name.inode.number, enter.ns());
  }

  /** Notifies the listener that the call uses the descriptor in its first argument. */
  void announceUse() {
    if (file(0) != null) {
      listener.used(enter.thread(), task.descriptors, intArgument(0), enter.ns());
    }
  }

  /** Notifies the listener that the call has replaced a file, or created one without a name. */
  void announceDisplaced(Name name) {
    listener.displaced(name.inode.number, exit.ns());
  }

  /** Gives its reports a flag if the condition holds. */
  void flag(Flag flag, boolean condition) {
    if (condition) {
      flags.add(flag);
    }
  }

  /** Reports a call that concerns no single file. */
  void report(Kind kind, long lengthBytes) {
    send(kind, "", "", null, FileCall.UNKNOWN, lengthBytes, flags);
  }

  void report(Kind kind, Name name) {
    report(kind, name, FileCall.UNKNOWN, FileCall.UNKNOWN);
  }

  void report(Kind kind, Name name, long offset, long lengthBytes) {
    report(kind, name, "", offset, lengthBytes);
  }

  /** Reports that the file of a name gets the target as its name. */
  void report(Kind kind, Name name, Name target) {
    flag(Flag.CUT_NAME, target.cut);
    report(kind, name, target.path(), FileCall.UNKNOWN, FileCall.UNKNOWN);
  }

  private void report(Kind kind, Name name, String newPath, long offset, long lengthBytes) {
    if (name.equals(names.output())) {
      return;
    }
    Set<Flag> all = flags.clone();
    if (name.inode.folder) {
      all.add(Flag.FOLDER);
    }
    if (name.cut) {
      all.add(Flag.CUT_NAME);
    }
    name.inode.reported = true;
    send(kind, names.path(name), newPath, name.inode, offset, lengthBytes, all);
  }

  private void send(
      Kind kind, String path, String newPath, Inode file, long offset, long length, Set<Flag> all) {
    String name = enter.call().equals("sendfile64") ? "sendfile" : enter.call(); // as in its manual
    listener.returned(
        new FileCall(
            kind,
            name,
            path,
            newPath,
            file == null ? 0 : file.number,
            offset,
            length,
            all,
            enter.ns(),
            exit.ns(),
            enter.thread(),
            exit.result()),
        file);
  }
}
