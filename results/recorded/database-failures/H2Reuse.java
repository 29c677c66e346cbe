import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/**
 * Shows without the crash lab that MVStore misses synced commits once it reuses space. A copy of
 * the open file is what a killed process leaves. Run it with: java -cp h2-2.5.252.jar H2Reuse.java
 */
class H2Reuse {
  private static final int COMMITS = 150;

  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("h2");
    Path file = folder.resolve("store.mv");
    Path copy = folder.resolve("copy.mv");
    Random random = new Random(1);
    long key = 0;
    for (int pauseMs : new int[] {0, 46_000}) { // old chunks are retained for 45 s
      Thread.sleep(pauseMs);
      MVStore store = open(file);
      MVMap<Long, byte[]> map = store.openMap("map");
      int missing = 0;
      for (int i = 0; i < COMMITS; i++) {
        map.put(++key, new byte[random.nextInt(20) == 0 ? 40_000 : 200]);
        store.commit();
        store.sync();
        MVStore found = open(Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING));
        missing += found.openMap("map").containsKey(key) ? 0 : 1;
        found.closeImmediately();
      }
      store.closeImmediately();
      System.out.printf("after %d ms: %d of %d commits missing%n", pauseMs, missing, COMMITS);
    }
    Files.delete(file);
    Files.delete(copy);
    Files.delete(folder);
  }

  private static MVStore open(Path file) {
    return new MVStore.Builder().fileName(file.toString()).autoCommitDisabled().open();
  }
}
