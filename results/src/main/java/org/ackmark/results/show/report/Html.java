package org.ackmark.results.show.report;

import java.util.List;
import java.util.function.BiFunction;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Wrapping;

/** Builds common HTML elements for reports, such as sections and links. */
final class Html {
  /** The width of a drawing that fills a section. */
  static final double BROAD = 1040;

  /** The width of a drawing on a phone. */
  private static final double NARROW = 360;

  private Html() {}

  static Element text(String name, String text) {
    return Element.of(name).text(text);
  }

  static Element text(String name, String cssClass, String text) {
    return Element.of(name, cssClass).text(text);
  }

  static List<Element> paragraphs(String cssClass, List<String> texts) {
    return texts.stream().map(it -> text("p", cssClass, it)).toList();
  }

  static Element list(String cssClass, List<String> items) {
    return Element.of("ul", cssClass).add(items.stream().map(it -> text("li", it)).toList());
  }

  static Element link(String target, String text) {
    return Element.of("a").with("href", target).text(text);
  }

  /** Returns a section whose heading also names it for screen readers. */
  static Element section(String id, String kicker, String heading) {
    return Element.of("section")
        .with("id", id)
        .with("aria-labelledby", id + "-h")
        .add(
            Element.of("h2")
                .with("id", id + "-h")
                .add(text("span", "kicker", kicker))
                .text(" ")
                .add(text("span", Wrapping.unbroken(heading))));
  }

  static Element folded(String summary, Element content) {
    return Element.of("details").add(text("summary", summary)).add(content);
  }

  /** Folds a section away under a title. Unlike other folded content, it is printed. */
  static Element chapter(String title, Element section) {
    return folded(title, section).also("chapter");
  }

  /**
   * Returns a figure that is drawn twice; the style sheet shows the drawing that fits the screen.
   * Screen readers read its title and description.
   */
  static Element figure(
      Picture picture, double broad, String id, String title, String description) {
    return Element.of("figure")
        .add(
            Element.of("div", "drawn broad")
                .add(picture.draw(broad).drawing(id + "-b", title, description)))
        .add(
            Element.of("div", "drawn narrow")
                .with("hidden", "")
                .add(picture.draw(NARROW).drawing(id + "-n", title, description)));
  }

  static Element facts() {
    return Element.of("dl", "facts");
  }

  static void fact(Element facts, String term, String meaning) {
    facts.add(Element.of("div").add(text("dt", term)).add(text("dd", meaning)));
  }

  /**
   * Returns the parts of one run, or of two side by side, each under its name if {@code named}.
   *
   * @param parts returns the parts of a run, given the run and its index for ids
   */
  static List<Element> beside(
      List<RunView> runs, boolean named, BiFunction<RunView, Integer, List<Element>> parts) {
    if (runs.size() == 1) {
      return parts.apply(runs.getFirst(), 0);
    }
    Element pair = Element.of("div", "pair");
    for (int i = 0; i < runs.size(); i++) {
      Element side = Element.of("div");
      if (named) {
        side.add(text("h3", runs.get(i).run().id()));
      }
      pair.add(side.add(parts.apply(runs.get(i), i)));
    }
    return List.of(pair);
  }

  /** Returns a box that states an outcome, to which its reasons can be added. */
  static Element verdict(String state, boolean careful) {
    Element sign = text("span", "sign", careful ? "!" : "✓").with("aria-hidden", "true");
    return Element.of("div", careful ? "verdict careful" : "verdict")
        .add(Element.of("p", "state").add(sign).text(state));
  }
}
