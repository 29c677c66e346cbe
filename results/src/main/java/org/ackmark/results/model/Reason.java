package org.ackmark.results.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Says why something failed, in words for users and without the name of an exception. */
public final class Reason {
  private Reason() {}

  /** Returns a clause that names the file if one is known, and the line of code for a bug. */
  public static String of(Throwable failure) {
    String message = failure.getMessage();
    Throwable cause = failure.getCause();
    if (cause != null && (message == null || message.endsWith(cause.toString()))) {
      return (message == null ? "" : message.replace(cause.toString(), "")) + of(cause);
    }
    return switch (failure) {
      case FileSystemException e -> e.getFile() + ": " + withoutFile(e);
      case RuntimeException e when e.getClass().getName().startsWith("org.ackmark.") -> text(e);
      case IllegalArgumentException _, UncheckedIOException _ when message != null -> message;
      case RuntimeException _ -> "unexpected error" + place(failure) + ": " + text(failure);
      case LinkageError _, VirtualMachineError _ when message != null ->
          kind(failure) + ": " + message;
      default -> text(failure);
    };
  }

  /** Returns the reason for a sentence that names the file itself. */
  public static String withoutFile(IOException failure) {
    return switch (failure) {
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException e -> Objects.requireNonNullElse(e.getReason(), kind(e));
      default -> of(failure);
    };
  }

  private static String text(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), kind(failure));
  }

  /** Returns, for example, "no such file" or "out of memory". */
  private static String kind(Throwable failure) {
    return switch (failure.getClass().getSimpleName().replaceFirst("(Exception|Error)$", "")) {
      case "EOF" -> "the data ended early";
      case "", "IO", "Runtime" -> "no reason was given";
      case String name -> name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    };
  }

  private static String place(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .filter(
            frame -> frame.getModuleName() == null && frame.getLineNumber() > 0) // not the JDK's
        .findFirst()
        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }
}
