package org.ackmark.results.store.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes up result files as JMH writes them. */
public final class JmhFile {
  private static final int ITERATIONS = 20;

  private JmhFile() {}

  /** Returns the result of a method, in which all iterations of a fork have nearly its score. */
  public static ObjectNode result(String method, String mode, String unit, double... forks) {
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    result.put("benchmark", "com.example.Maps." + method).put("mode", mode).put("threads", 1);
    result.put("jvm", "/home/alice/jdk/bin/java").put("jdkVersion", "21.0.2").putArray("jvmArgs");
    result.put("measurementIterations", ITERATIONS).put("measurementTime", "100 ms");
    ObjectNode metric = result.putObject("primaryMetric");
    metric.put("score", forks[0]).put("scoreError", "NaN").put("scoreUnit", unit);
    boolean sampled = mode.equals("sample");
    ArrayNode raw = metric.putArray(sampled ? "rawDataHistogram" : "rawData");
    for (double score : forks) {
      ArrayNode fork = raw.addArray();
      for (int i = 0; i < ITERATIONS; i++) {
        if (sampled) {
          ArrayNode pairs = fork.addArray();
          pairs.addArray().add(score / 2).add(4);
          pairs.addArray().add(score * 3).add(1);
        } else {
          fork.add(score * (i % 2 == 0 ? 1.001 : 0.999));
        }
      }
    }
    result.putObject("secondaryMetrics").putObject("gc.time").put("score", "NaN");
    return result;
  }

  /** Returns five forks within 1 % of a score. */
  public static double[] around(double score) {
    return new double[] {score, score * 1.01, score * 0.99, score * 1.005, score * 0.995};
  }

  public static Path write(Path file, ObjectNode... results) {
    try {
      Files.createDirectories(file.getParent());
      Files.deleteIfExists(file); // ext4 writes a truncated file to the disk when it is closed
      return Files.writeString(file, List.of(results).toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
