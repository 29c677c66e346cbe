package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Starts and stops the load generators of all shards together. Not thread-safe. */
public record ShardLoads(List<Load> each, WriterGroup group) implements Load {
  @Override
  public void start(long durationNs) throws IOException {
    if (each.size() == 1) {
      each.getFirst().start(durationNs);
      return;
    }
    // Busy shards would leave this thread no CPU for starting the others.
    CompletableFuture<Void> start = group.holdStart();
    try {
      for (Load load : each) {
        load.start(durationNs);
      }
    } finally {
      start.complete(null);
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
