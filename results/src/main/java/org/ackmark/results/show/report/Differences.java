package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ackmark.results.judge.compare.EnvironmentDifference;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunView;
import tools.jackson.databind.JsonNode;

/**
 * Renders the report section that lists the differences between two benchmark runs in machine,
 * measurement method and workload profile.
 */
final class Differences {
  private static final String UNKNOWN = "not recorded";

  private Differences() {}

  static Element section(RunView left, RunView right) {
    List<List<String>> rows = rows(left, right);
    String message =
        rows.isEmpty()
            ? "Both runs have the same machine configuration, measurement method and profile"
            : "The two run configurations have %s"
                .formatted(Quantities.count(rows.size(), "difference"));
    Element section =
        Html.section("differences", "Setup", message)
            .add(
                Html.text(
                    "p",
                    "Both runs are plotted on the same axes, without a statistical verdict."
                        + " Configuration differences may explain differences in the results"
                        + " below."));
    if (!rows.isEmpty()) {
      List<String> heads = List.of("fact", left.run().id(), right.run().id());
      section.add(HtmlText.table("Configuration differences", heads, rows));
    }
    return section;
  }

  private static List<List<String>> rows(RunView left, RunView right) {
    List<List<String>> rows = new ArrayList<>();
    if (left.environment().isPresent() && right.environment().isPresent()) {
      EnvironmentDifference.between(left.environment().get(), right.environment().get())
          .forEach(d -> rows.add(List.of(d.fact(), d.base(), d.candidate())));
    }
    SortedMap<String, String> a = facts(left.run());
    SortedMap<String, String> b = facts(right.run());
    TreeSet<String> names = new TreeSet<>(a.keySet());
    names.addAll(b.keySet());
    List<String> listed = new ArrayList<>();
    for (String name : names) {
      String before = a.getOrDefault(name, UNKNOWN);
      String after = b.getOrDefault(name, UNKNOWN);
      boolean within = listed.stream().anyMatch(above -> name.startsWith(above + "."));
      if (!before.equals(after) && !within) {
        rows.add(List.of(name, before, after));
        listed.add(name);
      }
    }
    return rows;
  }

  private static SortedMap<String, String> facts(Run run) {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("methodVersion", Integer.toString(run.methodVersion()));
    facts.put("toolVersion", run.toolVersion());
    if (run.git() != null) {
      facts.put("commit", run.git().commit() + (run.git().dirty() ? ", changed" : ""));
    }
    if (run.logGit() != null) {
      facts.put("logCommit", run.logGit().commit() + (run.logGit().dirty() ? ", changed" : ""));
    }
    add("profile", run.profile(), facts);
    // These do not affect a measurement.
    facts.keySet().removeIf(key -> key.matches("profile\\.(description|request\\b.*)"));
    return facts;
  }

  /**
   * Flattens a JSON tree into its leaves by path. A list element is named by its label if it has
   * one, and gets an entry of its own so that an element on only one side is reported once.
   */
  private static void add(String name, JsonNode node, SortedMap<String, String> facts) {
    if (node.isObject()) {
      node.properties().forEach(field -> add(name + "." + field.getKey(), field.getValue(), facts));
    } else if (node.isArray() && node.path(0).isObject()) {
      for (int i = 0; i < node.size(); i++) {
        String place = name + "." + node.get(i).path("label").asString(Integer.toString(i));
        facts.put(place, "there");
        add(place, node.get(i), facts);
      }
    } else {
      facts.put(name, node.isString() ? node.stringValue(null) : node.toString());
    }
  }
}
