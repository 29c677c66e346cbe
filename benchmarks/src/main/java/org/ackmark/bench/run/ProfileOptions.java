package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The {@code --variant} and {@code -p} options, which override parts of a run's benchmark profile.
 */
final class ProfileOptions {
  @Option(
      names = "--variant",
      split = ",",
      description = "Measure only this variant, even if the profile lacks it; repeatable.")
  List<String> variants = new ArrayList<>();

  @Option(
      names = "-p",
      paramLabel = "KEY=VALUE",
      description =
          "Change a key of the profile, such as blocks=4; repeatable. benchmarks/docs/profiles.md"
              + " explains the keys.")
  List<String> overrides = new ArrayList<>();
}
