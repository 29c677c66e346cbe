package org.ackmark.results.ci;

import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Outcome;
import org.ackmark.results.compare.Side;
import org.ackmark.results.environment.MachineLines;
import org.ackmark.results.export.PointName;

/**
 * Writes the result of a regression check as JUnit XML, for CI servers such as Jenkins and GitLab.
 * The file contains one test suite, whose properties describe the machine.
 *
 * <p>Each benchmark is one test case. A regression is reported as a test failure, a failed or
 * missing benchmark as an error, and an inconclusive benchmark as skipped.
 *
 * <p>A final test case holds the overall verdict. It is reported as an error if the check failed or
 * was inconclusive. Without this case, a suite in which every benchmark was skipped would appear to
 * pass.
 *
 * <p>The XML satisfies the schemas of both Surefire and Jenkins' xUnit plugin. The {@code time}
 * attribute is always 0, and is written only because the schemas require it.
 */
public final class JUnitReport {
  private static final String VERDICT = "verdict of all";

  private final XMLStreamWriter xml;
  private final GateResult result;

  private JUnitReport(XMLStreamWriter xml, GateResult result) {
    this.xml = xml;
    this.result = result;
  }

  public static String render(GateResult result) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      new JUnitReport(xml, result).write();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("could not write the JUnit XML to a string", e);
    }
    return text + "\n";
  }

  private void write() throws XMLStreamException {
    List<EvaluatedEffect> judged =
        result.comparisons().stream().flatMap(EvaluatedEffect::of).toList();
    Outcome outcome = result.outcome();
    boolean error = Set.of(Outcome.BROKEN, Outcome.FAILED, Outcome.INCONCLUSIVE).contains(outcome);
    xml.writeStartDocument("UTF-8", "1.0");
    xml.writeStartElement("testsuite");
    attribute("name", "ackmark." + result.profileName());
    attribute("tests", judged.size() + 1);
    attribute("failures", count(judged, Outcome.REGRESSED));
    attribute("errors", count(judged, Outcome.FAILED) + (error ? 1 : 0));
    attribute("skipped", count(judged, Outcome.INCONCLUSIVE));
    attribute("time", 0);
    writeProperties();
    for (EvaluatedEffect effect : judged) {
      String benchmark = effect.effect().point().benchmark();
      writeCase(name(effect), benchmark, effect.outcome(), effect.sentence());
    }
    if (error) {
      writeCase(
          VERDICT, "gate", "error", outcome.name().toLowerCase(Locale.ROOT), result.sentence());
    } else {
      writeCase(VERDICT, "gate", "system-out", null, outcome + ": " + result.sentence());
    }
    xml.writeEndElement();
    xml.writeEndDocument();
  }

  private void writeProperties() throws XMLStreamException {
    xml.writeStartElement("properties");
    for (Map.Entry<String, String> property : properties().entrySet()) {
      xml.writeEmptyElement("property");
      attribute("name", property.getKey());
      attribute("value", property.getValue());
    }
    xml.writeEndElement();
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

  private void writeCase(String name, String className, Outcome outcome, String text)
      throws XMLStreamException {
    switch (outcome) {
      case BROKEN, FAILED -> writeCase(name, className, "error", "failed", text);
      case REGRESSED -> writeCase(name, className, "failure", "regressed", text);
      case INCONCLUSIVE -> writeCase(name, className, "skipped", null, text);
      case IMPROVED, SAME -> writeCase(name, className, "system-out", null, text);
    }
  }

  /** Returns a case name that is stable across runs. It names the arm only if there are several. */
  private String name(EvaluatedEffect judged) {
    String point = PointName.of(judged.effect().point());
    return result.comparisons().size() == 1
        ? point
        : judged.comparison().candidate().name() + ": " + point;
  }

  /** Writes a case that holds one element; {@code type} is null for those that have none. */
  private void writeCase(String name, String className, String element, String type, String text)
      throws XMLStreamException {
    xml.writeStartElement("testcase");
    attribute("name", name);
    attribute("classname", "ackmark." + result.profileName() + "." + className);
    attribute("time", 0);
    xml.writeStartElement(element);
    if (type != null) {
      attribute("type", type);
    }
    if (!element.equals("system-out")) {
      attribute("message", text);
    }
    xml.writeCharacters(writable(text));
    xml.writeEndElement();
    xml.writeEndElement();
  }

  private void attribute(String name, Object value) throws XMLStreamException {
    xml.writeAttribute(name, writable(value.toString()));
  }

  private static int count(List<EvaluatedEffect> judged, Outcome outcome) {
    return (int) judged.stream().filter(effect -> effect.outcome() == outcome).count();
  }

  private static String writable(String text) {
    StringBuilder writable = new StringBuilder();
    text.codePoints().map(c -> inXml(c) ? c : '?').forEach(writable::appendCodePoint);
    return writable.toString();
  }

  /** Returns whether XML 1.0 allows the character (production Char), even as a reference. */
  private static boolean inXml(int c) {
    return c == '\t'
        || c == '\n'
        || c == '\r'
        || c >= 0x20 && c <= 0xd7ff
        || c >= 0xe000 && c <= 0xfffd
        || c >= 0x10000;
  }
}
