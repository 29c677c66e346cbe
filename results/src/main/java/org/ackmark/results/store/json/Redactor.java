package org.ackmark.results.store.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.JvmArguments;
import org.ackmark.results.model.environment.MountOptions;
import org.ackmark.results.model.environment.Target;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Makes the text of result files fit to be shared. Of a JVM's arguments and of mount options it
 * keeps what {@link JvmArguments} and {@link MountOptions} list. Serial numbers, host names, user
 * names, and the paths of the home, JDK and benchmark directories become placeholders such as
 * {@code <home>}. Messages, which may quote a tested program, also lose the words that {@link
 * #hidingWordsOf} names.
 *
 * <p>Host and user names are not replaced in predefined values, or in what identifies a benchmark.
 * For example, a host might be named {@code sync}, which is also the name of a log variant.
 *
 * <p>Immutable and thread-safe.
 */
public final class Redactor {
  private static final Redactor NONE =
      new Redactor(Scope.NOTHING, List.of(), List.of(), List.of(), List.of());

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

  /** Fields that identify a benchmark or its settings, with all fields below them. */
  private static final Set<String> IDENTITY =
      Set.of("profile", "point", "params", "knobs", "log", "arms", "label");

  /** Fields that may quote the error of a tested program or log. */
  private static final Set<String> MESSAGES =
      Set.of("found", "reason", "remark", "warnings", "unexplained", "sentence", "remedy");

  private enum Scope {
    NOTHING,
    MESSAGES,
    ALL
  }

  private final Scope scope;
  private final List<Rule> paths;
  private final List<Rule> names;
  private final List<Rule> words;
  private final List<Rule> parts;

  private Redactor(
      Scope scope, List<Rule> paths, List<Rule> names, List<Rule> words, List<Rule> parts) {
    this.scope = scope;
    this.paths = List.copyOf(paths);
    this.names = List.copyOf(names);
    this.words = List.copyOf(words);
    this.parts = List.copyOf(parts);
  }

  /** Returns a redactor that hides nothing. */
  public static Redactor none() {
    return NONE;
  }

  /** Returns a redactor that hides this process's user, directories, JDK and host. */
  public static Redactor standard() {
    Redactor redactor = ofDirectories().hidingName(System.getProperty("user.name"), "user");
    for (String hostName : hostNames()) {
      redactor = redactor.hidingName(hostName, "host");
    }
    return redactor;
  }

  /** Returns a redactor that hides this process's directories and JDK, but no name. */
  public static Redactor ofDirectories() {
    return patternsOnly()
        .hiding(Path.of(System.getProperty("user.home")), "home")
        .hiding(Path.of(System.getProperty("user.dir")), "cwd")
        .hiding(Path.of(System.getProperty("java.home")), "jdk");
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
  public static Redactor patternsOnly() {
    return new Redactor(Scope.ALL, List.of(), List.of(), List.of(), List.of());
  }

  /** Returns a redactor that hides no path or name, for text that its user reads at once. */
  public static Redactor ofMessages() {
    return new Redactor(Scope.MESSAGES, List.of(), List.of(), List.of(), List.of());
  }

  /** Returns a copy that also hides a path: as given, made absolute and with links resolved. */
  public Redactor hiding(Path path, String label) {
    List<Rule> more = new ArrayList<>(paths);
    more.addAll(Rule.forPath(path, label));
    more.sort(Comparator.comparingInt(Rule::length).reversed());
    return new Redactor(scope, more, names, words, parts);
  }

  /** Returns a copy that also hides a name wherever it occurs as a whole word. */
  public Redactor hidingName(String name, String label) {
    List<Rule> more = new ArrayList<>(names);
    more.addAll(Rule.forName(name, label));
    more.sort(Comparator.comparingInt(Rule::length).reversed());
    return new Redactor(scope, paths, more, words, parts);
  }

  /**
   * Returns a copy that keeps the words of commands out of messages, and also the values of this
   * process's environment variables and JVM arguments.
   *
   * @param stored texts that the results hold anyway, such as a program's name; their words stay
   */
  public Redactor hidingWordsOf(Collection<String> commands, Collection<String> stored) {
    Set<String> kept = stored.stream().flatMap(PrivateWords::of).collect(Collectors.toSet());
    List<Rule> hidden =
        Stream.concat(commands.stream().flatMap(PrivateWords::of), PrivateWords.ofThisProcess())
            .filter(word -> !kept.contains(word))
            .distinct()
            .map(Rule::forPrivateWord)
            .sorted(Comparator.comparingInt(Rule::length).reversed())
            .toList();
    return new Redactor(scope, paths, names, hidden, parts);
  }

  /** Returns a copy that replaces a part of the commands that reproduce failures. */
  public Redactor replacing(String part, String replacement) {
    List<Rule> more = new ArrayList<>(parts);
    more.add(Rule.of(Pattern.quote(part) + "(?= |$)", Matcher.quoteReplacement(replacement)));
    return new Redactor(scope, paths, names, words, more);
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

  /** Redacts a text that may be a message. */
  public String redact(String text) {
    return scope != Scope.NOTHING
        ? Rule.apply(words, withoutNames(Rule.apply(Rule.CREDENTIALS, text)))
        : text;
  }

  public JsonNode redact(JsonNode tree) {
    return scope != Scope.NOTHING ? redact("", tree) : tree;
  }

  private String withoutNames(String text) {
    return Rule.apply(names, withoutPaths(text));
  }

  private String withoutPaths(String text) {
    return scope == Scope.ALL
        ? Rule.apply(Rule.HOMES, Rule.apply(paths, Rule.apply(Rule.FIRST, text)))
        : text;
  }

  private JsonNode redact(String field, JsonNode node) {
    if (IDENTITY.contains(field) && !names.isEmpty()) {
      return new Redactor(scope, paths, List.of(), words, parts).redact(field, node);
    }
    if (field.equals("causes") && !words.isEmpty()) { // they name files, and quote no program
      return new Redactor(scope, paths, names, List.of(), parts).redact(field, node);
    }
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

  private JsonNode redact(String field, ArrayNode array) {
    ArrayNode copy = JsonNodeFactory.instance.arrayNode(array.size());
    if (field.equals("jvmArgs") || field.equals("arguments")) {
      JvmArguments.storable(array.valueStream().map(it -> it.asString("")).toList())
          .forEach(copy::add);
    } else {
      array.forEach(element -> copy.add(redact(field, element)));
    }
    return copy;
  }

  private String redact(String field, String text) {
    return switch (field) {
      case "serial", "serialNumber", "wwn", "uuid" -> "<serial>";
      case "hostName" -> "<host>";
      case "jvm" -> "<jdk>/bin/java";
      case "mountOptions" -> withoutPaths(MountOptions.storable(text));
      case "replay" -> { // must still run, and a relative path says nothing of the machine
        List<Rule> absolute = paths.stream().filter(Rule::isOfAbsolutePath).toList();
        yield new Redactor(scope, absolute, names, words, parts)
            .withoutNames(Rule.apply(parts, text));
      }
      case String _ when MESSAGES.contains(field) -> redact(Rule.apply(parts, text));
      case String _ when VOCABULARY.contains(field) -> withoutPaths(text);
      case String _ when Rule.isSecret(field, text) -> "<secret>";
      default -> withoutNames(Rule.apply(Rule.CREDENTIALS, text));
    };
  }
}
