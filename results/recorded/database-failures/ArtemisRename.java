import module java.base;
import org.apache.activemq.artemis.core.io.nio.NIOSequentialFileFactory;
import org.apache.activemq.artemis.core.journal.RecordInfo;
import org.apache.activemq.artemis.core.journal.impl.JournalImpl;

/**
 * Shows that the journal of Artemis loses synced records in a file whose new name is not yet
 * durable. It formats a loop device, and stops its ext4 as a kernel crash would. Run it as root, with
 * the jars that {@code ackmark run peers} downloads: java @jvm.options -cp
 * 'benchmarks/peers/target/launcher/lib/*' ArtemisRename.java
 */
class ArtemisRename {
  static final long EXT4_IOC_SHUTDOWN = 0x8004587dL;
  static final int NO_LOG_FLUSH = 2;

  void main() throws Throwable {
    for (boolean syncsDirectory : new boolean[] {false, true}) {
      int losing = 0;
      for (int round = 0; round < 10; round++) {
        losing += losesRecords(syncsDirectory) ? 1 : 0;
      }
      IO.println("directory synced: " + syncsDirectory + "; " + losing + " of 10 crashes lost records");
    }
  }

  boolean losesRecords(boolean syncsDirectory) throws Throwable {
    Path folder = Files.createTempDirectory("artemis");
    Path mounted = Files.createDirectory(folder.resolve("mounted"));
    shell(folder, "truncate -s 256M disk && mkfs.ext4 -q disk && mount -o loop disk mounted");
    Path directory = Files.createDirectory(mounted.resolve("journal"));
    shell(folder, "sync -f mounted");
    JournalImpl journal = open(directory, new ArrayList<>());
    if (syncsDirectory) {
      shell(directory, "sync .");
    }
    long first = journal.getCurrentFile().getFileID();
    Runnable crash = crashOf(mounted);
    int synced = 0;
    while (journal.getCurrentFile().getFileID() == first) {
      journal.appendAddRecord(++synced, (byte) 1, new byte[100_000], true);
    }
    crash.run();
    try {
      journal.stop();
    } catch (Exception _) {
      // its file system is gone
    }
    shell(folder, "umount -l mounted && cp disk crashed && mount -o loop crashed mounted");
    List<RecordInfo> found = new ArrayList<>();
    open(directory, found).stop();
    shell(folder, "umount mounted && rm -r \"$PWD\"");
    return found.size() < synced;
  }

  JournalImpl open(Path directory, List<RecordInfo> found) throws Exception {
    var files = new NIOSequentialFileFactory(directory.toFile(), true, 1);
    var journal = new JournalImpl(10 << 20, 2, -1, 0, 0, files, "data", "amq", 1);
    journal.start();
    journal.load(found, new ArrayList<>(), null);
    return journal;
  }

  /** Prepares the call, because the loss is possible only until the next file is synced. */
  Runnable crashOf(Path mounted) throws Throwable {
    Linker linker = Linker.nativeLinker();
    var number = ValueLayout.JAVA_INT;
    var open = linker.downcallHandle(
        linker.defaultLookup().findOrThrow("open"), FunctionDescriptor.of(number, ValueLayout.ADDRESS, number));
    var ioctl = linker.downcallHandle(
        linker.defaultLookup().findOrThrow("ioctl"),
        FunctionDescriptor.of(number, number, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS));
    int descriptor = (int) open.invokeExact(Arena.global().allocateFrom(mounted.toString()), 0);
    var flags = Arena.global().allocateFrom(number, NO_LOG_FLUSH);
    return () -> {
      try {
        if ((int) ioctl.invokeExact(descriptor, EXT4_IOC_SHUTDOWN, flags) != 0) {
          throw new IOException("ext4 did not shut down");
        }
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
    };
  }

  void shell(Path directory, String command) throws Exception {
    if (new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).inheritIO().start().waitFor() != 0) {
      throw new IOException("failed: " + command);
    }
  }
}
