package org.ackmark.bench.input;

import java.io.StringReader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.input.YamlNode.Entry;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.input.YamlNode.Sequence;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses YAML text into {@link YamlNode}s. Does not infer types, so {@code off} remains a string.
 * Rejects anchors and tags, which also rules out cyclic nodes. Not thread-safe; single use.
 */
public record YamlReader(String file, String noun) {
  private static final int MAX_DEPTH = 50;

  /**
   * Reads a file that consists of one mapping. Blocks only while it reads.
   *
   * @param noun the kind of file, for error messages
   * @throws UsageException if the file is missing, or is not a mapping
   */
  public static Mapping read(Path file, String noun) {
    return read(file.toString(), noun, TextFile.read(file, noun));
  }

  /** Reads a text that consists of one mapping; messages call it {@code title}. */
  public static Mapping read(String title, String noun, String text) {
    return new YamlReader(title, noun).mapping(text);
  }

  /** Reads a file that is in the jar beside that class. */
  public static Mapping bundled(Class<?> beside, String name, String noun) {
    URL file = beside.getResource(name);
    return read(name, noun, Uncheck.get(() -> IOUtils.toString(file, StandardCharsets.UTF_8)));
  }

  private Mapping mapping(String text) {
    Node root = composed(text);
    if (root == null) {
      throw new UsageException(SourceLocation.of(file), "the " + noun + " is empty");
    }
    return node(root).mapping("a " + noun);
  }

  private Node composed(String text) {
    LoaderOptions limits = new LoaderOptions();
    limits.setNestingDepthLimit(MAX_DEPTH);
    try {
      return new Yaml(limits).compose(new StringReader(text));
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
      String context = e.getContext() == null ? "" : e.getContext() + ", ";
      boolean odd = // the parser reports an error in a key only in the next line
          text.lines().skip(Math.max(0, line - 1)).limit(2).anyMatch(l -> l.contains("\u00a0"));
      throw new UsageException(
          place(e.getProblemMark()),
          odd
              ? "this or the previous line contains a no-break space, perhaps copied from a web"
                  + " page; replace it with a normal space"
              : "invalid YAML: " + oneLine(context + e.getProblem()));
    } catch (YAMLException e) {
      throw new UsageException(
          SourceLocation.of(file),
          e.getMessage().startsWith("Nesting Depth")
              ? "lists and mappings are nested more than " + MAX_DEPTH + " deep"
              : "invalid YAML: " + oneLine(e.getMessage()));
    }
  }

  private YamlNode node(Node node) {
    refuseAnchorAndTag(node);
    return switch (node) {
      case ScalarNode scalar -> new Scalar(place(scalar), scalar.getValue());
      case SequenceNode list -> {
        requireClearCommas(list, list.getValue());
        yield new Sequence(place(list), list.getValue().stream().map(this::node).toList());
      }
      case MappingNode mapping -> new Mapping(place(mapping), entries(mapping));
      default ->
          throw new UsageException(
              place(node), "this YAML element is not a value, a list or a mapping");
    };
  }

  /** The parser drops the spaces after commas, so they are restored from the positions. */
  private void requireClearCommas(Node where, List<Node> items) {
    StringBuilder typed = new StringBuilder();
    int end = -1;
    for (Node item : items) {
      if (end >= 0) {
        typed.append(item.getStartMark().getIndex() == end + 1 ? "," : ", ");
      }
      typed.append(
          item instanceof ScalarNode scalar
                  && scalar.isPlain()
                  && scalar.getValue().matches("\\+?[0-9][^,]*")
              ? scalar.getValue()
              : "?");
      end = item.getEndMark().getIndex();
    }
    ListCommas.requireOneReading(place(where), typed.toString());
  }

  private void refuseAnchorAndTag(Node node) {
    if (node.getAnchor() != null) {
      throw new UsageException(
          place(node), "anchors such as '&" + node.getAnchor() + "' are not supported");
    }
    if (!node.getTag().getValue().startsWith(Tag.PREFIX)) {
      throw new UsageException(
          place(node), "tags such as '" + node.getTag().getValue() + "' are not supported");
    }
  }

  private Map<String, Entry> entries(MappingNode mapping) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    Node before = null;
    for (NodeTuple tuple : mapping.getValue()) {
      if (before != null) { // in {writers: 1,024}, the parser takes 024 for a key
        requireClearCommas(before, List.of(before, tuple.getKeyNode()));
      }
      before = tuple.getValueNode();
      Scalar key = key(tuple.getKeyNode());
      Entry first =
          entries.putIfAbsent(key.text(), new Entry(key.place(), node(tuple.getValueNode())));
      if (first != null) {
        throw new UsageException(
            key.place(),
            "key '%s' was already given in line %s".formatted(key.text(), first.keyPlace().line()));
      }
    }
    return entries;
  }

  private Scalar key(Node node) {
    if (node(node) instanceof Scalar scalar) {
      return scalar;
    }
    throw new UsageException(place(node), "a key must be plain text");
  }

  private SourceLocation place(Node node) {
    return place(node.getStartMark());
  }

  private SourceLocation place(Mark mark) {
    return mark == null
        ? SourceLocation.of(file)
        : new SourceLocation(file, mark.getLine() + 1, mark.getColumn() + 1);
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
