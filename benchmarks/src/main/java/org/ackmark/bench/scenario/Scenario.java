package org.ackmark.bench.scenario;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Point;

/**
 * What a load has beside its rate and its log. Immutable.
 *
 * @param sizes null if all records have one size
 * @param bursts null if records arrive at one rate; only an open loop has bursts
 * @param background null without background I/O. A load that is measured {@link
 *     BackgroundPlace#ALONE alone} for comparison has it too, so that its window is as long
 * @param numbers further parameters that differ from their defaults, by their keys in a profile
 */
public record Scenario(
    SizeMix sizes,
    Bursts bursts,
    BackgroundIo background,
    BackgroundPlace place,
    Map<String, Long> numbers) {
  public static final Scenario PLAIN = new Scenario(null, null, null, BackgroundPlace.ALONE);

  public Scenario {
    if (place == null || (background == null && place != BackgroundPlace.ALONE)) {
      throw new IllegalArgumentException("background=" + background + " place=" + place);
    }
    numbers = Map.copyOf(numbers);
  }

  public Scenario(SizeMix sizes, Bursts bursts, BackgroundIo background, BackgroundPlace place) {
    this(sizes, bursts, background, place, Map.of());
  }

  /** Returns the mean size of a record, which is {@code recordBytes} unless sizes are mixed. */
  public int meanRecordBytes(long recordBytes) {
    return Math.toIntExact(sizes == null ? recordBytes : sizes.meanBytes());
  }

  /** Returns the number of logs among which the load is divided. */
  public int shards() {
    return Math.toIntExact(numbers.getOrDefault(Point.SHARDS, 1L));
  }

  public Scenario onShards(int shards) {
    Map<String, Long> changed = new HashMap<>(numbers);
    changed.compute(Point.SHARDS, (_, _) -> shards == 1 ? null : (long) shards);
    return new Scenario(sizes, bursts, background, place, changed);
  }

  /** Returns the background I/O if it runs. */
  public Optional<BackgroundIo> running() {
    return place == BackgroundPlace.ALONE ? Optional.empty() : Optional.of(background);
  }

  /**
   * Returns the shortest window of at least {@code ns} that holds whole periods. If background I/O
   * and arrivals have different periods, only the longer one is whole.
   */
  public long windowNs(long ns) {
    long periodNs =
        Math.max(
            background == null ? 1 : background.periodNs(), bursts == null ? 1 : bursts.periodNs());
    return Math.ceilDiv(ns, periodNs) * periodNs;
  }

  /** Returns the most that the background I/O writes in a window of at least {@code ns}. */
  public long backgroundBytes(long ns) {
    return running().map(io -> io.writtenBytes(windowNs(ns))).orElse(0L);
  }

  /** Returns the space that the background I/O needs in each of its places. */
  public long occupiedBytes() {
    return background == null ? 0 : background.occupiedBytes();
  }

  /** Returns what it adds to the parameters of a result. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new LinkedHashMap<>(numbers);
    if (sizes != null) {
      parameters.put(Breakdown.SIZES, sizes.toString());
    }
    if (bursts != null) {
      parameters.put("bursts", bursts.toString());
    }
    running()
        .ifPresent(io -> {
          parameters.put(BackgroundPlace.IO, io.toString());
          parameters.put(BackgroundPlace.PLACE, place.label());
        });
    return parameters;
  }
}
