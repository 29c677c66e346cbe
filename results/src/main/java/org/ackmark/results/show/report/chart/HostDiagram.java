package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Plot;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.table.HostTable;

/** A box for each host, with a line from the leader to each follower. It has no axes. */
record HostDiagram(String title, Summary row) implements Plot {
  private static final double HEAD = 28;
  private static final double LINE = 16;
  private static final double PAD = 10;
  private static final double BOX_HEIGHT = 3 * LINE + PAD + 4;
  private static final double STEP = BOX_HEIGHT + LINE + 14;
  private static final double TRUNK = 24;

  @Override
  public List<Axis> axes() {
    return List.of();
  }

  @Override
  public double height(double width) {
    return HEAD + row.hosts().size() * STEP;
  }

  @Override
  public void draw(Canvas canvas, Frame place) {
    List<HostUse> hosts = row.hosts();
    Frame leader = place.between(HEAD, 0).high(BOX_HEIGHT);
    double x = leader.left() + PAD;
    canvas.title(place, title);
    host(hosts.getFirst(), leader, canvas);
    for (int i = 1; i < hosts.size(); i++) {
      Frame box = leader.within(TRUNK, 0).at(leader.top() + i * STEP);
      double y = box.top() + BOX_HEIGHT / 2;
      canvas.line(wire(hosts.getFirst()), x, Math.max(leader.bottom(), y - STEP), x, y);
      canvas.line(wire(hosts.get(i)), x, y, box.left(), y);
      link(hosts.get(i), box, canvas);
      host(hosts.get(i), box, canvas);
    }
  }

  private boolean limitsByLink(HostUse host) {
    return HostTable.isNamed(host, row.limit())
        && Set.of(Limit.Cause.NETWORK, Limit.Cause.LINK_BANDWIDTH).contains(row.limit().cause());
  }

  private String wire(HostUse host) {
    return limitsByLink(host) ? "silent" : host.problem() == null ? "found" : "frontier";
  }

  private void link(HostUse host, Frame box, Canvas canvas) {
    String words =
        Phrases.joined(
            ", ",
            part("%s/s", host.linkBytesPerSecond(), bytes -> Quantities.size(Math.round(bytes))),
            part("%s full", host.linkPercent(), HostTable::percent),
            part("round trip %s", host.roundTripNs(), Quantities::time));
    canvas.text(
        limitsByLink(host) ? "undone" : "quiet",
        box.left(),
        box.top() - 6,
        Labels.fitted(words, box.width()));
  }

  private void host(HostUse host, Frame box, Canvas canvas) {
    boolean named = HostTable.isNamed(host, row.limit());
    boolean tinted = host.problem() != null || (named && !limitsByLink(host));
    canvas.box(tinted ? "tinted" : "band", box.left(), box.top(), box.width(), box.height());
    String name = host.host() + (host.equals(row.hosts().getFirst()) ? " (leader)" : "");
    List<String> lines =
        List.of(
            named ? name + ": " + row.limit().cause().words() : name,
            host.problem() != null
                ? host.problem()
                : Phrases.joined(
                    ", ",
                    part("sync %s", host.syncNs(), Quantities::time),
                    part("disk %s", host.diskBusyPercent(), HostTable::percent),
                    part("CPU %s", host.cpuPercent(), HostTable::percent)),
            Phrases.joined(
                ", ",
                part("reply %s", host.replyNs(), Quantities::time),
                part("lag %s", host.lagRecords(), lag -> Quantities.number(Math.round(lag)))));
    for (int i = 0; i < lines.size(); i++) {
      String style = i > 0 ? "quiet" : named ? "undone" : "best";
      if (!lines.get(i).isEmpty()) {
        canvas.text(
            style,
            box.left() + PAD,
            box.top() + (i + 1) * LINE + 3,
            Labels.fitted(lines.get(i), box.width() - 2 * PAD));
      }
    }
  }

  private static String part(String form, Double value, Function<Double, String> words) {
    return value == null ? "" : form.replace("%s", words.apply(value));
  }
}
