package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Metric;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Reads the list of log variants in a benchmark profile. Settings take precedence in this order:
 * command line, the variant's own entry, the profile, the log's defaults. Immutable.
 *
 * @param profile the profile with the command-line overrides applied
 * @param overrides the command-line overrides alone, which must also be applied to each variant's
 *     own entry
 */
record VariantReader(Mapping profile, Mapping overrides) {
  private static final String ALL = "all";
  private static final Rule<Metric> METRIC = Rule.choice(Metric.ofLogs(), Metric::label);

  private static final Rule<String> LABEL =
      Rule.text()
          .demanding(
              text -> text.matches("[a-z0-9][a-z0-9.-]{0,63}"),
              "must be at most 64 lowercase letters, digits, dots and hyphens");

  private static final String OWN_NAME = "must not be the name of another variant";

  static List<String> keys() {
    List<String> keys = new ArrayList<>(List.of("variant", "label", "primaryMetric"));
    keys.addAll(Knob.sections());
    return keys;
  }

  /**
   * Returns the listed variants, and the built-in ones among {@code wanted} that are not listed.
   */
  List<ProfileEntry> read(YamlNode node, List<String> wanted) {
    var _ =
        new KnobValues(profile)
            .on(WalOptions.of(Variant.GROUP)); // checks settings that no variant reads
    List<ProfileEntry> setups =
        node instanceof Scalar scalar && scalar.text().equals(ALL)
            ? Variant.labels().stream()
                .flatMap(v -> setups(new Scalar(node.place(), v)).stream())
                .toList()
            : listed(node, wanted);
    List<Variant> variants =
        setups.stream().map(each -> each.log().options().orElseThrow().variant()).toList();
    requireEffect(overrides, variants, "the variants of this profile");
    return setups;
  }

  private List<ProfileEntry> listed(YamlNode node, List<String> wanted) {
    Map<String, ProfileEntry> byLabel = new LinkedHashMap<>();
    for (YamlNode item : Fields.items("variants", node)) {
      for (ProfileEntry setup : setups(item)) {
        if (byLabel.put(setup.label(), setup) != null) {
          throw new UsageException(
              item.place(),
              "variant '%s' is listed twice; give the second one its own 'label'"
                  .formatted(setup.label()));
        }
      }
    }
    for (String name : wanted) {
      if (Variant.labelled(name).isPresent()
          && byLabel.values().stream().noneMatch(it -> it.isNamed(name))) {
        setups(new Scalar(node.place(), name)).forEach(it -> byLabel.put(it.label(), it));
      }
    }
    return List.copyOf(byLabel.values());
  }

  private List<ProfileEntry> setups(YamlNode item) {
    Mapping entry =
        item instanceof Mapping mapping ? mapping : Fields.entry("variants", "variant", item);
    Fields fields = new Fields(entry, keys());
    Variant variant = fields.required("variant", Rule.constant(Variant.class));
    requireEffect(entry, List.of(variant), "variant '" + variant.label() + "'");

    String label =
        fields.one("label", LABEL.demanding(l -> fits(l, variant), OWN_NAME), variant.label());
    KnobValues values = new KnobValues(profile.under(entry).under(overrides));
    return values.on(WalOptions.of(variant)).stream()
        .map(it ->
            new ProfileEntry(
                LogSpec.of(label + it.suffix(), it.options()),
                metric(entry),
                label,
                values.fixed()))
        .toList();
  }

  private static boolean fits(String label, Variant variant) {
    return !label.equals(LogSpec.RATIS)
        && Variant.labelled(label).filter(named -> named != variant).isEmpty();
  }

  private Metric metric(Mapping entry) {
    Metric metric = ProfileEntry.DEFAULT_METRIC;
    for (Mapping layer : List.of(profile, entry, overrides)) {
      metric = new Fields(layer).one("primaryMetric", METRIC, metric);
    }
    return metric;
  }

  /** Fails if a setting has no effect on any of the variants, which {@code noun} names. */
  private static void requireEffect(Mapping given, List<Variant> variants, String noun) {
    for (Knob knob : Knob.ALL) {
      Fields section = new KnobValues(given).section(knob.section());
      if (section.given().contains(knob.key()) && variants.stream().noneMatch(knob::readBy)) {
        throw new UsageException(
            section.placeOf(knob.key()),
            "'%s' has no effect on %s; it applies to %s"
                .formatted(knob.dottedKey(), noun, knob.readerLabels()));
      }
    }
  }
}
