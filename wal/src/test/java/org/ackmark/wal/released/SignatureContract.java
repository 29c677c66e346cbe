package org.ackmark.wal.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Programs written against the released types of a module keep compiling and linking, in whichever
 * package these are.
 *
 * <p>The module's {@code src/test/resources/signatures.txt} lists them. With {@code
 * -Dsignatures.write=true} the test brings the part on later additions up to date; the released
 * part is guarded by a checksum and changes only with a release, which takes in the additions.
 */
public interface SignatureContract {
  /** Where the signatures stand, in each module. */
  Path FILE = Path.of("src/test/resources/signatures.txt");

  /** Any class of the module. */
  Class<?> sample();

  /** {@link SignatureFile#releasedSum} of the latest release. */
  String releasedSum();

  /** The lines of the module as it is now. */
  default Set<String> present() throws Exception {
    return PublicSignatures.of(PublicSignatures.typesBeside(sample()));
  }

  @Test
  default void shouldKeepWhatProgramsUseOfTheRelease() throws Exception {
    assertEquals(List.of(), SignatureFile.read(FILE).breaks(present()));
  }

  @Test
  default void shouldNoticeAReleasedLineThatWasEditedOrRemoved() throws Exception {
    assertEquals(
        releasedSum(), SignatureFile.read(FILE).releasedSum(), "released lines of " + FILE);
  }

  @Test
  default void shouldListWhatWasAddedSinceTheRelease() throws Exception {
    SignatureFile listed = SignatureFile.read(FILE);
    SignatureFile actual = listed.withPresent(present());
    if (Boolean.getBoolean("signatures.write")) {
      actual.write(FILE);
    } else {
      assertEquals(
          String.join("\n", actual.added()),
          String.join("\n", listed.added()),
          "the part \"Added since\" of " + FILE + "; -Dsignatures.write=true updates it");
    }
  }
}
