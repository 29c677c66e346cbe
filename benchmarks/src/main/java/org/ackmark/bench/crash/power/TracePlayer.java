package org.ackmark.bench.crash.power;

import java.lang.foreign.MemorySegment;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * Builds post-crash disk images by replaying a block I/O trace. Building is fast if the images are
 * requested in chronological order. Thread-safe.
 */
final class TracePlayer {
  private final BlockTrace trace;
  private PagedImage medium;
  private int played; // number of events applied to the medium

  TracePlayer(BlockTrace trace) {
    this.trace = trace;
    rewind();
  }

  private void rewind() {
    medium = trace.base().copy();
    played = 0;
  }

  /** Returns the content of the device after the first {@code events}, as if all were flushed. */
  synchronized PagedImage medium(int events) {
    if (events < played) {
      rewind();
    }
    for (; played < events; played++) {
      if (trace.events().get(played) instanceof DeviceEvent.Write write) {
        apply(write, 0, write.lengthBytes(), medium);
      }
    }
    return medium.copy();
  }

  PagedImage image(CrashState state) {
    PagedImage image = medium(state.from());
    for (Fragment kept : trace.kept(state)) {
      apply(trace.write(kept.event()), kept.from(), kept.to(), image);
    }
    return image;
  }

  private static void apply(DeviceEvent.Write write, int from, int to, PagedImage image) {
    if (write.zeros()) {
      image.zero(write.offset() + from, to - from);
    } else {
      image.share(
          write.offset() + from, MemorySegment.ofArray(write.content()).asSlice(from, to - from));
    }
  }
}
