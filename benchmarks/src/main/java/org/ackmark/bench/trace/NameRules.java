package org.ackmark.bench.trace;

import static org.ackmark.bench.trace.Call.NO_FOLDER;

import java.util.Map;
import java.util.function.Consumer;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Trace handlers for the system calls that modify directory entries, such as {@code rename} and
 * {@code unlink}. Only successful calls are reported. A path being removed is resolved on entry,
 * because another process may recreate the path before the call returns.
 */
final class NameRules {
  private static final int RENAME_EXCHANGE = 2;
  private static final int AT_REMOVEDIR = 0x200;
  private static final int AT_SYMLINK_FOLLOW = 0x400;

  private NameRules() {}

  static void addTo(Map<String, Consumer<Call>> rules) {
    rules.put("rename", c -> rename(c, NO_FOLDER, NO_FOLDER, 0));
    rules.put("renameat", c -> rename(c, 0, 2, 0));
    rules.put("renameat2", c -> rename(c, 0, 2, c.intArgument(4)));
    rules.put("link", c -> link(c, NO_FOLDER, NO_FOLDER, 0));
    rules.put("linkat", c -> link(c, 0, 2, c.intArgument(4)));
    rules.put("symlink", c -> c.onSuccess(_ -> symlink(c, NO_FOLDER)));
    rules.put("symlinkat", c -> c.onSuccess(_ -> symlink(c, 1)));
    rules.put("unlink", c -> remove(c, NO_FOLDER, false));
    rules.put("unlinkat", c -> remove(c, 0, (c.intArgument(2) & AT_REMOVEDIR) != 0));
    rules.put("rmdir", c -> remove(c, NO_FOLDER, true));
    rules.put("mkdir", c -> c.onSuccess(_ -> mkdir(c, NO_FOLDER)));
    rules.put("mkdirat", c -> c.onSuccess(_ -> mkdir(c, 0)));
  }

  private static void rename(Call call, int folder, int newFolder, int flags) {
    if (!call.showsPaths()) {
      call.onSuccess(_ -> call.report(Kind.RENAME, FileCall.UNKNOWN));
      return;
    }
    Name name = call.name(folder, 0, false);
    Name target = call.name(newFolder, 1, false);
    if (name == null || target == null || name.inode.equals(target.inode)) {
      return; // a rename between two names of one file does nothing
    }
    call.onSuccess(_ -> {
      if ((flags & RENAME_EXCHANGE) != 0) {
        call.flag(Flag.REPLACES, true);
        call.report(Kind.RENAME, name, target);
        call.report(Kind.RENAME, target, name);
        call.names.exchange(name, target);
      } else {
        call.flag(Flag.REPLACES, target.known);
        call.report(Kind.RENAME, name, target);
        if (target.known) {
          call.announceDisplaced(target);
        }
        call.names.move(name, target);
      }
    });
  }

  private static void link(Call call, int folder, int newFolder, int flags) {
    call.onSuccess(_ -> {
      Name name = call.name(folder, 0, (flags & AT_SYMLINK_FOLLOW) != 0);
      Name target = call.name(newFolder, 1, false);
      if (name != null && target != null) {
        call.names.create(target).inode = call.names.keep(name).inode;
        call.report(Kind.LINK, name, target);
      } else if (!call.showsPaths()) {
        call.report(Kind.LINK, FileCall.UNKNOWN);
      }
    });
  }

  private static void symlink(Call call, int folder) {
    Name name = call.name(folder, 1, false);
    if (name != null) {
      Name link = call.names.create(name);
      link.inode.target = call.path(0);
      call.report(Kind.SYMLINK, link);
    }
  }

  private static void remove(Call call, int folder, boolean isFolder) {
    Name name = call.name(folder, 0, false);
    if (!call.showsPaths()) {
      call.onSuccess(_ -> call.report(isFolder ? Kind.RMDIR : Kind.UNLINK, FileCall.UNKNOWN));
    } else if (name != null) {
      call.onSuccess(_ -> {
        name.inode.folder = isFolder;
        call.report(isFolder ? Kind.RMDIR : Kind.UNLINK, name);
        call.names.remove(name);
      });
    }
  }

  private static void mkdir(Call call, int folder) {
    Name name = call.name(folder, 0, false);
    if (name != null) {
      Name made = call.names.create(name);
      made.inode.folder = true;
      made.inode.complete = true;
      call.report(Kind.MKDIR, made);
    }
  }
}
