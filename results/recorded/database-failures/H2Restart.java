import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/**
 * Shows without the crash lab that, after a kill, MVStore may lose a later commit in a clean
 * restart, once it reuses space. Run it with: java -cp h2-2.5.252.jar H2Restart.java
 */
class H2Restart {
  private static final int FILES = 1000;

  public static void main(String[] arguments) throws Exception {
    Path file = Files.createTempFile("h2", ".mv");
    List<byte[]> files = new ArrayList<>();
    Random random = new Random(1);
    for (int pauseMs : new int[] {0, 46_000}) { // old chunks are retained for 45 s
      Thread.sleep(pauseMs);
      int missing = 0;
      for (int i = 0; i < FILES; i++) {
        if (files.size() == i) {
          files.add(killedAfter(1 + random.nextInt(20), file, new byte[0], random));
        }
        Files.write(file, files.get(i));
        open(file).close();
        Files.write(file, killedAfter(1, file, Files.readAllBytes(file), random));
        missing += keepsNextCommit(file) ? 0 : 1;
      }
      System.out.printf("after %d ms: %d of %d commits missing%n", pauseMs, missing, FILES);
    }
    Files.delete(file);
  }

  /** Returns a copy of the open file, which is what a killed process leaves. */
  private static byte[] killedAfter(int commits, Path file, byte[] before, Random random)
      throws IOException {
    MVStore store = open(Files.write(file, before));
    for (int i = 0; i < commits; i++) {
      commit(store, 1 + random.nextInt(200));
    }
    byte[] left = Files.readAllBytes(file);
    store.closeImmediately();
    return left;
  }

  private static boolean keepsNextCommit(Path file) {
    long last;
    try (MVStore store = open(file)) {
      last = commit(store, 1);
    }
    try (MVStore store = open(file)) {
      return store.openMap("map").containsKey(last);
    }
  }

  /** Returns the last key. */
  private static long commit(MVStore store, int records) {
    MVMap<Long, byte[]> map = store.openMap("map");
    for (int i = 0; i < records; i++) {
      map.put(map.sizeAsLong() + 1, new byte[128]);
    }
    store.commit();
    store.sync();
    return map.sizeAsLong();
  }

  private static MVStore open(Path file) {
    return new MVStore.Builder().fileName(file.toString()).autoCommitDisabled().open();
  }
}
