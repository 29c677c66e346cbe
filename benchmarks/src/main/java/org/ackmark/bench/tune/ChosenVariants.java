package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.KnobValues;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * Limits the search to the variants of {@code --variant}. Third-party logs and the setting in use
 * are tried in any case. Immutable.
 *
 * @param all whether the user named no log
 */
record ChosenVariants(boolean all, List<Variant> variants) {

  /** Reads names, among which those of the user's own logs may be. */
  static ChosenVariants named(List<String> names, List<LogProvider> own) {
    return new ChosenVariants(
        names.isEmpty(),
        names.stream()
            .filter(name -> own.stream().map(LogProvider::name).noneMatch(name::equals))
            .map(name -> OptionValues.read("--variant", name, Rule.constant(Variant.class)::read))
            .toList());
  }

  /**
   * Returns the candidates of these variants.
   *
   * @throws UsageException if none can meet the requirement
   */
  Candidates among(Candidates usual) {
    if (all) {
      return usual;
    }
    Requirement requirement = usual.space().requirement();
    Candidates.Facts facts = usual.space().facts();
    List<Candidate> tried = new ArrayList<>(usual.tried());
    tried.removeIf(
        it -> !it.isForeign() && !it.inUse() && !variants.contains(it.options().variant()));
    List<RuledOut> ruledOut = new ArrayList<>(usual.ruledOut());
    ruledOut.removeIf(it -> !it.candidate().isForeign() && !it.candidate().inUse());
    // A variant that is unusual on replicas, or seems too slow, is judged like a setting in use.
    Candidates.Facts untimed =
        new Candidates.Facts(0, facts.directRefused(), facts.writers(), facts.recovery(), false);
    for (Sharding sharding : facts.shardings()) {
      for (Variant variant : variants) {
        if (tried.stream()
            .noneMatch(it ->
                !it.isForeign()
                    && it.options().variant() == variant
                    && it.log().shards() == sharding.shards())) {
          for (WalOptions options : KnobValues.applied(facts.fixed(), WalOptions.of(variant))) {
            Candidates with =
                Candidates.of(
                    requirement,
                    untimed.fixing(List.of(), List.of(sharding)),
                    sharding.of(LogSpec.of(options)).options(),
                    List.of());
            addInUse(with, tried, ruledOut);
          }
        }
      }
    }
    if (tried.isEmpty()) {
      RuledOut last = ruledOut.getLast();
      throw new UsageException(
          "--variant leaves nothing to try; %s: %s"
              .formatted(last.candidate().title(), last.reason()));
    }
    return new Candidates(
        tried, ruledOut, Optional.empty(), new SearchSpace(requirement, facts, tried));
  }

  private static void addInUse(Candidates with, List<Candidate> tried, List<RuledOut> ruledOut) {
    with.tried().stream()
        .filter(Candidate::inUse)
        .forEach(it -> tried.add(new Candidate(it.log(), false)));
    with.ruledOut().stream()
        .filter(it -> it.candidate().inUse())
        .forEach(it ->
            ruledOut.add(
                RuledOut.untried(new Candidate(it.candidate().log(), false), it.reason())));
  }
}
