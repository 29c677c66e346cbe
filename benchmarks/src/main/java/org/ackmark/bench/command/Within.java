package org.ackmark.bench.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the valid range of a size, duration or rate option, in command-line syntax such as
 * {@code 100ms}. The annotated field receives the value in bytes, nanoseconds or units per second.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Within {
  String min();

  String max();
}
