package org.ackmark.bench.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the names that a command-line option had in earlier releases. The old names are still
 * accepted, because scripts and the saved command lines of earlier runs may use them. The help and
 * all messages use only the current name.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Formerly {
  String[] value();
}
