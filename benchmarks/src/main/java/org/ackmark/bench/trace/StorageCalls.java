package org.ackmark.bench.trace;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Filters traced system calls. Forwards only calls that affect stored data (not pipes or terminals)
 * and that return after tracing has started. Not thread-safe.
 */
final class StorageCalls implements CallListener {
  // What a sync of a pipe, a terminal or a closed descriptor returns.
  private static final long EBADF = -9;
  private static final long EINVAL = -22;

  private final LiveFiles files;
  private final ImplicitSyncs implicit;
  private final DeletedFiles deleted;
  private final ProgramListener listener;
  private final List<Runnable> earlier = new ArrayList<>();
  private boolean begun;
  private long beganNs;

  StorageCalls(
      LiveFiles files, ImplicitSyncs implicit, DeletedFiles deleted, ProgramListener listener) {
    this.files = files;
    this.implicit = implicit;
    this.deleted = deleted;
    this.listener = listener;
  }

  /** Begins the trace, when all processes are known. */
  void begin(long ns) {
    begun = true;
    beganNs = ns;
    listener.began(ns);
    earlier.forEach(Runnable::run);
    earlier.clear();
  }

  @Override
  public void syncBegan(long file, long ns) {
    if (begun) {
      listener.syncBegan(file, ns);
    }
  }

  @Override
  public void displaced(long file, long ns) {
    if (begun) {
      listener.displaced(file, ns);
    } else {
      earlier.add(() -> listener.displaced(file, ns));
    }
  }

  @Override
  public void used(int thread, DescriptorTable table, int descriptor, long ns) {
    if (begun) {
      deleted.used(thread, table, descriptor, ns);
    }
  }

  @Override
  public void returned(FileCall call, Inode file) {
    boolean noFile = call.path().isEmpty() && (call.result() == EBADF || call.result() == EINVAL);
    // A link from a path in /proc gives a stored file its name.
    if (noFile || (file != null && file.special && call.kind() != Kind.LINK)) {
      return;
    }
    if (file != null) {
      files.locate(call, file);
    }
    Disk disk = file == null ? null : file.disk;
    boolean lasting = call.kind() == Kind.MAP || call.kind() == Kind.ASYNC_SETUP;
    if (lasting && !begun) {
      earlier.add(() -> listener.returned(call, disk, null));
    } else if (lasting || (begun && call.endNs() >= beganNs)) {
      boolean wrote = call.kind() == Kind.WRITE && call.result() > 0;
      FileCall flagged = file == null ? call : implicit.flagged(call, file);
      listener.returned(flagged, disk, wrote ? files.blocks(call, file) : null);
    }
  }
}
