package org.ackmark.results.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTest {
  private static Document everywhere(String text) {
    return new Document()
        .heading(text)
        .paragraph(text)
        .strong(text)
        .beside(text + " ", text)
        .table(
            Columns.of(List.of(text))
                .grouped(it -> it)
                .preceded(it -> it)
                .text(text, it -> it)
                .sentence("", it -> it));
  }

  @Test
  void shouldNotLetATextControlTheTerminal() {
    String hostile = "a\u001b[2J\r\u009b\u202eb";
    String text = everywhere(hostile).line(hostile).render(TableStyle.plain());
    assertTrue(text.contains("a [2J"), text);
    assertFalse(text.matches("(?s).*[\\p{Cc}\\p{Cf}&&[^\\n]].*"), text);
    assertTrue(everywhere("a").render(new TableStyle(true, true, 80)).contains("\u001b[1m"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a|b",
        "<img src=x>",
        "[a](b)",
        "https://a.example",
        "www.a.example",
        "`a`",
        "a\n# b",
        "@a.example"
      })
  void shouldNotLetATextBecomeMarkdown(String markup) {
    String text = Markdown.render(everywhere("x" + markup));
    assertFalse(text.contains(markup), text);
  }

  @Test
  void shouldNotBeginAListButLeavePlainTextAlone() {
    Document text = new Document().paragraph("- a").paragraph("1. b").paragraph("1.5 ms: a-b");
    assertEquals("\\- a\n\n1\\. b\n\n1.5 ms: a-b\n", Markdown.render(text));
  }

  @Test
  void shouldNotLetACommandEndItsFence() {
    assertEquals("~~~\n```\n~~~\n", Markdown.render(new Document().line("```")));
  }

  @Test
  void shouldSplitAWideTableOnlyForATerminal() {
    Document wide =
        Columns.of(List.of("row"))
            .text("name", it -> it)
            .text("a", _ -> "a".repeat(40))
            .number("b", _ -> "1".repeat(40))
            .continued(1);
    assertEquals(
        2,
        wide.lines(TableStyle.plain().withWidth(60)).stream()
            .filter(it -> it.startsWith("row"))
            .count());
    assertTrue(Markdown.render(wide).startsWith("| name | a | b |\n|---|---|--:|\n| row | a"));
  }
}
