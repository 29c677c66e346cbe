package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.StateMachine;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/**
 * The Apache Ratis state machine for the key-value store. Ratis' log is the write-ahead log. The
 * store keeps its state in memory and saves snapshots in the format of {@link
 * org.ackmark.wal.store.LogStore}, under the file names that Ratis requires.
 *
 * <pre>
 *   log entry:  decode it, apply it to the state, and reply
 *   query:      read the state, which reflects the entries applied so far
 *   snapshot:   write the state and the index of the last entry to a file, sync the file,
 *               make its final name durable, and then write its digest
 * </pre>
 *
 * <p>Ratis uses a single thread to apply entries and to save and load snapshots. Queries may run on
 * any thread.
 */
final class StoreMachine extends BaseStateMachine {
  private final StateMachine state = new StateMachine();
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private volatile SingleFileSnapshotInfo snapshot; // null while there is none
  private volatile Throwable logFailure;

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage raft)
      throws IOException {
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(server, group, raft);
          new PosixDisk(raft.getStorageDir().getStateMachineDir().toPath()).sync();
          storage.init(raft);
          load();
        });
  }

  /** Called before a snapshot is installed. */
  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** Called after a snapshot was installed. */
  @Override
  public void reinitialize() throws IOException {
    load();
    if (getLifeCycle().getCurrentState() == LifeCycle.State.PAUSED) {
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    }
  }

  private void load() throws IOException {
    snapshot = storage.loadLatestSnapshot();
    if (snapshot != null) {
      Path file = snapshot.getFile().getPath();
      state.load(
          snapshot.getIndex(), new PosixDisk(file.getParent()), file.getFileName().toString());
      setLastAppliedTermIndex(snapshot.getTermIndex());
    }
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return storage;
  }

  /** Refuses invalid records before they reach the log. */
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction = super.startTransaction(request);
    try {
      transaction.setStateMachineContext(RatisCodec.batch(0, request.getMessage().getContent()));
    } catch (IOException | IllegalArgumentException e) {
      transaction.setException(e);
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    try {
      boolean tookEffect = state.apply(entry.getIndex(), batch(transaction, entry));
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(RatisCodec.wrote(tookEffect));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Returns the batch of an entry, which the leader has already decoded. */
  private static Batch batch(TransactionContext transaction, LogEntryProto entry)
      throws IOException {
    return transaction.getStateMachineContext() instanceof Batch decoded
        ? decoded
        : RatisCodec.batch(entry.getIndex(), entry.getStateMachineLogEntry().getLogData());
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    try {
      return CompletableFuture.completedFuture(RatisCodec.answer(request.getContent(), state));
    } catch (RuntimeException e) { // another kind would break the connection
      return CompletableFuture.failedFuture(new StateMachineException(e.getMessage(), e, false));
    }
  }

  @Override
  public long takeSnapshot() throws IOException {
    TermIndex applied = getLastAppliedTermIndex();
    Path file = storage.getSnapshotFile(applied.getTerm(), applied.getIndex()).toPath();
    state.save(applied.getIndex(), new PosixDisk(file.getParent()), file.getFileName().toString());
    MD5Hash digest = savedDigest(file);
    snapshot = new SingleFileSnapshotInfo(new FileInfo(file, digest), applied);
    storage.updateLatestSnapshot(snapshot);
    return applied.getIndex();
  }

  /** Fails with an IOException only: after another one, Ratis closes the replica. */
  static MD5Hash savedDigest(Path file) throws IOException {
    try {
      return MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
    } catch (IllegalStateException e) { // such as a full disk
      throw new IOException(e.getMessage() + ": " + e.getCause(), e);
    }
  }

  /**
   * A leader calls this before each message to a follower. Ratis' own storage would read the
   * directory each time until there is a snapshot.
   */
  @Override
  public SingleFileSnapshotInfo getLatestSnapshot() {
    return snapshot;
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    if (logFailure == null) {
      logFailure = cause;
    }
  }

  /** Why the log has failed; empty when it has not. */
  Optional<Throwable> logFailure() {
    return Optional.ofNullable(logFailure);
  }

  /** The applied state, for reading only. */
  StateMachine state() {
    return state;
  }
}
