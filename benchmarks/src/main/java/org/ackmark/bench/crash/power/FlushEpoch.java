package org.ackmark.bench.crash.power;

import static org.ackmark.bench.crash.power.CrashState.Shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Generates the disk states that can result from a crash just before a device flush completes. At
 * that moment, the amount of unflushed data is greatest. If there are too many possible states,
 * only a representative sample is generated. Immutable.
 */
record FlushEpoch(BlockTrace trace, int from, int cut, List<Integer> pending) {
  /** Limit for each shape, because a cache with thousands of writes would use up all states. */
  private static final int MAX_OF_A_SHAPE = 12;

  private static final int BLOCK_BYTES = 4096;

  /**
   * Blocks with the superblocks of ext4 and btrfs. Both rely on writing them completely or not at
   * all: with a torn superblock the checksum is wrong, and the file system can't be mounted.
   */
  private static final Set<Long> SUPERBLOCKS = Set.of(0L, (64L << 10) / BLOCK_BYTES);

  FlushEpoch(BlockTrace trace, int cut) {
    this(trace, trace.durable(cut), cut, trace.writes(trace.durable(cut), cut));
  }

  /** Returns the epochs of a trace in which data could be lost. */
  static List<FlushEpoch> of(BlockTrace trace) {
    return IntStream.range(0, trace.events().size())
        .filter(i -> !(trace.events().get(i) instanceof DeviceEvent.Write))
        .mapToObj(i -> new FlushEpoch(trace, i))
        .filter(epoch -> !epoch.pending.isEmpty())
        .toList();
  }

  /** Returns the epoch that the end of a trace cuts short. */
  static FlushEpoch last(BlockTrace trace) {
    return new FlushEpoch(trace, trace.events().size() - 1);
  }

  /** Returns the crash that loses everything that may be lost. */
  CrashState dropped() {
    return state(Shape.DROPPED, pending);
  }

  /**
   * Returns the states in an order that depends on the seed, so that the first few are a fair
   * selection.
   */
  List<CrashState> states(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ cut);
    List<CrashState> states = new ArrayList<>();
    states.add(new CrashState(Shape.KEPT, from, cut, List.of()));
    states.add(dropped());
    for (int i : some(pending.size(), random)) {
      if (i > 0) {
        states.add(new CrashState(Shape.KEPT, from, pending.get(i), List.of()));
        states.add(state(Shape.PREFIX, pending.subList(i, pending.size())));
      }
      if (pending.size() > 1) {
        states.add(state(Shape.ONE_DROPPED, List.of(pending.get(i))));
      }
    }
    if (pending.size() > 2) {
      for (int i = 0; i < Math.min(MAX_OF_A_SHAPE, pending.size()); i++) {
        states.add(
            state(Shape.SUBSET, pending.stream().filter(e -> random.nextBoolean()).toList()));
      }
    }
    for (int i = 0; i < Math.min(MAX_OF_A_SHAPE / 2, 1 + pending.size()); i++) {
      states.add(torn(Shape.TORN_SECTORS, Fingerprint.SECTOR_BYTES, random));
      states.add(torn(Shape.TORN_BLOCKS, BLOCK_BYTES, random));
    }
    Collections.shuffle(states, new Random(random.nextLong()));
    return states;
  }

  private static List<Integer> some(int size, RandomGenerator random) {
    if (size <= MAX_OF_A_SHAPE) {
      return IntStream.range(0, size).boxed().toList();
    }
    return random.ints(MAX_OF_A_SHAPE, 0, size).distinct().boxed().toList();
  }

  private CrashState state(Shape shape, List<Integer> dropped) {
    return new CrashState(shape, from, cut, dropped.stream().map(trace::whole).toList());
  }

  /** Loses each part of each write at random. */
  private CrashState torn(Shape shape, int atomBytes, RandomGenerator random) {
    List<Fragment> dropped = new ArrayList<>();
    for (int event : pending) {
      DeviceEvent.Write write = trace.write(event);
      int end;
      for (int start = 0; start < write.lengthBytes(); start = end) {
        boolean whole = SUPERBLOCKS.contains((write.offset() + start) / BLOCK_BYTES);
        int atom = whole ? (int) (BLOCK_BYTES - (write.offset() + start) % BLOCK_BYTES) : atomBytes;
        end = Math.min(write.lengthBytes(), start + atom);
        if (random.nextBoolean()) {
          dropped.add(new Fragment(event, start, end));
        }
      }
    }
    return new CrashState(shape, from, cut, dropped);
  }
}
