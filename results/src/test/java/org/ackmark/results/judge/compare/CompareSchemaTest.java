package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class CompareSchemaTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Margins FIVE = Margins.all(new Margin(5, "test"));

  static Stream<Comparison> comparisons() {
    StoredRun paired =
        Runs.paired(
            1,
            12,
            0.05,
            new Change(Runs.BASE, 1),
            new Change(Runs.CANDIDATE, 0.8),
            new Change(Runs.CONTROL, 1));
    StoredRun few =
        Runs.paired(1, 2, 0.05, new Change(Runs.BASE, 1), new Change(Runs.CANDIDATE, 0.8));
    return Stream.of(
        Runs.compared(paired, Runs.CANDIDATE, FIVE),
        Runs.compared(few, Runs.CANDIDATE, FIVE),
        UnpairedComparison.of(List.of(paired), List.of(few), FIVE));
  }

  @ParameterizedTest
  @MethodSource("comparisons")
  void shouldDescribeWhatIsWritten(Comparison comparison) throws IOException {
    assertEquals(List.of(), faults(tree(comparison)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"design", "rules", "effects", "schemaVersion", "verdict"})
  void shouldRejectAMissingField(String field) throws IOException {
    JsonNode tree = tree(comparisons().findFirst().orElseThrow());
    ((ObjectNode) tree.get(0)).remove(field);
    assertFalse(faults(tree).isEmpty());
  }

  @Test
  void shouldRejectAnUnknownField() throws IOException {
    JsonNode tree = tree(comparisons().findFirst().orElseThrow());
    ((ObjectNode) tree.get(0).get("effects").get(0)).put("effectPercentage", 1);
    assertFalse(faults(tree).isEmpty());
  }

  private static JsonNode tree(Comparison comparison) throws IOException {
    return JSON.readTree(JsonText.pretty(List.of(comparison)));
  }

  private static List<Error> faults(JsonNode tree) throws IOException {
    SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    try (var in =
        Comparison.class.getResourceAsStream("/org/ackmark/results/compare/compare.schema.json")) {
      Schema schema = registry.getSchema(JSON.readTree(in));
      return schema.validate(tree);
    }
  }
}
