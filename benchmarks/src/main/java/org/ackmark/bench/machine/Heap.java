package org.ackmark.bench.machine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * The heap of a measuring JVM. Its pages are touched when the JVM starts, and it keeps its size,
 * because a first touch can cost more than a put. Its size depends on the workload, and is less
 * only if memory is short. It can grow, so that a log which needs more than was planned still runs.
 * Immutable.
 */
public record Heap(long bytes) {
  public static final String PRE_TOUCH = "-XX:+AlwaysPreTouch";
  public static final String NO_SHRINKING = "-XX:MaxHeapFreeRatio=100";

  /** By default G1 grows a small heap as soon as collections take 1 % of the time. */
  public static final String LATE_GROWTH = "-XX:GCTimeRatio=1";

  /** Caps the maximum that a JVM derives from the size of the machine. */
  public static final String LIMIT = "-XX:ErgoHeapSizeLimit=";

  private static final long MEMORY_BYTES =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();

  private static final long AVAILABLE_BYTES = AvailableMemory.bytes(KernelFiles.live());

  /** For the measuring JVMs. The rest is for the JVM which plans, followers and the page cache. */
  private static final long BUDGET_BYTES = Math.min(MEMORY_BYTES / 2, AVAILABLE_BYTES / 5 * 3);

  /** The further a heap is below its maximum, the sooner G1 grows it. */
  private static final int MAX_GROWTH = 16;

  private static final long USUAL_BYTES = 384L << 20;
  private static final long MIN_BYTES = 64L << 20;

  /** Three compared builds and the page cache must fit into 2 GiB. */
  private static final int MAX_MEMORY_SHARE = 8;

  /** A snapshot keeps a second version of the values, and the collector needs as much again. */
  private static final int ROOM_FACTOR = 4;

  private static final long NATIVE_BYTES = 128L << 20;

  /** Returns the heap for a load that keeps little alive. */
  public static Heap usual() {
    return holding(0);
  }

  /** Returns the heap for a load that keeps about so many bytes alive. */
  public static Heap holding(long liveBytes) {
    long least = Math.max(chosenBytes(), Math.min(USUAL_BYTES, MEMORY_BYTES / MAX_MEMORY_SHARE));
    return new Heap(
        Math.min(Math.max(least, ROOM_FACTOR * liveBytes), Runtime.getRuntime().maxMemory()));
  }

  /** Returns the initial size that the user has set, which child JVMs inherit; else 0. */
  private static long chosenBytes() {
    return isSet("-Xms.*|-XX:Initial(HeapSize|RAM).*")
        ? ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getInit()
        : 0;
  }

  private static boolean isSet(String flag) {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(it -> it.matches(flag));
  }

  /** Returns a heap with room for so many more bytes that never become garbage. */
  public Heap plus(long moreBytes) {
    return new Heap(Math.min(bytes + moreBytes, Runtime.getRuntime().maxMemory()));
  }

  /** Returns the heap of a follower. Several may share a machine with their leader. */
  public static Heap ofFollower() {
    long usual = Math.min(USUAL_BYTES, MEMORY_BYTES / MAX_MEMORY_SHARE);
    return new Heap(Math.min(usual / 2, Runtime.getRuntime().maxMemory()));
  }

  /** Returns this heap, or a smaller one if so many JVMs with it would not fit. */
  public Heap oneOf(long jvms) {
    long share = BUDGET_BYTES / Math.max(1, jvms) - NATIVE_BYTES;
    return new Heap(Math.min(bytes, Math.max(Math.max(MIN_BYTES, chosenBytes()), share)));
  }

  /** Returns the JVM's flags. Put the user's own flags after them, so that those win. */
  public List<String> flags() {
    long maxBytes = Runtime.getRuntime().maxMemory();
    List<String> flags = new ArrayList<>(List.of(size(), PRE_TOUCH, NO_SHRINKING, LATE_GROWTH));
    if (MAX_GROWTH * bytes < maxBytes && !isSet("-Xmx.*|-XX:Max(HeapSize|RAM).*")) {
      flags.add(LIMIT + MAX_GROWTH * bytes);
      flags.add("-XX:MaxDirectMemorySize=" + maxBytes);
    }
    return flags;
  }

  /** Returns the flag that sets the size. */
  public String size() {
    return "-Xms" + (bytes >> 20) + "m";
  }

  /** Returns the memory that this machine or container has left, beside the JVM which plans. */
  public static long roomBytes() {
    return Math.max(0, Math.min(MEMORY_BYTES - NATIVE_BYTES, AVAILABLE_BYTES) - NATIVE_BYTES);
  }

  /** Returns about how much memory a JVM with this heap holds. */
  public long residentBytes() {
    return bytes + NATIVE_BYTES;
  }

  /** Returns how many JVMs with this heap fit; at least 1. */
  public long fitting() {
    return Math.max(1, BUDGET_BYTES / residentBytes());
  }
}
