package org.ackmark.bench.trace;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.EnumSet;
import java.util.Set;

/**
 * A traced system call on a file, with the file descriptor resolved to a path. The written data is
 * never included. When a crash test saves a disk image, the calls are saved with it as JSON.
 * Immutable.
 *
 * @param name name of the system call, such as {@code pwrite64}
 * @param path the file's path at the time of the call, or its last path if the file had been
 *     deleted; empty if the call does not apply to one particular file
 * @param newPath the name that a rename or a hard link gives the file; otherwise empty
 * @param file ID of the file or directory, stable across renames and links, and never reused; 0 if
 *     the call concerns no single file
 * @param offset start of the affected byte range, or {@link #UNKNOWN}
 * @param length length of the affected byte range, or {@link #UNKNOWN}
 * @param startNs the time at which the call began, on the clock of {@link System#nanoTime}
 * @param endNs the time at which the call returned, on the same clock
 * @param thread the kernel's ID of the calling thread
 * @param result return value, or the negated errno on failure
 */
@RecordBuilder
public record FileCall(
    Kind kind,
    String name,
    String path,
    String newPath,
    long file,
    long offset,
    long length,
    Set<Flag> flags,
    long startNs,
    long endNs,
    int thread,
    long result)
    implements FileCallBuilder.With {
  /** An offset or a length that is not known, or that the call does not have. */
  public static final long UNKNOWN = -1;

  /** The result of a call that had not returned when a {@link ProgramTrace} ended. */
  public static final long UNFINISHED = Long.MIN_VALUE;

  /**
   * The type of file operation. Calls that change nothing, such as reads and plain opens, have no
   * kind.
   */
  public enum Kind {
    /** Opens a file that did not exist. */
    CREATE,
    /** Sets the size of a file to the call's length, also by {@code O_TRUNC}. */
    TRUNCATE,
    /** Writes or copies into a file. The length is what was written. */
    WRITE,
    /** Allocates, zeroes or frees a range with {@code fallocate}. */
    ALLOCATE,
    /** Moves a file or a directory to the new path. An exchange of two names is two such calls. */
    RENAME,
    /** Gives a file the new path as a further name. */
    LINK,
    /** Creates a symbolic link at the path. */
    SYMLINK,
    UNLINK,
    MKDIR,
    RMDIR,
    /** Syncs a file or a directory; {@code msync} with {@code MS_SYNC} syncs only its range. */
    SYNC,
    /** Syncs the file system of the path with {@code syncfs}, or all with {@code sync}. */
    SYNC_ALL,
    /** Calls {@code sync_file_range}, or {@code msync} with {@code MS_ASYNC}: neither syncs. */
    WRITE_BACK,
    /** Maps a range as shared and writable. Stores into it can't be seen. */
    MAP,
    /** Sets up io_uring or Linux AIO, whose writes and syncs can't be seen. It has no path. */
    ASYNC_SETUP,
    /** Writes to the standard output that the traced program was given. It has no path. */
    OUTPUT
  }

  /** A property of a call or of its file. */
  public enum Flag {
    /** The write syncs its own range: {@code O_SYNC}, {@code O_DSYNC} or their {@code RWF_}. */
    SYNCED,
    /** The direct write has {@code O_SYNC}, and not only {@code O_DSYNC}, so it never uses FUA. */
    FLUSHES_CACHE,
    /** The file was opened with {@code O_DIRECT}. */
    DIRECT,
    /** The file is known to be a directory. */
    FOLDER,
    /** The rename replaced an existing file. */
    REPLACES,
    /** The kernel truncated the path, so the file may also appear under another ID. */
    CUT_NAME,
    /** The file was opened by {@code openat2}, whose flags the kernel does not show. */
    HIDDEN_FLAGS,
    /** The {@code sync_file_range} waits for the write-back, rather than only starting it. */
    AWAITED,
    /**
     * The write was synced by the mount option {@code sync}. Only a {@link ProgramTrace} sets this
     * and the next two.
     */
    SYNC_MOUNT,
    /** The write was synced because of {@code chattr +S}. */
    SYNC_ATTRIBUTE,
    /** The change of a name was synced, as with {@code dirsync} or {@code chattr +D}. */
    SYNC_DIRECTORY
  }

  public FileCall {
    flags = Set.copyOf(flags);
  }

  /** Returns whether it returned an error. */
  public boolean failed() {
    return result < 0;
  }

  /** Returns the same call with other paths. */
  FileCall at(String otherPath, String otherNewPath) {
    return with().path(otherPath).newPath(otherNewPath).build();
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns the same call with a further flag. */
  FileCall with(Flag flag) {
    Set<Flag> all = EnumSet.of(flag);
    all.addAll(flags);
    return withFlags(all);
  }

  /** Returns the directory of its new path, or else of its path. */
  public String directory() {
    String last = newPath.isEmpty() ? path : newPath;
    int slash = last.lastIndexOf('/');
    return slash <= 0 ? "/" : last.substring(0, slash);
  }

  /** Returns whether it maps a file, other than SQLite's shared memory, which holds no data. */
  public boolean mapsData() {
    return kind == Kind.MAP && !path.endsWith("-shm");
  }
}
