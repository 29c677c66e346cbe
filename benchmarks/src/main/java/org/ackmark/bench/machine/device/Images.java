package org.ackmark.bench.machine.device;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A registry of the disk images served through a FUSE mount, indexed by file name and node ID. */
final class Images {
  private final Map<String, Long> nodes = new ConcurrentHashMap<>();
  private final Map<Long, BlockImage> images = new ConcurrentHashMap<>();

  /** Node IDs are never reused, because the kernel may have cached an old one. */
  private final AtomicLong lastNode = new AtomicLong(FuseFormat.ROOT);

  long add(String name, BlockImage image) {
    long node = lastNode.incrementAndGet();
    images.put(node, image);
    if (nodes.putIfAbsent(name, node) != null) {
      images.remove(node);
      throw new IllegalArgumentException("device already exists: name=" + name);
    }
    return node;
  }

  void remove(String name) {
    images.remove(nodes.remove(name));
  }

  /** Returns the node ID of the image {@code name}; 0 if there is none. */
  long named(String name) {
    return nodes.getOrDefault(name, 0L);
  }

  BlockImage at(long node) throws IOException {
    BlockImage image = images.get(node);
    if (image == null) {
      throw new FileNotFoundException("node=" + node);
    }
    return image;
  }
}
