package org.ackmark.bench.crash.power;

import java.nio.ByteBuffer;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * Builds crash states from a tape. This is cheap if they are requested in the order of their cuts.
 * Thread-safe.
 */
final class TapePlayer {
  private final DeviceTape tape;
  private PagedImage medium;
  private int played; // number of events applied to the medium

  TapePlayer(DeviceTape tape) {
    this.tape = tape;
    rewind();
  }

  private void rewind() {
    medium = tape.base().copy();
    played = 0;
  }

  /** Returns the device after the first {@code events}, if all were flushed. */
  synchronized PagedImage medium(int events) {
    if (events < played) {
      rewind();
    }
    for (; played < events; played++) {
      if (tape.events().get(played) instanceof DeviceEvent.Write write) {
        apply(write, 0, write.lengthBytes(), medium);
      }
    }
    return medium.copy();
  }

  PagedImage image(CrashState state) {
    PagedImage image = medium(state.from());
    for (Fragment kept : tape.kept(state)) {
      apply(tape.write(kept.event()), kept.from(), kept.to(), image);
    }
    return image;
  }

  private static void apply(DeviceEvent.Write write, int from, int to, PagedImage image) {
    if (write.zeros()) {
      image.zero(write.offset() + from, to - from);
    } else {
      image.write(write.offset() + from, ByteBuffer.wrap(write.content(), from, to - from));
    }
  }
}
