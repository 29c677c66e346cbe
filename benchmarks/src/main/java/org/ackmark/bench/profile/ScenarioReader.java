package org.ackmark.bench.profile;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Breakdown;

/** Reads the keys {@code recordSizes} and {@code background} of a profile's workload. */
final class ScenarioReader {
  private static final String BACKGROUND = BackgroundPlace.IO;

  private ScenarioReader() {}

  /** Returns the workload alone, and then beside each background I/O. */
  static List<Scenario> read(
      Fields fields, Map<Parameter, List<Long>> values, List<Optional<Replication>> replications) {
    SizeMix sizes = SizeMix.read(fields, Breakdown.SIZES, SizeMix.OF_RECORDS).orElse(null);
    if (sizes != null && fields.given().contains(Parameter.RECORD_BYTES.key())) {
      throw new UsageException(
          fields.placeOf(Breakdown.SIZES), "'recordSizes' replaces 'recordBytes'; give only one");
    }
    List<BackgroundIo> all =
        fields.node(BACKGROUND).stream()
            .flatMap(node -> Fields.items(BACKGROUND, node).stream())
            .filter(item -> !(item instanceof Scalar word && word.text().equalsIgnoreCase("off")))
            .map(BackgroundIo::read)
            .distinct()
            .toList();
    if (!all.isEmpty() && !values.get(Parameter.BACKGROUND_WRITER).equals(List.of(0L))) {
      throw new UsageException(
          fields.placeOf(BACKGROUND),
          "'background' can't be combined with 'backgroundWriter'; give only one");
    }
    if (!all.isEmpty()
        && replications.stream()
            .flatMap(Optional::stream)
            .anyMatch(on -> on.fault() != Fault.NONE)) {
      throw new UsageException(
          fields.placeOf(BACKGROUND), "'background' can't be combined with a fault; give only one");
    }
    BackgroundIo longest =
        all.stream().max(Comparator.comparingLong(BackgroundIo::periodNs)).orElse(null);
    return Stream.concat(
            Stream.of(new Scenario(sizes, null, longest, BackgroundPlace.ALONE)),
            all.stream().map(io -> new Scenario(sizes, null, io, BackgroundPlace.BESIDE)))
        .toList();
  }
}
