package org.ackmark.bench.replicas.node;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.nio.ByteBuffer;
import java.util.List;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.machine.ThreadTime;
import org.ackmark.quorum.net.Message;
import org.ackmark.results.model.Finding;
import org.ackmark.wal.WalCounters;

/**
 * A management request from the benchmark process to a replica node, or the node's reply. Examples
 * are the requests to open a replica, to read its counters and to close it. These messages are not
 * part of the replication protocol. Immutable.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
public sealed interface ControlMessage extends Message {

  /** Casts a message. Throws IllegalArgumentException if it belongs to another protocol. */
  static ControlMessage of(Message message) {
    if (message instanceof ControlMessage control) {
      return control;
    }
    throw new IllegalArgumentException("message=" + message);
  }

  /** Asks through which interface the node reaches an address. Answered by {@link Routed}. */
  record FindRoute(String address) implements ControlMessage {}

  /** The name of that interface; empty if it is not known. */
  record Routed(String networkInterface) implements ControlMessage {}

  /** Asks for the node's description. Answered by {@link Description}. */
  record Describe() implements ControlMessage {}

  /**
   * The description of a node.
   *
   * @param identity identity of its directory, created when the directory was first used
   * @param device device of its directory; two nodes that share a disk have the same text
   * @param wallMicros time of its clock, in microseconds since 1970
   * @param environment environment of its machine, as the JSON of results
   */
  record Description(
      String version, String identity, String device, long wallMicros, String environment)
      implements ControlMessage {}

  /** Opens a replica from the files in the session's directory. Answered by {@link Done}. */
  record Open(ReplicaConfig part) implements ControlMessage {}

  record Count() implements ControlMessage {}

  /** The counters of the log since it was opened. */
  record Counted(WalCounters counters) implements ControlMessage {}

  /** Asks how long the node's JIT compiler has worked. Answered by {@link Compiled}. */
  record TimeCompiler() implements ControlMessage {}

  record Compiled(CompilerTime time) implements ControlMessage {}

  /** Asks how much the node has used its disk and its CPUs. Answered by {@link Used}. */
  record ReadUse() implements ControlMessage {}

  record Used(HostReading reading) implements ControlMessage {}

  /**
   * Writes these bytes beside the log and syncs them, which shows the cost of a record of this size
   * without a log. Answered by {@link Probed}.
   *
   * @param payload as long as a record, because it must cross the network too
   * @param synced whether to write and sync it; otherwise it is only received
   */
  record Probe(ByteBuffer payload, boolean synced) implements ControlMessage {}

  /**
   * Writes and syncs this many bytes beside the log repeatedly for a time, which shows the cost
   * while others sync too. Answered by {@link Probed} with the mean time.
   */
  record SyncAll(int bytes, long durationNs) implements ControlMessage {}

  /** The time that the node took, without the network. */
  record Probed(long syncNs) implements ControlMessage {}

  /**
   * Delays each sync of the log from now on. For registers it delays each answer, because reads
   * need no sync. Answered by {@link Done}.
   */
  record Slow(long delayNs) implements ControlMessage {}

  /** Closes the session's replica, and keeps its files for reuse. Answered by {@link Done}. */
  record Release() implements ControlMessage {}

  /** Closes the session's replica and deletes its files. Answered by {@link Done}. */
  record End() implements ControlMessage {}

  record Done() implements ControlMessage {}

  /** The request failed; the reason is one sentence. */
  record Failed(String reason) implements ControlMessage {}

  /**
   * Runs the doctor on the node's directory, and times its syncs, which takes some seconds.
   * Answered by {@link Examined}.
   *
   * @param neededBytes space that the run needs in the directory
   * @param allowBusy whether a busy disk only causes a warning
   */
  record Examine(long neededBytes, boolean allowBusy) implements ControlMessage {}

  /**
   * What the doctor found, without the host's names and paths.
   *
   * @param syncNs mean time of a write of 4 KiB and its sync; 0 if the doctor has refused
   */
  record Examined(List<Finding> findings, long syncNs) implements ControlMessage {}

  /** Asks how busy the node's network thread is. Answered by {@link NetworkTimed}. */
  record TimeNetwork() implements ControlMessage {}

  record NetworkTimed(ThreadTime time) implements ControlMessage {}
}
