package org.ackmark.bench.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.process.TerminalSize;

/** Emulates a terminal, with the lines that have scrolled out of it. */
final class Screen {
  private static final Pattern TOKEN = Pattern.compile("(?s)\u001b\\[(\\??[0-9]*)(.)|.");

  private final TerminalSize size;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(bytes, true, UTF_8);
  private final List<StringBuilder> lines = new ArrayList<>(List.of(new StringBuilder()));
  private int top;
  private int row;
  private int column;
  private boolean wraps = true;

  Screen(TerminalSize size) {
    this.size = size;
  }

  PrintStream stream() {
    return stream;
  }

  /** Returns all that a user can scroll to, without empty lines at the end. */
  List<String> lines() {
    for (Matcher token = TOKEN.matcher(bytes.toString(UTF_8)); token.find(); ) {
      if (token.group(2) == null) {
        put(token.group().charAt(0));
      } else {
        escape(token.group(1), token.group(2));
      }
    }
    bytes.reset();
    return String.join("\n", lines).stripTrailing().lines().toList();
  }

  private void escape(String argument, String command) {
    switch (command) {
      case "A" -> row = Math.max(top, row - Integer.parseInt(argument));
      case "K" -> lines.get(row).setLength(column);
      case "J" -> {
        lines.get(row).setLength(column);
        lines.subList(row + 1, lines.size()).clear();
      }
      case "h", "l" -> wraps = command.equals("h");
      default -> throw new AssertionError("unknown escape " + argument + command);
    }
  }

  private void put(char letter) {
    if (letter == '\r') {
      column = 0;
    } else if (letter == '\n') {
      nextLine();
    } else {
      if (column == size.columns() && wraps) {
        nextLine();
      }
      column = Math.min(column, size.columns() - 1);
      lines.get(row).replace(column, column + 1, String.valueOf(letter));
      column++;
    }
  }

  private void nextLine() {
    column = 0;
    if (++row == lines.size()) {
      lines.add(new StringBuilder());
    }
    top = Math.max(top, row - size.lines() + 1);
  }
}
