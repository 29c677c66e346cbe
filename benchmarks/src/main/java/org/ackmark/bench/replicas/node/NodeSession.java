package org.ackmark.bench.replicas.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.machine.LocalEnd;
import org.ackmark.bench.machine.ThreadTime;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.net.Timer;
import org.ackmark.results.model.Reason;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/**
 * Hosts one replica of a log or key-value store under test, in a separate directory on a replica
 * server. Replication requests are handled on the network threads. Management requests, such as
 * opening the replica, have to wait for the disk, so they run one at a time on a dedicated thread.
 * Thread-safe.
 */
final class NodeSession implements Service, AutoCloseable {
  private static final String PART = "part.json";
  private static final int MAX_SYNCED_BYTES = 4 << 20;
  private static final long MAX_NS = TimeUnit.MINUTES.toNanos(1);

  /** A longer delay would make the replica count as lost. */
  private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(10);

  private final NodeId node;
  private final Path folder;
  private final Supplier<ControlMessage> description;
  private final Timer timer;
  private final ExecutorService thread;
  private volatile RunningReplica part; // null if none is open
  private volatile long holdNs; // delay of each answer
  private SlowableDisk disk; // of the part; used only by the session's thread
  private TimedDisk timed; // over that disk; used only by the session's thread
  private ReplicaConfig opened; // description of the part; used only by the session's thread
  private String
      failure; // why the files could not be opened again; used only by the session's thread
  private boolean released; // the files are the coordinator's; used only by the session's thread
  private SyncProbe probe; // null until needed; used only by the session's thread

  NodeSession(NodeId node, Path folder, Supplier<ControlMessage> description, Timer timer) {
    this.node = node;
    this.folder = folder;
    this.description = description;
    this.timer = timer;
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("ackmark-session-" + folder.getFileName()).factory());
    thread.execute(this::resume);
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    RunningReplica open = part;
    switch (request) {
      case ControlMessage.TimeNetwork _ -> // only this thread can read its own time
          replier.reply(new ControlMessage.NetworkTimed(ThreadTime.ofThisThread()));
      case ControlMessage control -> thread.execute(() -> replier.reply(answer(control)));
      case EchoMessage.Ask ask -> replier.reply(ask.answer());
      case EchoMessage.Answer _ -> throw new IllegalArgumentException("request=Answer");
      case Message _ when open != null -> open.service().handle(from, request, held(replier));
      default -> {} // nobody answers until a part is open
    }
  }

  @Override
  public boolean borrows(Codec codec) {
    RunningReplica open = part;
    return open != null && open.service().borrows(codec);
  }

  @Override
  public void caughtUp() {
    RunningReplica open = part;
    if (open != null) {
      open.service().caughtUp();
    }
  }

  private Replier held(Replier replier) {
    long ns = holdNs;
    return ns == 0 ? replier : reply -> timer.schedule(ns, () -> replier.reply(reply));
  }

  private ControlMessage answer(ControlMessage request) {
    try {
      return switch (request) {
        case ControlMessage.Describe _ -> description.get();
        case ControlMessage.FindRoute find ->
            new ControlMessage.Routed(
                LocalEnd.towards(find.address()).map(LocalEnd::networkInterface).orElse(""));
        case ControlMessage.Open open -> open(open.part());
        case ControlMessage.Count _ -> new ControlMessage.Counted(counters());
        case ControlMessage.TimeCompiler _ -> new ControlMessage.Compiled(CompilerTime.ofThisJvm());
        case ControlMessage.ReadUse _ ->
            new ControlMessage.Used(
                HostReading.now(timed == null ? TimedDisk.Times.NONE : timed.times()));
        case ControlMessage.Probe asked ->
            new ControlMessage.Probed(
                asked.synced() ? probe(asked.payload().remaining()).syncNs() : 0);
        case ControlMessage.SyncAll all -> new ControlMessage.Probed(meanSyncNs(all));
        case ControlMessage.Slow slow -> slow(slow.delayNs());
        case ControlMessage.Release _ -> release();
        case ControlMessage.End _ -> end();
        case ControlMessage.Examine asked -> NodeDoctor.examine(beside(), asked);
        default ->
            new ControlMessage.Failed("expected a request, but received a reply: " + request);
      };
    } catch (FileSystemException e) { // its message may be only the file's name
      return new ControlMessage.Failed(
          Path.of(e.getFile()).getFileName() + ": " + Reason.withoutFile(e));
    } catch (IOException | RuntimeException e) {
      String reason = Objects.requireNonNullElse(e.getMessage(), Reason.of(e));
      // The leader stores it, and does not know this host's paths.
      return new ControlMessage.Failed(Redactor.standard().hiding(folder, "target").redact(reason));
    }
  }

  private ControlMessage open(ReplicaConfig asked) throws IOException {
    if (isOpen(asked)) { // a repetition: the first answer was lost
      return new ControlMessage.Done();
    }
    closePart();
    disk = new SlowableDisk(new PosixDisk(Files.createDirectories(folder)));
    opened = asked;
    released = false;
    holdNs = 0;
    timed = new TimedDisk(disk);
    part = asked.open(node, folder, timed);
    failure = null;
    Files.write(folder.resolve(PART), PlainJson.MAPPER.writeValueAsBytes(asked));
    return new ControlMessage.Done();
  }

  private boolean isOpen(ReplicaConfig asked) {
    RunningReplica open = part;
    if (open == null || !asked.equals(opened)) {
      return false;
    }
    try {
      open.requireWorking();
      return true;
    } catch (IOException e) {
      return false; // a failed log is opened again
    }
  }

  /** Reopens the replica automatically after the node's process has restarted. */
  private void resume() {
    Path file = folder.resolve(PART);
    if (Files.exists(file)) {
      try {
        open(PlainJson.read(Files.readAllBytes(file), ReplicaConfig.class));
      } catch (IOException e) {
        // the next request for counters reports the failure
        failure = "could not reopen the replica's files after a restart: " + e.getMessage();
      }
    }
  }

  private WalCounters counters() throws IOException {
    RunningReplica open = part;
    if (open == null && failure != null) {
      throw new IOException(failure);
    }
    if (open == null) {
      return WalCounters.NONE;
    }
    open.requireWorking();
    return open.counters();
  }

  private long meanSyncNs(ControlMessage.SyncAll asked) throws IOException {
    if (asked.bytes() < 1 || asked.bytes() > MAX_SYNCED_BYTES || asked.durationNs() > MAX_NS) {
      throw new IllegalArgumentException("asked=" + asked);
    }
    return probe(asked.bytes()).meanNs(asked.durationNs());
  }

  private SyncProbe probe(int bytes) throws IOException {
    if (probe != null && probe.bytes != bytes) {
      probe.close();
      probe = null;
    }
    if (probe == null) {
      probe = new SyncProbe(new PosixDisk(Files.createDirectories(beside())), bytes);
    }
    return probe;
  }

  private ControlMessage slow(long delayNs) throws IOException {
    if (delayNs < 0 || delayNs > MAX_DELAY_NS) {
      throw new IllegalArgumentException("delayNs=" + delayNs);
    }
    if (disk == null) {
      throw new IOException("can't inject a delay because no replica is open");
    }
    if (opened.role() == ReplicaConfig.Role.REGISTERS) {
      holdNs = delayNs;
    } else {
      disk.delayNs = delayNs;
    }
    return new ControlMessage.Done();
  }

  /**
   * Returns a separate directory, because the log's directory must contain only files of the log.
   */
  private Path beside() {
    return folder.resolveSibling(folder.getFileName() + "-beside");
  }

  private ControlMessage release() throws IOException {
    released = true;
    closePart();
    Files.deleteIfExists(folder.resolve(PART)); // or a new session would open it again
    return new ControlMessage.Done();
  }

  /** A log that has filled the disk fails to close, and its files must go all the more. */
  private ControlMessage end() throws IOException {
    try (Closeable _ = this::deleteFiles) {
      closePart();
    }
    return new ControlMessage.Done();
  }

  private void deleteFiles() throws IOException {
    DirectoryTrees.delete(folder);
    DirectoryTrees.delete(beside());
    failure = null;
  }

  private void closePart() throws IOException {
    RunningReplica open = part;
    part = null;
    SyncProbe probing = probe;
    probe = null;
    Closing.all("a replica", Stream.of(open, probing).filter(thing -> thing != null).toList());
  }

  /** Closes the part but keeps its files, so that a restarted node can open them. */
  @Override
  public void close() {
    thread.execute(this::closeOnThread);
    thread.close();
  }

  private void closeOnThread() {
    try {
      closePart();
    } catch (IOException e) {
      Thread own = Thread.currentThread();
      own.getUncaughtExceptionHandler().uncaughtException(own, e);
    }
  }

  /**
   * Closes the part and deletes its files, without waiting for it. Released files stay, because the
   * coordinator may be preparing them for its next log.
   */
  void abandon() {
    thread.execute(() -> {
      ControlMessage outcome =
          answer(released ? new ControlMessage.Release() : new ControlMessage.End());
      if (outcome instanceof ControlMessage.Failed failed) {
        throw new IllegalStateException(failed.reason());
      }
    });
    thread.shutdown();
  }

  /** A disk whose syncs can be delayed. As thread-safe as the disk below. */
  private static final class SlowableDisk extends ForwardingDisk {
    private volatile long delayNs;

    SlowableDisk(Disk below) {
      super(below);
    }

    @Override
    protected LogFile wrap(LogFile file, String name, FileMethod method) {
      return new ForwardingFile(file) {
        @Override
        public void sync() throws IOException {
          super.sync();
          long endNs = System.nanoTime() + delayNs;
          for (long left = delayNs; left > 0; left = endNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
          }
        }
      };
    }
  }
}
