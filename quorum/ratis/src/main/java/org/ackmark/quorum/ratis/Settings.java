package org.ackmark.quorum.ratis;

import java.lang.Thread.UncaughtExceptionHandler;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Converts {@link RatisOptions} to Apache Ratis configuration properties. Properties that are not
 * set here keep Ratis' defaults.
 */
final class Settings {
  /** The maximum number of requests that one client may have in flight. */
  static final int MAX_IN_FLIGHT = 4096;

  /** More than Ratis adds to a record in a log entry. */
  private static final int ENTRY_BYTES = 4096;

  private static final long PREALLOCATED_BYTES = 4 << 20;

  /**
   * The maximum number of messages with entries in flight to one follower. A follower syncs them
   * one after another and never two together (RATIS-2235), so messages sent ahead only cause more
   * syncs. With Ratis' default of eight, 64 concurrent writes are sent in groups of two or three.
   */
  private static final int APPENDS_IN_FLIGHT = 1;

  /**
   * By default Ratis closes a server after a pause of 60 s, such as a suspended machine. That is
   * not necessary: a new leader has a higher term, and the replica catches up after any pause.
   */
  private static final TimeDuration MAX_PAUSE = TimeDuration.valueOf(36_500, TimeUnit.DAYS);

  /** Kept in a field, because a logger without a strong reference loses its level. */
  private static final Logger CHATTER = Logger.getLogger("org.apache.ratis.thirdparty");

  /*
   * Prevents Ratis from affecting the whole process. By default, Ratis ends the process when a port
   * is in use, and also, through a handler for all threads, when any thread ends with an exception.
   * The gRPC library inside Ratis writes to the terminal. This runs before any other class of Ratis
   * is used.
   */
  static {
    CHATTER.setLevel(Level.OFF);
    UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit(); // installs its handler
    ExitUtils.setTerminateOnUncaughtException(false);
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private Settings() {}

  static RaftProperties server(InetSocketAddress address, Path directory, RatisOptions options) {
    RaftProperties properties = new RaftProperties();
    // Without a host Ratis listens on every interface.
    GrpcConfigKeys.Server.setHost(properties, address.getAddress().getHostAddress());
    GrpcConfigKeys.Server.setPort(properties, address.getPort());
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(properties, directory.resolve("removed").toFile());
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, APPENDS_IN_FLIGHT);
    // By default there is a thread for each waiting request, and they contend for one lock.
    RaftServerConfigKeys.ThreadPool.setClientCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setClientSize(
        properties, Runtime.getRuntime().availableProcessors());
    TimeDuration election = time(options.election());
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, election);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, election.multiply(2));
    RaftServerConfigKeys.setCloseThreshold(properties, MAX_PAUSE);
    // Each read says whether it must be linearizable.
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    log(properties, options);
    sync(properties, options.sync());
    return properties;
  }

  private static void log(RaftProperties properties, RatisOptions options) {
    int entryBytes = RatisStore.MAX_RECORD_BYTES + ENTRY_BYTES;
    SizeInBytes segment = SizeInBytes.valueOf(options.segmentBytes());
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, segment);
    RaftServerConfigKeys.Log.setPreallocatedSize(
        properties, SizeInBytes.valueOf(Math.min(options.segmentBytes(), PREALLOCATED_BYTES)));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(entryBytes));
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties, SizeInBytes.valueOf(entryBytes + ENTRY_BYTES));
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, options.notesCommits());
    // A replica that was away longer gets the snapshot, so the log need not keep entries for it.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(
        properties, options.sync() != RatisSync.IN_MEMORY);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, options.snapshotEvery());
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 1);
  }

  private static void sync(RaftProperties properties, RatisSync sync) {
    switch (sync) {
      case FORCED -> {} // the default
      case ASYNC_FLUSH -> RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, true);
      case UNSAFE_FLUSH -> RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, true);
      case IN_MEMORY -> RaftServerConfigKeys.Log.setUseMemory(properties, true);
    }
  }

  /**
   * Returns the properties of a client that repeats a request after {@code attempt} without an
   * answer.
   */
  static RaftProperties client(Duration attempt) {
    RaftProperties properties = new RaftProperties();
    RaftClientConfigKeys.Rpc.setRequestTimeout(properties, time(attempt));
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, MAX_IN_FLIGHT);
    return properties;
  }

  static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
