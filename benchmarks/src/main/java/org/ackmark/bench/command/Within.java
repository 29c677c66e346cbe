package org.ackmark.bench.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The bounds of an option that is a size, a duration or a rate, written as a user would write them.
 * The option's field has the value in bytes, nanoseconds or per second.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Within {
  String min();

  String max();
}
