package org.ackmark.results.show.report;

import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.results.judge.summary.DiskSpread;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.environment.Cpu;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.model.environment.Target;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;

/**
 * Renders the report section on test conditions: the scope and reliability of the measurements, the
 * machine, and warnings from {@code ackmark doctor}.
 */
final class TrustSection {
  /** The section's id in links. */
  static final String ID = "conditions";

  private TrustSection() {}

  static Element section(List<RunView> runs) {
    return Html.section(ID, "Test conditions", "The run and its machine")
        .add(Html.beside(runs, true, (run, _) -> parts(run)));
  }

  private static List<Element> parts(RunView run) {
    Element warnings = warnings(run);
    return List.of(
        verdict(run),
        run.environment()
            .map(TrustSection::machine)
            .orElseGet(() -> Html.text("p", "quiet", "No machine information is available.")),
        warnings.empty()
            ? Html.text(
                "p", "quiet", "The environment checks (ackmark doctor) reported no warnings.")
            : Element.of("div", "doctor")
                .add(Html.text("h3", "Warnings from ackmark doctor"))
                .add(warnings));
  }

  private static Element verdict(RunView view) {
    RunNotes verdict = new RunNotes(view);
    Element strip = Html.verdict(verdict.word(), verdict.careful());
    strip.add(Html.text("p", verdict.measured()));
    strip.add(Html.text("p", String.join(" ", verdict.certainty())));
    DiskSpread.of(view.observations())
        .ifPresent(disk -> strip.add(Html.text("p", disk.sentence())));
    view.gaps().forEach(gap -> strip.add(Html.text("p", "gap", "Not in this report: " + gap)));
    return strip;
  }

  private static Element machine(Environment environment) {
    Element facts = Html.facts();
    Cpu cpu = environment.cpu();
    Kernel kernel = environment.kernel();
    fact(
        facts,
        "Processor",
        cpu.model(),
        cpu.threads() + " threads",
        environment.pinnedThreads().map(it -> it + " allowed").orElse(null),
        cpu.architecture(),
        cpu.governor());
    fact(facts, "Kernel", kernel.name() + " " + kernel.release(), kernel.virtualization());
    for (Target target : environment.targets()) {
      String disk =
          target.devices().stream().map(TrustSection::device).collect(Collectors.joining("; on "));
      fact(facts, "Disk", disk.isEmpty() ? "not known" : disk);
      fact(facts, "File system", target.fileSystem(), String.join(", ", target.mountOptions()));
    }
    fact(facts, "Memory", Quantities.size(environment.memory().totalBytes()));
    fact(facts, "Java", environment.jdk().version(), environment.jdk().vendor());
    environment
        .followers()
        .forEach((node, host) -> {
          HostLink link = host.link();
          if (link != null) {
            String roundTrip = "round trip " + Quantities.time(link.roundTripNs());
            fact(facts, "Link to " + node, link.ends(), roundTrip, link.bandwidth());
          }
        });
    return facts;
  }

  private static void fact(Element facts, String term, String... parts) {
    Html.fact(facts, term, Phrases.joined(", ", parts));
  }

  private static String device(Device device) {
    return Phrases.joined(
        ", ",
        device.name() + " (" + device.kind() + ")",
        device.model(),
        device.sizeBytes() == null ? null : Quantities.size(device.sizeBytes()),
        device.writeCache() == null ? null : "cache " + device.writeCache(),
        device.fua() == null ? null : device.fua() ? "FUA" : "no FUA",
        device.scheduler());
  }

  private static Element warnings(RunView view) {
    Element list = Element.of("ul", "warnings");
    for (Finding finding : new RunNotes(view).warnings()) {
      Element item =
          Element.of("li")
              .add(Html.text("strong", finding.title()))
              .text(" ")
              .add(Html.text("span", "quiet", finding.id() + ": " + finding.evidence()));
      if (finding.fix() != null) {
        item.add(Html.text("p", Words.sentence(finding.fix()) + "."));
      }
      list.add(item);
    }
    return list;
  }
}
