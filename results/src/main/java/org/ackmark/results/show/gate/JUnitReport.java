package org.ackmark.results.show.gate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.judge.gate.EvaluatedEffect;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.environment.MachineLines;
import org.ackmark.results.show.report.svg.Element;

/**
 * Writes the result of a regression check as JUnit XML, for CI servers such as Jenkins and GitLab.
 * The file contains one test suite, whose properties describe the machine.
 *
 * <p>Each benchmark is one test case. A regression is reported as a test failure, a failed or
 * missing benchmark as an error, and an inconclusive benchmark as skipped.
 *
 * <p>A final test case holds the overall verdict. It is reported as an error if the check failed or
 * was inconclusive. Without this case, a suite in which every benchmark was skipped would appear to
 * pass. A night that the next ones will decide is only skipped, since its job passes.
 *
 * <p>The XML satisfies the schemas of both Surefire and Jenkins' xUnit plugin. The {@code time}
 * attribute is always 0, and is written only because the schemas require it.
 */
public record JUnitReport(GateResult result) {
  private static final String VERDICT = "verdict of all";

  public static String render(GateResult result) {
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>" + new JUnitReport(result).suite() + "\n";
  }

  private Element suite() {
    List<EvaluatedEffect> judged =
        result.comparisons().stream().flatMap(EvaluatedEffect::of).toList();
    Outcome outcome = result.outcome();
    boolean pending =
        outcome == Outcome.INCONCLUSIVE
            && count(judged, Outcome.INCONCLUSIVE) > 0
            && result.comparisons().stream()
                .allMatch(it -> it.design() == Design.SESSIONS && it.verdict() != null);
    boolean error =
        !pending && Set.of(Outcome.BROKEN, Outcome.FAILED, Outcome.INCONCLUSIVE).contains(outcome);
    Element properties = Element.of("properties");
    properties()
        .forEach((name, value) ->
            properties.add(Element.of("property").with("name", name).with("value", value)));
    Element suite =
        Element.of("testsuite")
            .with("name", "ackmark." + result.profileName())
            .with("tests", Integer.toString(judged.size() + 1))
            .with("failures", Integer.toString(count(judged, Outcome.REGRESSED)))
            .with("errors", Integer.toString(count(judged, Outcome.FAILED) + (error ? 1 : 0)))
            .with(
                "skipped",
                Integer.toString(count(judged, Outcome.INCONCLUSIVE) + (pending ? 1 : 0)))
            .with("time", "0")
            .add(properties);
    for (EvaluatedEffect effect : judged) {
      String benchmark = effect.effect().point().benchmark();
      suite.add(testCase(name(effect), benchmark, outcome(effect.outcome(), effect.sentence())));
    }
    Element verdict =
        error
            ? problem(
                "error", outcome.name().toLowerCase(Locale.ROOT), result.sentenceWithEvidence())
            : Element.of(pending ? "skipped" : "system-out")
                .text(outcome + ": " + result.sentenceWithEvidence());
    return suite.add(testCase(VERDICT, "gate", verdict));
  }

  private Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    if (result.environment() != null) {
      properties.putAll(MachineLines.of(result.environment()));
    }
    properties.values().removeIf(String::isEmpty);
    for (Comparison comparison : result.comparisons()) {
      putSide(properties, "base", comparison.base());
      putSide(properties, comparison.candidate().name(), comparison.candidate());
    }
    return properties;
  }

  private static void putSide(Map<String, String> properties, String name, Side side) {
    properties.put(name + ".runs", String.join(" ", side.runs()));
    properties.put(name + ".commits", String.join(" ", side.commits()));
  }

  /** Returns a case name that is stable across runs. It names the arm only if there are several. */
  private String name(EvaluatedEffect judged) {
    String point = PointName.of(judged.effect().point());
    return result.comparisons().size() == 1
        ? point
        : judged.comparison().candidate().name() + ": " + point;
  }

  /** Returns a case that holds the element for its outcome. */
  private Element testCase(String name, String className, Element outcome) {
    return Element.of("testcase")
        .with("name", name)
        .with("classname", "ackmark." + result.profileName() + "." + className)
        .with("time", "0")
        .add(outcome);
  }

  private static Element outcome(Outcome outcome, String text) {
    return switch (outcome) {
      case BROKEN, FAILED -> problem("error", "failed", text);
      case REGRESSED -> problem("failure", "regressed", text);
      case INCONCLUSIVE -> Element.of("skipped").with("message", text).text(text);
      case IMPROVED, SAME -> Element.of("system-out").text(text);
    };
  }

  private static Element problem(String element, String type, String text) {
    return Element.of(element).with("type", type).with("message", text).text(text);
  }

  private static int count(List<EvaluatedEffect> judged, Outcome outcome) {
    return (int) judged.stream().filter(effect -> effect.outcome() == outcome).count();
  }
}
