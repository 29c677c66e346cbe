package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** Maven runs these tests on the module path, where only Ackmark's API is accessible. */
class ModulePathTest {
  @Test
  void shouldNotReachAnInternalPackage() {
    assertThrows(IllegalAccessException.class, () -> create("org.ackmark.wal.commit.DefaultEngine"));
  }

  @Test
  void shouldReachAnExportedPackage() throws ReflectiveOperationException {
    Object machine = create("org.ackmark.wal.store.StateMachine");
    assertEquals("org.ackmark.wal", machine.getClass().getModule().getName());
  }

  private static Object create(String name) throws ReflectiveOperationException {
    return Class.forName(name).getConstructor().newInstance();
  }
}
