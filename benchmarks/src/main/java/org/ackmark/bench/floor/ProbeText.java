package org.ackmark.bench.floor;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;

/**
 * Formats the disk probe's write-and-sync latencies to fit one terminal screen. The descriptions of
 * the I/O methods are omitted if the terminal is narrower than 100 columns.
 */
record ProbeText(ProbeResult result, TableStyle style, Document text) {
  private static final int FULL_WIDTH = 100;

  static String render(
      MeasuredDirectory directory, SyncPath path, ProbeResult result, TableStyle style) {
    ProbeText screen = new ProbeText(result, style, new Document());
    screen.text.paragraph(directory.path().toString());
    screen.text.paragraph(directory.describe());
    screen.text.line("");
    int usualBytes = screen.usualSizeBytes();
    screen.methods(usualBytes);
    screen.sizes();
    screen.depths(usualBytes);
    screen.text.line("");
    ProbeVerdict.sentences(directory, path, result)
        .forEach(sentence -> screen.text.beside("- ", sentence));
    return screen.text.render(style);
  }

  private int usualSizeBytes() {
    List<Integer> sizes = distinct(ProbePoint::sizeBytes);
    return sizes.contains(ProbePlan.USUAL_SIZE_BYTES)
        ? ProbePlan.USUAL_SIZE_BYTES
        : sizes.getFirst();
  }

  private List<Integer> distinct(Function<ProbePoint, Integer> parameter) {
    return result.points().stream().map(parameter).distinct().sorted().toList();
  }

  private void methods(int sizeBytes) {
    List<ProbePoint> points =
        Stream.of(ProbeMethod.values())
            .flatMap(m -> result.points().stream().filter(p -> p.method().equals(m.label())))
            .filter(p -> p.sizeBytes() == sizeBytes && p.queueDepth() == 1)
            .toList();
    Columns<ProbePoint> columns =
        Columns.of(points.stream().filter(p -> p.skipped() == null).toList())
            .text(Quantities.size(sizeBytes) + ", one by one", ProbePoint::method);
    if (style.width() >= FULL_WIDTH) {
      columns.text("", p -> ProbeMethod.labelled(p.method()).orElseThrow().words());
    }
    text.table(
        columns
            .number("mean", ProbeText::mean)
            .number("p50", p -> Quantities.time(p.latency().p50Ns()))
            .number("p99", p -> Quantities.time(p.latency().p99Ns()))
            .number("max", p -> Quantities.time(p.latency().maxNs()))
            .number("writes/s", p -> Quantities.rate(p.opsPerSecond()))
            .number("device", "flushes", p -> Quantities.ratio(p.deviceFlushesPerSync())));
    points.stream()
        .filter(p -> p.skipped() != null)
        .forEach(p -> text.paragraph(p.method() + " skipped: " + p.skipped()));
    text.paragraph(
        "device flushes: per write, from the kernel's counter; n/a: unknown, or too few writes");
  }

  private static String mean(ProbePoint point) {
    return Quantities.time(1e9 / point.opsPerSecond());
  }

  private void sizes() {
    compare(
        "mean by size",
        distinct(ProbePoint::sizeBytes),
        Quantities::size,
        (method, size) -> result.measured(method, size, 1).map(ProbeText::mean));
  }

  private void depths(int sizeBytes) {
    compare(
        "writes/s, in flight:",
        distinct(ProbePoint::queueDepth),
        String::valueOf,
        (method, depth) ->
            result.measured(method, sizeBytes, depth).map(p -> Quantities.rate(p.opsPerSecond())));
  }

  /** Adds a table of the methods that were measured with at least two of the values. */
  private void compare(
      String title,
      List<Integer> values,
      Function<Integer, String> head,
      BiFunction<ProbeMethod, Integer, Optional<String>> cell) {
    if (values.size() < 2) {
      return;
    }
    Columns<ProbeMethod> columns =
        Columns.of(
                Stream.of(ProbeMethod.values())
                    .filter(
                        m -> values.stream().filter(v -> cell.apply(m, v).isPresent()).count() > 1)
                    .toList())
            .text(title, ProbeMethod::label);
    values.forEach(value ->
        columns.number(
            head.apply(value), method -> cell.apply(method, value).orElse(Quantities.NONE)));
    text.line("");
    text.table(columns);
  }
}
