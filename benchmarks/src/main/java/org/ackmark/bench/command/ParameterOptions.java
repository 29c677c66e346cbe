package org.ackmark.bench.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Parameter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that say what {@code run}, {@code load} and {@code tune} write, and into what. */
public class ParameterOptions {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  @Mixin public BackgroundOptions background;

  @Option(
      names = "--store",
      description = "Measure puts into the key-value store, in place of commits to the bare log.")
  public boolean store;

  /**
   * Adds the option of each {@link Parameter}, unless the command declares it with other limits.
   */
  final void addTo(CommandSpec owner) {
    offered()
        .filter(each -> owner.findOption(each.option().name()) == null)
        .forEach(each ->
            owner.addOption(
                OptionSpec.builder(each.option().name())
                    .paramLabel(each.option().label())
                    .description(each.option().help())
                    .type(each.defaultValue() instanceof Long ? String[].class : String.class)
                    .build()));
  }

  Stream<Parameter<?>> offered() {
    return Parameter.ALL.stream().filter(each -> each.option() != null && each.isInProfiles());
  }

  /** Returns the options as changes of a profile. */
  public final List<Change> changes() {
    Stream<Change> benchmark =
        Stream.ofNullable(store ? Change.ofWorkloads("--store", "benchmark", "store-put") : null);
    return Stream.concat(benchmark, offered().flatMap(each -> change(each).stream())).toList();
  }

  final Optional<Change> change(Parameter<?> parameter) {
    TypedOptions typed = new TypedOptions(command);
    if (typed.has("--record-bytes")) {
      typed.refuse("replaces --record-bytes; give only one", "--record-sizes");
    }
    String words = typed.quoted(parameter.option().name());
    return typed
        .text(parameter.option().name())
        .map(text ->
            parameter.defaultValue() instanceof Long // other values have commas of their own
                ? Change.ofWorkloads(words, parameter.key(), text)
                : new Change(
                    "workloads." + parameter.key(),
                    new Scalar(SourceLocation.of(words), text.strip())));
  }
}
