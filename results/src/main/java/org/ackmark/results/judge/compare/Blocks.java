package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Status;

/**
 * The blocks of a run with arms, and the pairs in them. A disturbed block of a benchmark is
 * excluded for all arms, even if the disturbance was seen in only one.
 */
final class Blocks {
  private final List<DroppedBlock> dropped = new ArrayList<>();
  private final TreeMap<Integer, List<Observation>> all = new TreeMap<>();
  private final TreeMap<Integer, List<Observation>> kept = new TreeMap<>();

  private final Map<Measured, TreeMap<Integer, Observation>> valid = new HashMap<>();

  record Pair(Observation base, Observation candidate) {}

  private record Measured(Point point, String arm) {}

  Blocks(List<Observation> observations) {
    observations.forEach(o -> all.computeIfAbsent(o.block(), _ -> new ArrayList<>()).add(o));
    all.forEach(this::add);
  }

  private void add(int block, List<Observation> inBlock) {
    Map<Point, String> disturbed = new LinkedHashMap<>();
    inBlock.stream()
        .filter(o -> o.status() == Status.DISTURBED && !o.cold())
        .forEach(o -> disturbed.putIfAbsent(o.point(), o.reason()));
    disturbed.values().stream()
        .findFirst()
        .ifPresent(why -> dropped.add(new DroppedBlock(block, why)));
    if (inBlock.stream()
            .anyMatch(o -> o.status() != Status.SKIPPED && !disturbed.containsKey(o.point()))
        || disturbed.isEmpty()) {
      kept.put(block, inBlock);
    }
    inBlock.stream()
        .filter(o -> o.comparable() && !disturbed.containsKey(o.point()))
        .forEach(o ->
            valid
                .computeIfAbsent(new Measured(o.point(), o.arm()), _ -> new TreeMap<>())
                .putIfAbsent(block, o));
  }

  List<DroppedBlock> dropped() {
    return dropped;
  }

  boolean isInLast(Point point) {
    return all.lastEntry().getValue().stream().anyMatch(each -> each.point().equals(point));
  }

  int count() {
    return kept.size();
  }

  /**
   * Returns the coverage of an arm. The last block of an interrupted run may be incomplete, and a
   * sequential run leaves out what is decided.
   */
  Coverage coverage(String arm, boolean interrupted, boolean sequential) {
    Collection<List<Observation>> whole =
        interrupted && !all.isEmpty() ? kept.headMap(all.lastKey()).values() : kept.values();
    return new Coverage(
        arm, all.values(), sequential ? List.of() : whole, o -> arm.equals(o.arm()));
  }

  /** Returns a pair for each block in which both arms have a valid observation. */
  List<Pair> pairs(Point point, String base, String candidate) {
    Map<Integer, Observation> others = valid(point, candidate);
    return valid(point, base).values().stream()
        .filter(one -> others.containsKey(one.block()))
        .map(one -> new Pair(one, others.get(one.block())))
        .toList();
  }

  /** Returns the valid observations by block. */
  Map<Integer, Observation> valid(Point point, String arm) {
    return valid.getOrDefault(new Measured(point, arm), new TreeMap<>());
  }
}
