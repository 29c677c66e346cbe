package org.ackmark.bench.subject;

import org.ackmark.results.Metric;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * A variant as configured in a profile. Immutable.
 *
 * @param label its name in this profile and in results; the variant's own name unless the profile
 *     gives another, which it must if it lists a variant twice
 * @param primaryMetric the figure by which a gate judges it, declared before the run
 * @param isForeign whether it stands for a foreign log; its settings then have no meaning
 */
public record VariantSetup(
    String label, Metric primaryMetric, WalOptions options, boolean isForeign) {
  /** Stands for a variant if Apache Ratis keeps the log. Its options have no meaning. */
  public static final VariantSetup RATIS =
      new VariantSetup("ratis", Metric.COMMITS_PER_SECOND, WalOptions.of(Variant.GROUP));

  public VariantSetup(String label, Metric primaryMetric, WalOptions options) {
    this(label, primaryMetric, options, false);
  }

  /** Stands for a foreign log, of which only name and guarantee are known. */
  public static VariantSetup foreign(String name, Guarantee guarantee) {
    Variant likeness = guarantee == Guarantee.POWER_LOSS ? Variant.GROUP : Variant.BUFFERED;
    return new VariantSetup(name, Metric.COMMITS_PER_SECOND, WalOptions.of(likeness), true);
  }

  /** Returns whether Apache Ratis keeps the log, in place of a variant. */
  public boolean isRatis() {
    return label.equals(RATIS.label);
  }

  public Variant variant() {
    return options.variant();
  }

  /** Returns whether the log syncs while it is written, so that the disk affects its figures. */
  public boolean syncs() {
    Variant.Policy policy = variant().policy();
    return policy != Variant.Policy.NONE && policy != Variant.Policy.NEVER;
  }

  /** Returns whether a name on the command line selects this: its label, or that of its variant. */
  public boolean isNamed(String name) {
    return label.equals(name) || !isRatis() && !isForeign && variant().label().equals(name);
  }
}
