package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.Answer;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.svg.LinearScale;
import org.ackmark.results.show.report.svg.LogScale;
import org.ackmark.results.show.report.svg.Track;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.show.table.LimitNotes;
import org.ackmark.results.show.table.MachineNotes;
import org.ackmark.results.show.table.TableKey;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.text.Wrapping;

/**
 * Draws the rate, the latency and the losses of each log in one row. It is a table with drawings in
 * its cells, which the style sheet rearranges for a phone. Not thread-safe or reusable.
 */
final class TradeoffPicture {
  private final Tradeoffs table;
  private final List<Answer> choices;
  private final RowNames names;
  private final Tail tail;
  private final Track rates;
  private final Track times;
  private final List<String> footnotes = new ArrayList<>();

  /** Creates the picture of {@code table}, on axes that cover the tables of all runs. */
  TradeoffPicture(Tradeoffs table, List<Tradeoffs> ofAllRuns, List<Answer> choices) {
    this.table = table;
    this.choices = choices;
    this.names = new RowNames(table.rows().stream().map(Tradeoff::point).toList());
    List<Tradeoff> all = ofAllRuns.stream().flatMap(it -> it.rows().stream()).toList();
    double fastest =
        all.stream().map(Tradeoff::perSecond).filter(Objects::nonNull).reduce(1.0, Math::max);
    this.rates = new Track(LinearScale.upTo(fastest * 1.2)); // with room for its interval
    this.tail = Tail.of(all);
    this.times =
        new Track(LogScale.around(all.stream().flatMap(it -> Stream.of(p50Ns(it), tail.ns(it)))));
  }

  /** Returns false if the run was made to answer another question. */
  static boolean suits(RunView run) {
    return run.run().claimsFigures() && run.comparisons().isEmpty() && run.tuned().isEmpty();
  }

  /** Returns the number that links a choice to its row. */
  static Element badge(int choice) {
    String number = Integer.toString(choice + 1);
    return Html.text("span", "badge", number).with("title", "choice " + number);
  }

  Element figure() {
    Element grid = Element.of("table").add(head());
    for (List<Tradeoff> rows : Groups.by(table.rows(), Tradeoff::quorum).values()) {
      Element body = Element.of("tbody");
      if (names.replicated()) {
        boolean alone = Replication.of(rows.getFirst().point()).isEmpty();
        String title = alone ? "unreplicated" : rows.getFirst().quorum() + " replicas";
        body.add(Element.of("tr", "copies").add(Html.text("th", title).with("scope", "rowgroup")));
      }
      grid.add(body.add(rows.stream().map(this::row).toList()));
    }
    Element caption = Html.text("figcaption", reading());
    TableKey.logs(table.rows()).ifPresent(logs -> caption.text(" " + Words.sentence(logs)));
    MachineNotes.of(table.rows(), false).forEach(note -> caption.text(" " + note));
    for (int i = 0; i < footnotes.size(); i++) {
      caption.add(Element.of("div").add(letter(i)).text(" " + footnotes.get(i)));
    }
    if (hasLimits()) {
      caption.add(
          HtmlText.folded("What helps against each limit", LimitNotes.document(table.rows())));
    }
    return Element.of("figure", "tradeoffs").add(grid).add(caption);
  }

  private Element head() {
    Element aspects =
        Element.of("tr", "aspects")
            .add(Html.text("th", Words.sentence(table.operation()) + "s/s").with("colspan", "2"))
            .add(Html.text("th", "Latency"))
            .add(Html.text("th", "Lost in a").with("colspan", "2"))
            .add(Html.text("th", "Machines"));
    Element columns =
        Element.of("tr")
            .add(Html.text("th", "log", "log"))
            .add(
                Element.of("th", "rate")
                    .add(rates.axis(Quantities::roundRate))
                    .add(
                        Html.text(
                            "span", "ratio", table.reference() == null ? "" : "ratio (95% CI)"))
                    .add(hasLimits() ? List.of(Html.text("span", "limit", "limit")) : List.of()))
            .add(
                Element.of("th", "latency")
                    .add(Html.text("span", "p50", hasLone() ? "1-writer p50" : "p50"))
                    .add(times.axis(Quantities::exactTime))
                    .add(Html.text("span", "p99", tail.words())));
    Stream.of("process crash", "power loss", "that may fail")
        .forEach(failure -> columns.add(Html.text("th", "loss", failure)));
    return Element.of("thead").add(aspects).add(columns);
  }

  private Element row(Tradeoff row) {
    Element name =
        Html.text("th", "log", Phrases.joined(" ", row.point().variant(), names.mode(row.point())))
            .with("scope", "row");
    Element line = Element.of("tr").with("aria-label", names.title(row.point())).add(name);
    if (row.status() != Status.OK) {
      line.also("doubted");
      name.add(footnote(Words.status(row.status()) + "; see the flagged measurements"));
    }
    for (int i = 0; i < choices.size(); i++) {
      List<Answer.Pick> picks = choices.get(i).picks();
      if (!picks.isEmpty() && picks.getFirst().variant().equals(row.name())) {
        line.also("picked");
        name.add(badge(i));
      }
    }
    if (row.loses().broken()) { // nobody may compare the speed of such a log
      name.add(footnote("loses more than it promises"));
      line.also("struck").add(Element.of("td", "rate")).add(Element.of("td"));
    } else {
      line.add(rate(row)).add(latency(row));
    }
    Stream.of(row.loses().processCrash(), row.loses().powerLoss())
        .forEach(it -> line.add(loss(it.label(), it)));
    return line.add(loss(row.loses().mayFail().label(), row.loses().mayFail().loss()));
  }

  private Element rate(Tradeoff row) {
    Element drawing = rates.grid();
    Double rate = row.perSecond();
    PairedRatio ratio = row.ratio();
    if (rate != null) {
      drawing.add(rates.span("length", 0, rate));
      if (row.interval() != null) {
        drawing.add(rates.span("median", row.interval().low(), row.interval().high()));
      }
    }
    String missing = rate == null || table.reference() == null ? "" : "no shared block";
    String unpaired = row.isReference() ? "1× (base)" : missing;
    return Element.of("td", "rate")
        .add(drawing)
        .add(Html.text("strong", row.status().sign().strip() + Quantities.rate(rate)))
        .add(Html.text("span", "ratio", ratio == null ? unpaired : ratio.words()))
        .add(
            hasLimits()
                ? List.of(Html.text("span", "limit", row.limit() == null ? "" : row.limit().cell()))
                : List.of());
  }

  private Element latency(Tradeoff row) {
    Element drawing = times.grid();
    Long p50Ns = p50Ns(row);
    Long p99Ns = tail.ns(row);
    if (p50Ns != null && p99Ns != null) {
      drawing.add(times.span("stem", p50Ns.doubleValue(), p99Ns.doubleValue()));
    }
    if (p50Ns != null) {
      drawing.add(times.dot("mark hollow", p50Ns.doubleValue()));
    }
    if (p99Ns != null) {
      drawing.add(times.dot("mark", p99Ns.doubleValue()));
    }
    Element high = Html.text("span", "p99", Quantities.time(p99Ns));
    if (p99Ns == null && row.summary().latency().maxNs() != null) {
      high.add(footnote("too few " + table.operation() + "s for a p99"));
    }
    return Element.of("td", "latency")
        .add(Html.text("span", "p50", Quantities.time(p50Ns)))
        .add(drawing)
        .add(high);
  }

  private boolean hasLimits() {
    return table.rows().stream().anyMatch(row -> row.limit() != null);
  }

  private boolean hasLone() {
    return table.rows().stream().anyMatch(row -> row.lone() != null);
  }

  private Long p50Ns(Tradeoff row) {
    return hasLone() ? row.loneP50Ns() : row.summary().latency().p50Ns();
  }

  /** Only a tested loss gets the colour of its extent. */
  private Element loss(String label, RowLoss loss) {
    Labelled kind = loss.check() == RowLoss.Check.CONFIRMED ? loss.extent() : loss.check();
    Element text = Html.text("span", Wrapping.unbroken(label).replace("/", "/\u200b"));
    loss.footnote().ifPresent(it -> text.add(footnote(it)));
    return Element.of("td", "loss " + kind.label()).add(text);
  }

  private Element footnote(String text) {
    if (!footnotes.contains(text)) {
      footnotes.add(text);
    }
    return letter(footnotes.indexOf(text));
  }

  /** A digit would read as an exponent, or as a choice. */
  private static Element letter(int footnote) {
    return Html.text("sup", Character.toString('a' + footnote));
  }

  private String reading() {
    String operation = table.operation();
    return Phrases.joined(
        " ",
        Phrases.joined(", ", table.load().loadWords(), table.work().records())
            + "; the latency axis is logarithmic.",
        table.rows().stream().anyMatch(row -> row.interval() != null)
            ? "The line on a bar is the rate's 95% confidence interval."
            : "",
        table.rows().stream()
            .filter(Tradeoff::isReference)
            .map(row -> "Ratios are to " + row.title() + ".")
            .findFirst()
            .orElse(""),
        tail == Tail.CLIENT
            ? "The client p99 is corrected for coordinated omission, so that stalls count."
            : "",
        "Losses are of acknowledged %ss.".formatted(operation),
        TableKey.limits(table.rows()).orElse(""),
        names.replicated()
            ? "A crash or power loss hits all replicas. A failed machine stays down or reboots."
            : "",
        TableKey.failureEffects(table.rows()));
  }
}
