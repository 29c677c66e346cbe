package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every relative link of every Markdown page leads to a file, and to its heading. */
class PageLinksTest {
  private static final Path ROOT = Path.of("..");
  private static final List<String> MODULES = List.of("benchmarks", "quorum", "results", "wal");

  /** Folders that builds and runs write. */
  private static final Set<String> GENERATED = Set.of("target", "runs", "ackmark-data");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  /** The file and the anchor of a link without a scheme; either may be empty. */
  private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#]*)#?([^)]*)\\)");

  @Test
  void shouldNotLinkToAMissingFileOrHeading() throws IOException {
    List<Path> pages = pages();
    assertTrue(pages.contains(ROOT.resolve("README.md")), pages::toString);
    assertTrue(pages.contains(ROOT.resolve("benchmarks/docs/commands.md")), pages::toString);

    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + ": " + link));
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void shouldReportAMissingFileOrHeading(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("other.md"), "# N, R and `W`?\n## Twice\n## Twice\n");
    Path page =
        Files.writeString(
            folder.resolve("page.md"),
            """
            # Top
            [a](other.md) [b](other.md#n-r-and-w) [c](other.md#twice-1) [d](#top) [e](https://a.invalid)
            [f](gone.md) ![g](gone.png) [h](other.md#top) [i](other.md#twice-2) [j](#comment)
            ```sh
            # comment
            [k](in-code.md)
            ```
            """);

    assertEquals(
        List.of("gone.md", "gone.png", "other.md#top", "other.md#twice-2", "#comment"),
        brokenLinks(page));
  }

  /** Returns all Markdown pages of the project. */
  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    addPages(ROOT, pages);
    return pages;
  }

  private static void addPages(Path folder, List<Path> pages) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().toList()) {
        String name = entry.getFileName().toString();
        boolean source = folder.equals(ROOT) ? MODULES.contains(name) : !GENERATED.contains(name);
        if (name.endsWith(".md")) {
          pages.add(entry);
        } else if (source && Files.isDirectory(entry)) {
          addPages(entry, pages);
        }
      }
    }
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
      String file = link.group(1);
      String anchor = link.group(2);
      Path target = file.isEmpty() ? page : page.resolveSibling(file);
      if (!Files.exists(target) || (!anchor.isEmpty() && !anchors(target).contains(anchor))) {
        broken.add(anchor.isEmpty() ? file : file + "#" + anchor);
      }
    }
    return broken;
  }

  /** Returns the anchors that GitHub gives the headings; it numbers those that repeat. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    for (MatchResult heading : HEADING.matcher(prose(page)).results().toList()) {
      String words = heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d _-]", "");
      String first = words.replace(' ', '-');
      String anchor = first;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = first + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}
