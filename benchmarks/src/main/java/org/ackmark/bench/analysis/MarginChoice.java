package org.ackmark.bench.analysis;

import java.math.BigDecimal;
import java.util.List;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.Numeral;
import org.ackmark.results.text.Shell;

/**
 * Chooses the tolerance margin by which a run is judged.
 *
 * @param typed the user's margin, such as {@code 5%}; null for the run's own, or else the default
 */
public record MarginChoice(String typed) {
  /** Returns the option that chose the margin, after a space; empty for none. */
  String option() {
    return typed == null ? "" : " --margin " + Shell.word(typed);
  }

  Margins margins(StoredRun run) {
    Double given =
        typed == null ? GateQuestion.of(run.run()).marginPercent() : Double.valueOf(percent(typed));
    return Margins.all(given == null ? Margin.DEFAULT : Margin.given(given));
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
