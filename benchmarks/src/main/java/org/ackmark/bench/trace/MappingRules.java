package org.ackmark.bench.trace;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.bench.trace.Mappings.Mapping;

/**
 * Trace handlers for the system calls on shared memory-mapped files, such as {@code mmap} and
 * {@code msync}.
 */
final class MappingRules {
  private static final int PROT_WRITE = 0x2;
  private static final int MAP_SHARED = 0x1; // is part of MAP_SHARED_VALIDATE
  private static final int MAP_ANONYMOUS = 0x20;
  private static final int MS_SYNC = 0x4; // without it, msync does nothing on Linux

  private MappingRules() {}

  static void addTo(Map<String, Consumer<Call>> rules) {
    rules.put("mmap", MappingRules::map);
    // Another thread may get the addresses before munmap returns.
    rules.put("munmap", c -> c.task.mappings.remove(c.argument(0), c.argument(1)));
    rules.put("mremap", MappingRules::remap);
    rules.put("mprotect", c -> c.onSuccess(_ -> protect(c)));
    rules.put("msync", MappingRules::sync);
  }

  private static void sync(Call call) {
    boolean syncs = (call.intArgument(2) & MS_SYNC) != 0;
    if (syncs) {
      parts(call).forEach(part -> call.announceSync(part.name()));
    }
    call.onReturn(_ -> reportRange(call, syncs ? Kind.SYNC : Kind.WRITE_BACK));
  }

  private static void map(Call call) {
    boolean shared = (call.intArgument(3) & (MAP_SHARED | MAP_ANONYMOUS)) == MAP_SHARED;
    OpenFile file = shared ? call.file(4) : null;
    call.onSuccess(address -> {
      call.task.mappings.remove(address, call.argument(1));
      if (file != null) {
        call.task.mappings.add(address, call.argument(1), file.name, call.argument(5));
        if ((call.intArgument(2) & PROT_WRITE) != 0) {
          call.report(Kind.MAP, file.name, call.argument(5), call.argument(1));
        }
      }
    });
  }

  private static void remap(Call call) {
    Mappings mappings = call.task.mappings;
    List<Mapping> old = mappings.within(call.argument(0), 1);
    call.onSuccess(address -> {
      if (!old.isEmpty()) {
        mappings.remove(call.argument(0), call.argument(1));
        mappings.remove(address, call.argument(2));
        mappings.add(address, call.argument(2), old.getFirst().name(), old.getFirst().offset());
      }
    });
  }

  private static void protect(Call call) {
    if ((call.intArgument(2) & PROT_WRITE) != 0) {
      reportRange(call, Kind.MAP);
    }
  }

  /** Returns the files in the range of the first two arguments. */
  private static List<Mapping> parts(Call call) {
    return call.task.mappings.within(call.argument(0), call.argument(1));
  }

  private static void reportRange(Call call, Kind kind) {
    for (Mapping part : parts(call)) {
      call.report(kind, part.name(), part.offset(), part.lengthBytes());
    }
  }
}
