package org.ackmark.bench.trace;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.bench.trace.RunningProcess.Descriptor;
import org.ackmark.bench.trace.RunningProcess.Holdings;
import org.ackmark.bench.trace.RunningProcess.Mapping;
import org.ackmark.bench.trace.RunningProcess.Target;

/**
 * Registers an already running process with a {@link CallResolver}, by reading its open files and
 * memory mappings from {@code /proc}. The resolver may later receive trace events that are older
 * than this snapshot of {@code /proc}. Replaying them is harmless, because they only repeat changes
 * that the snapshot already contains.
 *
 * @param listener receives the process's deleted files, writable mappings and asynchronous I/O
 *     queues
 */
record ProcessAttacher(CallResolver resolver, NameTree names, CallListener listener) {
  /** Returns whether the process was new to the resolver, and has not ended. */
  boolean adopt(RunningProcess process) {
    List<Integer> threads = process.threads();
    if (threads.isEmpty() || threads.stream().anyMatch(resolver::follows)) {
      return false;
    }
    Holdings holdings = process.holdings(threads.getFirst());
    Task task = new Task(holdings.directory().map(this::name).orElse(null));
    for (Descriptor descriptor : holdings.descriptors()) {
      OpenFile file = new OpenFile(name(descriptor.target()), descriptor.flags());
      file.position = descriptor.position();
      task.descriptors.put(
          descriptor.number(), file, (descriptor.flags() & DescriptorRules.O_CLOEXEC) != 0);
    }
    for (Mapping mapping : holdings.mappings()) {
      Name name = name(mapping.target());
      task.mappings.add(mapping.start(), mapping.lengthBytes(), name, mapping.offset());
      if (mapping.writable()) {
        report(Kind.MAP, name.path(), name.inode);
      }
    }
    for (int i = 0; i < holdings.asyncQueues(); i++) {
      report(Kind.ASYNC_SETUP, "", null);
    }
    long shared = Task.CLONE_VM | Task.CLONE_FS | Task.CLONE_FILES;
    threads.forEach(thread -> resolver.follow(thread, task.fork(shared)));
    return true;
  }

  private Name name(Target target) {
    if (target.isMemfd()) {
      return names.inMemory();
    }
    Path path = target.path();
    if (!target.deleted() || path.getParent() == null) {
      return DirectoryListing.add(names, names.root(), path);
    }
    Name folder = DirectoryListing.add(names, names.root(), path.getParent());
    Name name =
        names.unknown(new Name.Place(folder, KernelPaths.shown(path.getFileName().toString())));
    name.known = true; // but it is not in the tree, where another file may have its place
    listener.displaced(name.inode.number, 0);
    return name;
  }

  private void report(Kind kind, String path, Inode file) {
    long number = file == null ? 0 : file.number;
    listener.returned(
        new FileCall(
            kind, "", path, "", number, FileCall.UNKNOWN, FileCall.UNKNOWN, Set.of(), 0, 0, 0, 0),
        file);
  }
}
