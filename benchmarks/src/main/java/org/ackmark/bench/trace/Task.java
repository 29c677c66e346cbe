package org.ackmark.bench.trace;

/**
 * Models a traced thread: its file descriptors, memory mappings and working directory, each of
 * which may be shared with other threads. Not thread-safe.
 */
final class Task {
  static final long CLONE_VM = 0x100;
  static final long CLONE_FS = 0x200;
  static final long CLONE_FILES = 0x400;
  static final long CLONE_THREAD = 0x10000;
  static final long CLONE_UNTRACED = 0x800000;

  /** A current directory, which threads share. */
  private static final class Directory {
    Name name;

    Directory(Name name) {
      this.name = name;
    }
  }

  DescriptorTable descriptors = new DescriptorTable();
  Mappings mappings = new Mappings();
  private Directory directory;

  /** The call that it is in; null if there is none, or it is not traced. */
  Call call;

  /** Whether this JVM has started it, and has not yet given it its standard output. */
  boolean awaitsOutput;

  /** Creates a process without descriptors; {@code directory} is null if it is not known. */
  Task(Name directory) {
    this.directory = new Directory(directory);
  }

  Name directory() {
    return directory.name;
  }

  void changeDirectory(Name name) {
    directory.name = name;
  }

  /** Returns the child that clone(2) creates with these flags. */
  Task fork(long flags) {
    Task child = new Task(null);
    child.descriptors = descriptors;
    child.mappings = mappings;
    child.directory = directory;
    child.unshare(~flags);
    return child;
  }

  /** Takes copies of what the flags name. */
  void unshare(long flags) {
    descriptors = (flags & CLONE_FILES) == 0 ? descriptors : descriptors.copy();
    mappings = (flags & CLONE_VM) == 0 ? mappings : mappings.copy();
    directory = (flags & CLONE_FS) == 0 ? directory : new Directory(directory.name);
  }

  void exec() {
    descriptors = descriptors.afterExec();
    mappings = new Mappings();
  }
}
