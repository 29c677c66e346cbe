package org.ackmark.results.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.ackmark.results.environment.Device;
import org.ackmark.results.environment.Environment;
import org.ackmark.results.environment.Target;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Removes sensitive text from result files: secrets, serial numbers, host names, user names, and
 * the paths of the home, JDK and benchmark directories. Each is replaced by a placeholder such as
 * {@code <home>}.
 *
 * <p>Host and user names are not replaced in fields that hold only predefined values. For example,
 * a host might be named {@code sync}, which is also the name of a log variant. The variant name
 * must stay readable.
 *
 * <p>Immutable and thread-safe.
 */
public final class Redactor {
  private static final Redactor NONE = new Redactor(false, List.of(), List.of());

  /** Fields whose texts come from this project, from JMH or from the kernel's own vocabulary. */
  private static final Set<String> VOCABULARY =
      Set.of(
          """
          benchmark variant guarantee crashClass codeVersion threadKind status method severity
          id arm histogram profileName schemaVersion toolVersion fingerprint commit startedAt
          endedAt takenAt kind fileSystem writeCache scheduler driver architecture mode
          scoreUnit jmhVersion jdkVersion vmName vmVersion warmupTime measurementTime
          ending waited cause blocks disturbedBy fact
          """
              .split("\\s+"));

  private static final Set<String> SERIAL_FIELDS = Set.of("serial", "serialNumber", "wwn", "uuid");
  private static final String TEMPORARY = "-Djava.io.tmpdir="; // the launcher passes TMPDIR so
  private static final Pattern JVM_BINARY = Pattern.compile("^.*[/\\\\]bin[/\\\\](java[.\\w]*)$");

  private final boolean active;
  private final List<Rule> paths;
  private final List<Rule> names;

  private Redactor(boolean active, List<Rule> paths, List<Rule> names) {
    this.active = active;
    this.paths = List.copyOf(paths);
    this.names = List.copyOf(names);
  }

  /** Returns a redactor that hides nothing. */
  public static Redactor none() {
    return NONE;
  }

  /** Returns a redactor that hides this process's user, directories, JDK and host. */
  public static Redactor standard() {
    Redactor redactor =
        patternsOnly()
            .hiding(Path.of(System.getProperty("user.home")), "home")
            .hiding(Path.of(System.getProperty("user.dir")), "cwd")
            .hiding(Path.of(System.getProperty("java.home")), "jdk")
            .hidingName(System.getProperty("user.name"), "user");
    for (String hostName : hostNames()) {
      redactor = redactor.hidingName(hostName, "host");
    }
    return redactor;
  }

  /** Returns the full and short host names of this machine, without a DNS lookup. */
  private static Set<String> hostNames() {
    Set<String> names = new LinkedHashSet<>();
    for (String name : List.of(System.getenv().getOrDefault("HOSTNAME", ""), kernelName())) {
      if (!name.isBlank()) {
        names.add(name.strip());
        names.add(name.strip().split("\\.", 2)[0]);
      }
    }
    return names;
  }

  private static String kernelName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException _) {
      return "";
    }
  }

  /** Returns a redactor that hides only text that matches a pattern. */
  static Redactor patternsOnly() {
    return new Redactor(true, List.of(), List.of());
  }

  /** Returns a copy that also hides a path: as given, made absolute and with links resolved. */
  public Redactor hiding(Path path, String label) {
    List<Rule> more = new ArrayList<>(paths);
    more.addAll(Rule.forPath(path, label));
    more.sort(Comparator.comparingInt(Rule::length).reversed());
    return new Redactor(active, more, names);
  }

  /** Returns a copy that also hides a name wherever it occurs as a whole word. */
  public Redactor hidingName(String name, String label) {
    List<Rule> more = new ArrayList<>(names);
    more.addAll(Rule.forName(name, label));
    more.sort(Comparator.comparingInt(Rule::length).reversed());
    return new Redactor(active, paths, more);
  }

  /** Returns a copy that also hides the host name, the serial numbers and the target paths. */
  public Redactor hiding(Environment environment) {
    Redactor redactor = hidingName(environment.hostName(), "host");
    for (Target target : environment.targets()) {
      redactor = redactor.hiding(Path.of(target.path()), "target");
      for (Device device : target.devices()) {
        redactor = redactor.hidingName(device.serial(), "serial");
      }
    }
    return redactor;
  }

  public String redact(String text) {
    return active ? Rule.apply(names, withoutPaths(text)) : text;
  }

  public JsonNode redact(JsonNode tree) {
    return active ? redact("", tree) : tree;
  }

  private String withoutPaths(String text) {
    return Rule.apply(Rule.HOMES, Rule.apply(paths, Rule.apply(Rule.FIRST, text)));
  }

  private JsonNode redact(String field, JsonNode node) {
    return switch (node) {
      case ObjectNode object -> redact(object);
      case ArrayNode array -> redact(field, array);
      case StringNode text -> StringNode.valueOf(redact(field, text.stringValue(null)));
      default -> node;
    };
  }

  private JsonNode redact(ObjectNode object) {
    ObjectNode copy = JsonNodeFactory.instance.objectNode();
    object.properties().forEach(e -> copy.set(e.getKey(), redact(e.getKey(), e.getValue())));
    return copy;
  }

  /** Redacts an array. In a command line, an option and its value are separate elements. */
  private JsonNode redact(String field, ArrayNode array) {
    ArrayNode copy = JsonNodeFactory.instance.arrayNode(array.size());
    String before = "";
    for (JsonNode element : array) {
      String label = Rule.labelOfValueAfter(before);
      copy.add(
          label != null && element.isString()
              ? StringNode.valueOf("<" + label + ">")
              : redact(field, element));
      before = element.isString() ? element.stringValue(null) : "";
    }
    return copy;
  }

  private String redact(String field, String text) {
    if (SERIAL_FIELDS.contains(field)) {
      return "<serial>";
    }
    if (field.equals("hostName")) {
      return "<host>";
    }
    if (field.equals("jvm")) {
      return redact(JVM_BINARY.matcher(text).replaceFirst("<jdk>/bin/$1"));
    }
    if (text.startsWith(TEMPORARY)) {
      return TEMPORARY + "<tmp>";
    }
    if (Rule.secretName(field)) {
      return "<secret>";
    }
    if (field.equals("replay")) { // must still run, and a relative path says nothing of the machine
      return new Redactor(true, paths.stream().filter(Rule::isOfAbsolutePath).toList(), names)
          .redact(text);
    }
    return VOCABULARY.contains(field) ? withoutPaths(text) : redact(text);
  }
}
