package org.ackmark.bench.analysis;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.Arm;
import org.ackmark.results.GateQuestion;
import org.ackmark.results.calibration.Calibration;
import org.ackmark.results.calibration.CalibrationFile;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.EnvironmentDifference;
import org.ackmark.results.compare.JmhComparison;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.compare.PairedComparison;
import org.ackmark.results.compare.SessionComparison;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.text.Numeral;
import org.ackmark.results.text.Shell;

/**
 * Compares the stored runs given on the command line, using the chosen tolerance margin.
 *
 * @param margin the user's margin, such as {@code 5%}; null to use the calibrated margin
 * @param calibration the calibration to use; null to use the calibration of the run's machine, or
 *     the default margin if there is none
 */
public record Comparisons(String margin, Path calibration) {

  /** Compares one arm with the base, or each candidate if null; UsageException if there is none. */
  List<Comparison> arms(StoredRun run, String arm) {
    if (run.fromJmh()) {
      throw new UsageException(
          "a file of JMH holds only one build; specify the base, then the candidate");
    }
    List<Arm> arms = run.run().arms() == null ? List.of() : run.run().arms();
    if (arms.isEmpty()) {
      throw new UsageException(
          "run %s measured only one build; specify two runs, or measure two builds with run --against"
              .formatted(run.run().id()));
    }
    List<Arm> chosen =
        arms.stream()
            .filter(a -> arm == null ? a.role() == Arm.Role.CANDIDATE : a.name().equals(arm))
            .toList();
    if (chosen.isEmpty() && arm == null) {
      chosen = run.run().arms(Arm.Role.CONTROL);
    }
    if (chosen.isEmpty()) {
      List<String> names = arms.stream().map(Arm::name).toList();
      throw new UsageException(
          "run %s has no build '%s', only %s"
              .formatted(run.run().id(), arm, String.join(", ", names)));
    }
    return PairedComparison.of(run, chosen, margins(run));
  }

  Comparison runs(List<StoredRun> base, List<StoredRun> candidate) {
    Margins margins = margins(candidate.getFirst());
    return fromJmh(base, candidate)
        ? JmhComparison.of(base, candidate, margins)
        : SessionComparison.of(base, candidate, margins);
  }

  Comparison across(List<StoredRun> base, List<StoredRun> candidate) {
    if (fromJmh(base, candidate)) {
      return JmhComparison.across(base, candidate, margins(candidate.getFirst()));
    }
    List<String> differences =
        EnvironmentDifference.between(
                base.getFirst().environment(), candidate.getFirst().environment())
            .stream()
            .map(EnvironmentDifference::sentence)
            .toList();
    return SessionComparison.across(base, candidate, differences, margins(candidate.getFirst()));
  }

  /** Returns whether all runs are JMH's own results; throws a UsageException if only some are. */
  private static boolean fromJmh(List<StoredRun> base, List<StoredRun> candidate) {
    boolean jmh = candidate.getFirst().fromJmh();
    if (Stream.concat(base.stream(), candidate.stream()).anyMatch(run -> run.fromJmh() != jmh)) {
      throw new UsageException(
          "JMH's JSON can't be compared with a run of Ackmark; specify two of the same kind");
    }
    return jmh;
  }

  /** Returns the option that chose the margins, after a space; empty for none. */
  String options() {
    return margin != null
        ? " --margin " + Shell.word(margin)
        : calibration == null ? "" : " --calibration " + Shell.word(calibration);
  }

  Margins margins(StoredRun run) {
    if (margin != null) {
      return Margins.all(Margin.given(percent(margin)));
    }
    Double ofRun = GateQuestion.of(run.run()).marginPercent();
    if (ofRun != null && calibration == null) {
      return Margins.all(Margin.given(ofRun));
    }
    return calibration == null
        ? new CalibrationFile(Checkout.calibrations())
            .of(run)
            .map(Calibration::margins)
            .orElse(Margins.all(Margin.DEFAULT))
        : CalibrationFile.read(calibration, run).margins();
  }

  /**
   * Parses the percentage of {@code --margin}, which is above 0. The percent sign is required only
   * below 1, where the number could be meant as a fraction.
   *
   * @throws UsageException if the text is invalid
   */
  static double percent(String text) {
    try {
      return Margin.given(number("margin", text)).percent();
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          "margin '" + text + "' is not a percentage above 0 and below 1000, such as 5%");
    }
  }

  /**
   * Parses a percentage, with or without the percent sign.
   *
   * @throws UsageException if it lies between 0 and 1 without a sign, because it could be a
   *     fraction
   * @throws NumberFormatException if it is no number
   */
  static double number(String name, String text) {
    String typed = text.strip().replaceFirst("\\h*%$", "");
    List<String> readings = Numeral.readings(typed); // no margin has thousands
    String number = readings.isEmpty() ? typed : readings.getFirst();
    double percent = Double.parseDouble(number);
    if (!text.contains("%") && percent > 0 && percent < 1) {
      throw new UsageException(
          "%s '%s' needs a percent sign: %s%% or %s%%?"
              .formatted(
                  name,
                  number,
                  number,
                  new BigDecimal(number).movePointRight(2).stripTrailingZeros().toPlainString()));
    }
    return percent;
  }
}
