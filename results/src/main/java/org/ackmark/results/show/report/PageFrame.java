package org.ackmark.results.show.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.show.report.svg.Element;

/**
 * The HTML template shared by all report pages, with the Content Security Policy, style sheet and
 * script.
 */
record PageFrame(String title, String toolVersion) {
  private static final String STYLE_SHEET = resource("report.css");
  private static final String SCRIPT = resource("report.js");

  /** Forbids loading anything, and allows only this style sheet and this script. */
  private static final String POLICY =
      "default-src 'none'; style-src '%s'; script-src '%s'; base-uri 'none'; form-action 'none'"
          .formatted(hash(STYLE_SHEET), hash(SCRIPT));

  String render(Element header, List<Element> sections, Element footer) {
    Element head =
        Element.of("head")
            .add(Element.of("meta").with("charset", "utf-8"))
            .add(meta("name", "viewport", "width=device-width, initial-scale=1"))
            .add(meta("name", "color-scheme", "light dark"))
            .add(meta("name", "generator", "ackmark " + toolVersion))
            .add(meta("http-equiv", "Content-Security-Policy", POLICY))
            .add(Html.text("title", title))
            .add(Element.of("style").text(STYLE_SHEET));
    Element body =
        Element.of("body")
            .add(Html.link("#results", "Skip to the results").with("class", "skip"))
            .add(header)
            .add(Element.of("main").add(sections))
            .add(footer)
            .add(Html.text("div", "tip", "").with("role", "status").with("aria-live", "polite"))
            .add(Element.of("script").text(SCRIPT));
    return "<!DOCTYPE html>\n"
        + Element.of("html").with("lang", "en").add(head).add(body).render()
        + "\n";
  }

  /** Returns the header of a page, to which more can be added. */
  static Element header(String heading) {
    return Element.of("header")
        .add(
            Element.of("p", "brand")
                .add(Html.text("span", "Ackmark"))
                .add(Element.of("span", "tools")))
        .add(Html.text("h1", heading).with("id", "results"));
  }

  static Element footer(Element details) {
    return Element.of("footer").add(Html.text("h2", "Run details")).add(details);
  }

  private static Element meta(String kind, String name, String content) {
    return Element.of("meta").with(kind, name).with("content", content);
  }

  private static String resource(String name) {
    try (InputStream in = PageFrame.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("resource " + name + " is missing from the class path");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String hash(String text) {
    byte[] digest = Fingerprint.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }
}
