package org.ackmark.bench.run;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.Run;
import org.ackmark.results.calibration.Calibration;
import org.ackmark.results.calibration.CalibrationFile;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Rules;
import org.ackmark.results.environment.Environment;

/**
 * Predicts, from the machine's noise calibration, the smallest performance change that a comparison
 * of builds can detect.
 */
final class Expectation {
  private Expectation() {}

  /** Returns the prediction for a run with this many blocks, as a sentence. */
  static String of(Run run, Environment environment, int blocks) {
    Optional<Calibration> found =
        new CalibrationFile(Checkout.calibrations()).of(environment.fingerprint(), run);
    return found
        .map(calibration -> calibrated(calibration, blocks))
        .orElseGet(() ->
            String.format(
                Locale.ROOT,
                "not calibrated for this machine, profile and method: changes within %.0f %% are"
                    + " treated as no change; ackmark calibrate measures the smallest detectable"
                    + " change",
                Margin.DEFAULT.percent()));
  }

  private static String calibrated(Calibration calibration, int blocks) {
    String changes =
        calibration.entries().stream()
            .map(e ->
                String.format(
                    Locale.ROOT,
                    "%s from %.0f %%",
                    e.point().variant(),
                    calibration.detectablePercent(e, blocks)))
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "calibrated on %s: %d blocks detect these changes with %.0f %% probability: %s",
        calibration.takenAt().atZone(ZoneOffset.UTC).toLocalDate(),
        blocks,
        100 * Rules.STANDARD.power(),
        changes);
  }
}
