package org.ackmark.bench.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class ArchiveModesTest {
  /** Maven takes a mode that is not stated from the build's files, and so from its umask. */
  @ParameterizedTest
  @ValueSource(strings = {"files.xml", "with-runtime.xml"})
  void shouldLeaveNoModeToTheUmask(String descriptor) throws Exception {
    NodeList sets =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(Path.of("src/main/package", descriptor).toFile())
            .getElementsByTagName("fileSet");
    assertTrue(sets.getLength() > 0);
    for (int i = 0; i < sets.getLength(); i++) {
      Element set = (Element) sets.item(i);
      assertEquals(1, set.getElementsByTagName("fileMode").getLength(), set::getTextContent);
      assertEquals(1, set.getElementsByTagName("directoryMode").getLength(), set::getTextContent);
    }
  }
}
