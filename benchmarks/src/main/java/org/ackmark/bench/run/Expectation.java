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
 * Predicts the smallest performance difference that a comparison of two builds can detect. The
 * prediction is based on the measurement noise that {@code ackmark calibrate} found on this
 * machine.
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
                "measurement noise is not calibrated for this machine, profile and method, so"
                    + " changes of up to %.0f %% are treated as no change; ackmark calibrate"
                    + " measures the smallest detectable change",
                Margin.DEFAULT.percent()));
  }

  private static String calibrated(Calibration calibration, int blocks) {
    String changes =
        calibration.entries().stream()
            .map(e ->
                String.format(
                    Locale.ROOT,
                    "%s %.0f %%",
                    e.point().variant(),
                    calibration.detectablePercent(e, blocks)))
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "calibrated on %s: with %d measurement blocks, the smallest change that is detected with"
            + " %.0f %% probability is: %s",
        calibration.takenAt().atZone(ZoneOffset.UTC).toLocalDate(),
        blocks,
        100 * Rules.STANDARD.power(),
        changes);
  }
}
