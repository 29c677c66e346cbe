package org.ackmark.quorum.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * A simulated machine with disks and a clock. The machine starts when it is added to the cluster,
 * and runs its start-up code ({@link Boot}) at every start.
 */
public final class SimNode {
  private final NodeId id;
  private final Boot boot;
  private final EventLoop loop;
  final Network network;
  private final WallClock wall;
  private final FaultCounts faults;
  private final Map<String, SimDisk> disks = new TreeMap<>();
  DiskSpeed speed = DiskSpeed.USUAL;
  long bytesPerSecond = Long.MAX_VALUE;
  SimTimer incarnation; // replaced at each start
  private Boot.Running running; // null when down

  SimNode(NodeId id, Boot boot, EventLoop loop, Network network, FaultCounts faults) {
    this.id = id;
    this.boot = boot;
    this.loop = loop;
    this.network = network;
    this.faults = faults;
    this.wall = new WallClock(loop);
  }

  /** The machine's identity. */
  public NodeId id() {
    return id;
  }

  /** The machine's wall clock. */
  public WallClock wall() {
    return wall;
  }

  /** Whether the machine is running. */
  public boolean isUp() {
    return running != null;
  }

  /** Sets the speed of the machine's disks from now on. */
  public void speed(DiskSpeed value) {
    speed = value;
  }

  /** Limits how many bytes of records each of the machine's logs syncs in a second from now on. */
  public void limitDisks(long newBytesPerSecond) {
    if (newBytesPerSecond < 1) {
      throw new IllegalArgumentException("bytesPerSecond=" + newBytesPerSecond);
    }
    bytesPerSecond = newBytesPerSecond;
  }

  /**
   * Puts another directory in the place of one of the machine's, as an operator might.
   *
   * @throws IllegalStateException when the machine is running
   */
  public void mount(String name, SimDisk disk) {
    if (isUp()) {
      throw new IllegalStateException("node=" + id + " is running");
    }
    disks.put(name, disk);
  }

  /**
   * Returns one of the machine's directories in its present state, for tests that inspect or damage
   * it.
   */
  public SimDisk disk(String name) {
    return disks.computeIfAbsent(name, n -> new SimDisk(id + "/" + n));
  }

  /**
   * Starts the machine with the data on its disks. Does nothing if it is running.
   *
   * @throws UncheckedIOException when the data can't be opened, which a crash must never cause
   */
  public void start() {
    if (isUp()) {
      return;
    }
    incarnation = new SimTimer(loop, wall);
    try {
      running = boot.start(new SimHost(this, incarnation));
    } catch (IOException e) {
      throw new UncheckedIOException("node=" + id + " failed to start", e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the simulation thread was unexpectedly interrupted", e);
    }
  }

  /**
   * Crashes the machine. It stays down until {@link #start}. The crash is the worst case: only data
   * that is guaranteed to survive it remains.
   */
  public void crash(CrashClass crashClass) {
    if (!isUp()) {
      return;
    }
    faults.fired(
        crashClass == CrashClass.PROCESS ? FaultKind.PROCESS_CRASH : FaultKind.POWER_CRASH);
    end();
    disks.replaceAll((name, disk) -> disk.crashLosingAll(crashClass));
  }

  /** Stops the machine; its disks fail before its software is closed. */
  void end() {
    if (!isUp()) {
      return;
    }
    incarnation.end();
    disks.values().forEach(SimDisk::kill);
    try {
      running.resources().close();
    } catch (IOException e) {
      // the disks have failed, so what closing wanted to write is lost, as in any crash
    }
    running = null;
  }

  /** Handles a request, unless the machine is down. */
  void receive(NodeId from, Message request, Service.Replier replier) {
    if (isUp()) {
      SimTimer present = incarnation;
      Service.Replier alive = reply -> present.untilOver(() -> replier.reply(reply)).run();
      running.service().handle(from, request, alive);
    }
  }

  @Override
  public String toString() {
    return id.toString();
  }
}
