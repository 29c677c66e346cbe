package org.ackmark.bench.command;

import java.lang.reflect.Field;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.input.NearestForm;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Loss;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Slo;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Converts the values of command-line options from text to Java types, and defines the placeholder
 * that represents each type in the help. An invalid value causes an {@link
 * IllegalArgumentException}, whose message is printed after the option name.
 */
final class Converters {
  /** The JVM replaces bytes that the locale can't decode by this character. */
  private static final String UNREADABLE = "\ufffd";

  private Converters() {}

  static void addTo(CommandLine line) {
    line.registerConverter(Path.class, Converters::path);
    line.registerConverter(Slo.class, SloParser::parse);
    line.registerConverter(LossBound.class, Loss::parse);
    line.registerConverter(Requirement.class, Requirement::parse);
    addTo(line, line.getCommandSpec());
    line.registerConverter(CrashKind.class, CrashKind::parse);
    Rule<Metric> metrics = Rule.choice(Metric.all(Metric.Use.GATED), Metric::label);
    line.registerConverter(Metric.class, metrics::read); // its names are those of JSON fields
  }

  private static void addTo(CommandLine line, CommandSpec command) {
    for (ArgSpec argument : List.copyOf(command.args())) {
      if (argument.auxiliaryTypes()[0].isEnum()) {
        addConstants(line, argument.auxiliaryTypes()[0]);
      }
      if (argument instanceof OptionSpec option
          && option.arity().max() > 0
          && option.userObject() instanceof Field field) {
        Within bounds = field.getAnnotation(Within.class);
        OptionSpec.Builder complete = OptionSpec.builder(option);
        if (bounds != null) {
          complete.converters(quantity(bounds));
        }
        if (option.paramLabel().startsWith("<")) { // none was declared
          complete.paramLabel(label(option.auxiliaryTypes()[0], bounds));
        }
        command.remove(option).addOption(complete.build());
      }
    }
    command.subcommands().values().forEach(each -> addTo(line, each.getCommandSpec()));
  }

  /** Returns the help placeholder for a value of this type. */
  private static String label(Class<?> type, Within bounds) {
    if (bounds != null) {
      return bounds.max().endsWith("/s") ? "RATE" : bounds.max().endsWith("B") ? "SIZE" : "TIME";
    }
    return type == Path.class ? "FILE" : type == String.class || type.isEnum() ? "NAME" : "N";
  }

  @SuppressWarnings({"rawtypes", "unchecked"}) // the type is an enum
  private static void addConstants(CommandLine line, Class type) {
    Rule<?> rule = Rule.constant(type);
    line.registerConverter(type, rule::read);
  }

  private static ITypeConverter<Long> quantity(Within bounds) {
    Rule<Long> rule = Rule.between(bounds.min(), bounds.max());
    return text -> {
      if (text.matches(".*\\p{L}, ?\\d.*")) {
        throw new IllegalArgumentException(
            "takes one value in this command, but is '" + text + "'");
      }
      return NearestForm.ofRate(text, rule::read);
    };
  }

  private static Path path(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(
          "has no value: the path is empty; specify a path, or omit the option");
    }
    try {
      if (!text.contains(UNREADABLE)) {
        return Path.of(text);
      }
    } catch (InvalidPathException e) {
      // the same mistake
    }
    throw new IllegalArgumentException(
        "has characters that the locale (%s) can't represent in '%s'; set LC_ALL=C.UTF-8"
            .formatted(System.getProperty("sun.jnu.encoding"), text));
  }
}
