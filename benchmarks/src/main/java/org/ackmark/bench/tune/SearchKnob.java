package org.ackmark.bench.tune;

import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Quantity;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant.Policy;
import org.ackmark.wal.WalOptions;

/**
 * A log parameter that the tuner varies, such as the group commit delay. {@link SearchSpace} lists
 * the values that each parameter may take. One search step moves to the adjacent value in that
 * list. Durations are spaced so that five steps change the value by a factor of about 3.
 *
 * <p>{@code LAG} is the maximum time that a record may remain unsynced. It is an upper limit for
 * the sync interval ({@code INTERVAL}), so it is tuned first.
 */
enum SearchKnob {
  DELAY("maxDelay", 5, 1),
  SIBLINGS("siblings", 1, 1),
  IN_FLIGHT("inFlight", 2, 1),
  LAG("maxLag", 5, 5),
  INTERVAL("interval", 5, 3),
  PREALLOCATION("preallocation", 1, 1);

  private final String key;
  private final int coarseSteps;
  private final int fineSteps;

  SearchKnob(String key, int coarseSteps, int fineSteps) {
    this.key = key;
    this.coarseSteps = coarseSteps;
    this.fineSteps = fineSteps;
  }

  /** Returns its name in a profile. */
  String key() {
    return key;
  }

  /** Returns the distance between the values of the first sweep. */
  int coarseSteps() {
    return coarseSteps;
  }

  /** Returns the distance below which the search does not refine. */
  int fineSteps() {
    return fineSteps;
  }

  /** Returns whether its values are quantities, so that neighbours behave alike. */
  boolean isNumeric() {
    return this != SIBLINGS && this != PREALLOCATION;
  }

  /** Returns whether it changes how long an acknowledgement of that setting takes. */
  boolean affects(Candidate candidate) {
    if (candidate.isForeign() || candidate.hasUnsyncedReplicas()) {
      return false;
    }
    Policy policy = candidate.options().variant().policy();
    return switch (this) {
      case DELAY, SIBLINGS -> policy == Policy.GROUP || policy == Policy.PIPELINED_GROUP;
      case IN_FLIGHT -> policy == Policy.PIPELINED_GROUP;
      case LAG, INTERVAL -> policy == Policy.INTERVAL;
      case PREALLOCATION -> policy != Policy.NEVER;
    };
  }

  long value(WalOptions options) {
    return switch (this) {
      case DELAY -> options.groupDelayNs();
      case SIBLINGS -> options.groupSiblings();
      case IN_FLIGHT -> options.groupsInFlight();
      case LAG -> options.lagNs();
      case INTERVAL -> options.intervalNs();
      case PREALLOCATION -> SearchSpace.PREALLOCATIONS.indexOf(options.preallocation());
    };
  }

  WalOptions with(WalOptions options, long value) {
    return switch (this) {
      case DELAY -> options.withGroup(options.groupCapBytes(), value, options.groupSiblings());
      case SIBLINGS ->
          options.withGroup(options.groupCapBytes(), options.groupDelayNs(), (int) value);
      case IN_FLIGHT -> options.withGroupsInFlight((int) value);
      case LAG -> options.withInterval(options.intervalNs(), value, options.lagBytes());
      case INTERVAL -> options.withInterval(value, options.lagNs(), options.lagBytes());
      case PREALLOCATION -> {
        Preallocation kind = SearchSpace.PREALLOCATIONS.get((int) value);
        yield options.withPreallocation(kind, options.spareSegments());
      }
    };
  }

  /** Returns its value in these options as people write it. */
  String text(WalOptions options) {
    if (this == DELAY && options.groupDelayNs() == WalOptions.AUTO_DELAY) {
      return "auto";
    }
    return switch (this) {
      case DELAY, LAG, INTERVAL -> value(options) == 0 ? "0" : Quantity.ofNs(value(options));
      case SIBLINGS, IN_FLIGHT -> Long.toString(value(options));
      case PREALLOCATION -> Label.of(options.preallocation());
    };
  }
}
