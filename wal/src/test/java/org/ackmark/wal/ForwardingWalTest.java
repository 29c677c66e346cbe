package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ForwardingWalTest {
  @Test
  void shouldNotHideAMethodThatWasAddedWithADefault() throws NoSuchMethodException {
    for (Method method : Wal.class.getMethods()) {
      if (method.isDefault() && !method.getName().equals("commit")) {
        assertEquals(
            ForwardingWal.class,
            ForwardingWal.class
                .getMethod(method.getName(), method.getParameterTypes())
                .getDeclaringClass(),
            method.getName());
      }
    }
  }
}
