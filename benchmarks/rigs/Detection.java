import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.ackmark.results.calibration.InstrumentCheck;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.files.StoredRun;

/**
 * Counts the gate's verdicts, with the default margin, on pieces and resamples of one long run. An
 * injected delay never costs exactly what was intended, so each ARM=FACTOR scales an arm's rates.
 *
 * <pre>
 *   java -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/Detection.java RUN BLOCKS DRAWS [ARM=FACTOR]...
 * </pre>
 */
void main(String[] words) throws IOException {
  Path source = Path.of(words[0]);
  Map<String, Double> factors =
      Arrays.stream(words, 3, words.length)
          .map(word -> word.split("=", 2))
          .collect(Collectors.toMap(pair -> pair[0], pair -> Double.valueOf(pair[1])));
  JsonMapper json = new JsonMapper();
  List<String> lines = new ArrayList<>();
  for (String line : Files.readAllLines(source.resolve("observations.jsonl"))) {
    ObjectNode row = (ObjectNode) json.readTree(line);
    if (row.has("commitsPerSecond")) {
      double factor = factors.getOrDefault(row.path("arm").asText(), 1.0);
      row.put("commitsPerSecond", factor * row.get("commitsPerSecond").asDouble());
    }
    lines.add(row.toString());
  }
  Path scaled = Files.createTempDirectory("ackmark-scaled-");
  scaled.toFile().deleteOnExit();
  Files.write(scaled.resolve("observations.jsonl"), lines).toFile().deleteOnExit();
  for (String file : List.of("run.json", "environment.json")) {
    Files.copy(source.resolve(file), scaled.resolve(file)).toFile().deleteOnExit();
  }
  StoredRun run = StoredRun.read(scaled);
  new InstrumentCheck(run, Integer.parseInt(words[1]), Margins.all(Margin.DEFAULT))
      .check(Integer.parseInt(words[2]), run.run().seed())
      .forEach(IO::println);
}
