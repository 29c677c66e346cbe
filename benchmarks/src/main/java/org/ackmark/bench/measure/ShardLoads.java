package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.List;

/** Starts and stops the load generators of all shards together. Not thread-safe. */
public record ShardLoads(List<Load> each) implements Load {
  @Override
  public void start(long durationNs) throws IOException {
    for (Load load : each) {
      load.start(durationNs);
    }
  }

  @Override
  public void drain() throws IOException, InterruptedException {
    for (Load load : each) {
      load.drain();
    }
  }

  @Override
  public void close() {
    each.forEach(Load::close);
  }
}
