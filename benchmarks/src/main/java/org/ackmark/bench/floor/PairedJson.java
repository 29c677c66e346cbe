package org.ackmark.bench.floor;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.bench.floor.Pairing.Pair;
import org.ackmark.results.store.json.JsonText;

/** Formats the result of {@code ackmark probe --variant} as JSON. */
final class PairedJson {
  private PairedJson() {}

  /** Returns one object with the log, the quartiles, every pair, and the parts of the commits. */
  static String render(PairedLoad load, Pairing pairing) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("variant", load.variant().label());
    load.log().replication().ifPresent(on -> tree.put("replication", on.label()));
    tree.put("guarantee", load.log().guarantee());
    tree.put("threadKind", load.kind().label());
    tree.put("writers", load.writers());
    tree.put("recordBytes", load.recordBytes());
    tree.put("floorMethod", load.floorMethod());
    tree.put("floorBytes", load.groupBytes());
    tree.put("commitsPerSecond", pairing.quartiles(Pair::commitsPerSecond));
    tree.put("floorNs", pairing.quartiles(Pair::floorNs));
    tree.put("syncsPerCommit", pairing.quartiles(Pair::syncsPerCommit));
    tree.put(load.ratioName(), pairing.quartiles(Pair::efficiency));
    tree.put("compilerCores", pairing.quartiles(Pair::compilerCores));
    tree.put("pairs", pairing.pairs());
    if (!pairing.parts().isEmpty()) {
      tree.put("p50Ns", pairing.part(CommitParts::manyNs));
      tree.put("networkNs", pairing.part(CommitParts::networkNs));
      tree.put("syncNs", pairing.part(CommitParts::syncNs));
      tree.put("queueNs", pairing.part(CommitParts::queueNs));
      tree.put("parts", pairing.parts());
    }
    return JsonText.pretty(tree);
  }
}
