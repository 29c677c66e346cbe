package org.ackmark.bench.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A page of events from Linux 7.3 on x86-64, with their formats. A program created a file with a
 * quote, a line break and a euro sign in its name, wrote 6 bytes at 4096, slept for 0.3 s, gave the
 * file a name of 200 bytes, and started a child that ended at once.
 */
final class RecordedPage {
  static final int THREAD = 15750;
  static final int CHILD = 15863;

  private RecordedPage() {}

  static byte[] bytes() throws IOException {
    return HexFormat.of().parseHex(text("page.hex").replace("\n", ""));
  }

  static String formats() throws IOException {
    return text("formats.txt");
  }

  static PageDecoder decoder() throws IOException {
    return new PageDecoder(
        Pattern.compile("(?m)^(?=name: )")
            .splitAsStream(formats())
            .map(EventFormat::parse)
            .toList(),
        Architecture.X86_64);
  }

  private static String text(String name) throws IOException {
    try (InputStream in = RecordedPage.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
