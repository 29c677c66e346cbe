package org.ackmark.bench.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * States which packages of {@code org.ackmark.bench} may use which. A subpackage belongs to its
 * layer or feature.
 *
 * @param base the shared layers; each may use those before it
 * @param features each feature with the other features that it may use; all may use the base
 * @param entry the package that may use all, and that none may use
 */
record Arrows(List<String> base, Map<String, Set<String>> features, String entry) {
  private static final String ROOT = "org.ackmark.bench.";

  /** Returns one line for each pair of classes that breaks a rule. */
  NavigableSet<String> violations(JavaClasses classes) {
    NavigableSet<String> found = new TreeSet<>();
    for (JavaClass origin : classes) {
      if (!origin.getName().startsWith(ROOT)) {
        continue;
      }
      String from = part(origin);
      if (!base.contains(from) && !features.containsKey(from) && !from.equals(entry)) {
        found.add(from + " is neither a layer nor a feature");
        continue;
      }
      origin.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(target -> target.getName().startsWith(ROOT) && !allows(from, part(target)))
          .forEach(target -> found.add(name(origin) + " -> " + name(target)));
    }
    return found;
  }

  private boolean allows(String from, String to) {
    if (from.equals(to) || from.equals(entry)) {
      return true;
    }
    return base.contains(from)
        ? base.subList(0, base.indexOf(from)).contains(to)
        : base.contains(to) || features.get(from).contains(to);
  }

  private static String part(JavaClass type) {
    return name(type).replaceFirst("\\..*", "");
  }

  /** Returns a name such as {@code run.RunPlan}; of a nested class, that of the outermost. */
  static String name(JavaClass type) {
    return type.getName().substring(ROOT.length()).replaceFirst("\\$.*", "");
  }
}
