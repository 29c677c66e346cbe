package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.BackgroundPlace;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options that make an open load like that of a database: mixed sizes, bursts and background
 * I/O.
 */
public final class ScenarioOptions {
  static final String SIZES = "--record-sizes";
  static final String BURSTS = "--bursts";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Mixin private BackgroundOptions background = new BackgroundOptions();

  @Option(
      names = SIZES,
      paramLabel = "MIX",
      description =
          "Mix record sizes by weight, such as 390B:73,8KiB:22,16KiB:5. Replaces --record-bytes.")
  private String sizes;

  @Option(
      names = BURSTS,
      paramLabel = "SHAPE",
      description =
          "Send a share of the records in bursts, such as 'percent=80 within=200ms period=2s'.")
  private String bursts;

  /** Returns the scenario of the options, and where they are silent, that of a workload file. */
  public Scenario scenario(WorkloadOption.Taken taken) {
    if (sizes != null
        && command.commandLine().getParseResult().hasMatchedOption(WorkloadOption.RECORD_BYTES)) {
      throw new UsageException(
          SIZES + " replaces " + WorkloadOption.RECORD_BYTES + "; give only one");
    }
    BackgroundIo io = background.io().or(taken::background).orElse(null);
    return new Scenario(
        sizes == null
            ? taken.sizes().orElse(null)
            : OptionValues.read(SIZES, sizes, text -> SizeMix.parse(text, SizeMix.OF_RECORDS)),
        bursts == null
            ? taken.bursts().orElse(null)
            : Bursts.read(new Scalar(SourceLocation.of(BURSTS), bursts)),
        io,
        io == null ? BackgroundPlace.ALONE : background.place());
  }

  /** Returns the directory for the background I/O of that scenario; empty if none was given. */
  public Optional<Path> directory(Scenario scenario) {
    return background.directory(scenario.background() != null);
  }
}
