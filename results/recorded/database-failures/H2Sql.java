import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Random;

/**
 * Looks for each synced commit in a copy of the file, which is what a killed process leaves. Run it
 * with {@code java -cp h2-2.5.252.jar H2Sql.java}.
 */
public class H2Sql {
  public static void main(String[] args) throws Exception {
    Path folder = Files.createTempDirectory("h2");
    Random random = new Random(1);
    long key = 0;
    for (int pauseMs : new int[] {0, 46_000}) { // old chunks are retained for 45 s
      Thread.sleep(pauseMs);
      Connection db = DriverManager.getConnection("jdbc:h2:" + folder + "/db");
      Statement sql = db.createStatement();
      sql.execute("SET WRITE_DELAY 0");
      sql.execute("create table if not exists t(k bigint primary key, v varbinary(100000))");
      PreparedStatement insert = db.prepareStatement("insert into t values(?,?)");
      int missing = 0;
      for (int i = 0; i < 150; i++) {
        insert.setLong(1, ++key);
        insert.setBytes(2, new byte[random.nextInt(20) == 0 ? 40_000 : 200]);
        insert.execute();
        sql.execute("CHECKPOINT SYNC");
        missing += isInCopy(folder, key) ? 0 : 1;
      }
      sql.execute("SHUTDOWN IMMEDIATELY");
      System.out.println("after " + pauseMs + " ms: missing " + missing + " of 150");
    }
  }

  private static boolean isInCopy(Path folder, long key) throws Exception {
    Files.copy(
        folder.resolve("db.mv.db"),
        folder.resolve("copy.mv.db"),
        StandardCopyOption.REPLACE_EXISTING);
    Statement sql = DriverManager.getConnection("jdbc:h2:" + folder + "/copy").createStatement();
    ResultSet rows = sql.executeQuery("select k from t where k=" + key);
    boolean found = rows.next();
    sql.execute("SHUTDOWN IMMEDIATELY");
    return found;
  }
}
