package org.ackmark.results.report;

import java.util.Optional;
import org.ackmark.results.answer.StoreComparison;
import org.ackmark.results.answer.StoreRace;
import org.ackmark.results.answer.ThirdPartyComparison;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Renders the report section that compares Ackmark's write-ahead logs with the fastest third-party
 * log under each load, and describes how the third-party logs were run.
 */
final class ThirdPartySection {
  private ThirdPartySection() {}

  /** Returns the section; empty if the run measured no third-party log along with Ackmark's. */
  static Optional<Element> of(RunView run) {
    ThirdPartyComparison rivals =
        ThirdPartyComparison.of(run.run(), run.observations(), run.losses());
    if (rivals.isEmpty()) {
      return Optional.empty();
    }
    Element section =
        Html.section("rivals", "Comparison with third-party logs", ThirdPartyComparison.TITLE)
            .add(table(rivals.columns()));
    rivals.legend().ifPresent(legend -> section.add(Html.text("p", "quiet", legend)));
    Element facts = Html.facts();
    ThirdPartyComparison.describe(run.observations())
        .forEach((name, said) -> Html.fact(facts, name, said));
    return Optional.of(Html.chapter("Third-party logs", section.add(facts)));
  }

  /** Returns the section on key-value stores on one machine; empty if the run compared none. */
  static Optional<Element> ofStores(RunView run) {
    StoreRace stores = StoreRace.of(run.observations());
    if (stores.isEmpty()) {
      return Optional.empty();
    }
    Element section =
        Html.section("stores", StoreRace.TITLE, stores.answer().orElse("Speed and memory"))
            .add(table(stores.columns()));
    Element notes = Element.of("div");
    stores.differences().forEach(said -> notes.add(Html.text("p", "quiet", said)));
    return Optional.of(section.add(Html.chapter("How the stores differ", notes)));
  }

  /** Returns the section on other replicated stores; empty if the run compared none. */
  static Optional<Element> ofEngines(RunView run) {
    StoreComparison engines = StoreComparison.of(run.observations());
    if (engines.isEmpty()) {
      return Optional.empty();
    }
    Element section =
        Html.section("engines", "Comparison with third-party stores", StoreComparison.TITLE)
            .add(table(engines.columns()));
    engines.differences().forEach(said -> section.add(Html.text("p", "quiet", said)));
    return Optional.of(Html.chapter("Third-party replicated stores", section));
  }

  private static Element table(Columns<?> columns) {
    return Html.figures("Medians over the blocks", columns);
  }
}
