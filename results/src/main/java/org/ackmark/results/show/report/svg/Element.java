package org.ackmark.results.show.report.svg;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An HTML or SVG element: a name, attributes and content, in the order in which they were added.
 * Every text and value is escaped, so text from a file cannot become markup. The result is
 * well-formed XML that HTML parsers read the same way. Not thread-safe.
 */
public final class Element {
  private static final Set<String> VOID = Set.of("meta", "br", "col", "input");

  /** HTML does not unescape the text of these elements, so it must not contain an end tag. */
  private static final Set<String> RAW = Set.of("script", "style");

  private static final char REPLACEMENT = '\ufffd';

  private final String name;
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final List<Object> content = new ArrayList<>();

  private Element(String name) {
    this.name = name;
  }

  public static Element of(String name) {
    return new Element(name);
  }

  public static Element of(String name, String cssClass) {
    return new Element(name).with("class", cssClass);
  }

  public Element with(String attribute, String value) {
    attributes.put(attribute, value);
    return this;
  }

  public Element also(String cssClass) {
    attributes.merge("class", cssClass, (before, more) -> before + " " + more);
    return this;
  }

  /** Sets an attribute to a length or position in pixels. */
  public Element with(String attribute, double pixels) {
    return with(attribute, SvgPath.text(pixels));
  }

  /** Adds a tooltip, which the pointer and the arrow keys can reach, unless it is null. */
  public Element tooltip(String text) {
    return text == null ? this : with("data-mark", "").add(of("title").text(text));
  }

  public Element text(String text) {
    content.add(text);
    return this;
  }

  public Element add(Element child) {
    content.add(child);
    return this;
  }

  public Element add(List<Element> children) {
    content.addAll(children);
    return this;
  }

  public boolean empty() {
    return content.isEmpty();
  }

  public String render() {
    StringBuilder out = new StringBuilder();
    render(out);
    return out.toString();
  }

  @Override
  public String toString() {
    return render();
  }

  private void render(StringBuilder out) {
    out.append('<').append(name);
    attributes.forEach((key, value) ->
        out.append(' ').append(key).append("=\"").append(escaped(value)).append('"'));
    if (VOID.contains(name)) {
      out.append("/>");
      return;
    }
    out.append('>');
    content.forEach(part -> render(part, out));
    out.append("</").append(name).append('>');
  }

  private void render(Object part, StringBuilder out) {
    switch (part) {
      case Element child -> child.render(out);
      case String text when RAW.contains(name) -> out.append(raw(text));
      default -> out.append(escaped(part.toString()));
    }
  }

  private static String raw(String text) {
    if (text.contains("</") || text.contains("<!--")) {
      throw new IllegalArgumentException("a style sheet or script contains </ or <!--");
    }
    return text;
  }

  /** Escapes text for content and attributes of HTML and XML. */
  private static String escaped(String text) {
    if (text.chars().allMatch(Element::harmless)) {
      return text;
    }
    StringBuilder safe = new StringBuilder(text.length() + 16);
    text.codePoints().forEach(point -> append(safe, point));
    return safe.toString();
  }

  /** Returns whether a character needs no escaping, as in most of a page. */
  private static boolean harmless(int character) {
    return character >= ' ' && character < 0x7f && "&<>\"'".indexOf(character) < 0;
  }

  private static void append(StringBuilder safe, int point) {
    switch (point) {
      case '&' -> safe.append("&amp;");
      case '<' -> safe.append("&lt;");
      case '>' -> safe.append("&gt;");
      case '"' -> safe.append("&quot;");
      case '\'' -> safe.append("&#39;");
      default -> safe.appendCodePoint(allowed(point) ? point : REPLACEMENT);
    }
  }

  /** Returns whether XML 1.0 allows a code point and it is not a bidirectional control. */
  private static boolean allowed(int point) {
    boolean control = point < 0x20 && point != '\t' && point != '\n' && point != '\r';
    boolean unpaired = point >= 0xd800 && point <= 0xdfff;
    boolean turning = (point >= 0x202a && point <= 0x202e) || (point >= 0x2066 && point <= 0x2069);
    boolean none = point == 0xfffe || point == 0xffff || (point >= 0x7f && point <= 0x9f);
    return !control && !unpaired && !turning && !none;
  }
}
