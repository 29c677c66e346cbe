package org.ackmark.powerloss;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Linux error codes, each mapped to the exception that the JDK throws for it. */
enum Errno {
  EACCES("Permission denied"),
  EBUSY("Device or resource busy"),
  EEXIST("File exists"),
  EINVAL("Invalid argument"),
  EISDIR("Is a directory"),
  ELOOP("Too many levels of symbolic links"),
  ENAMETOOLONG("File name too long"),
  ENOENT("No such file or directory"),
  ENOTDIR("Not a directory"),
  ENOTEMPTY("Directory not empty"),
  EPERM("Operation not permitted");

  private final String reason;

  Errno(String reason) {
    this.reason = reason;
  }

  FileSystemException at(Path file) {
    return at(file, null);
  }

  /** Returns the exception of a call with two paths; {@code other} may be null. */
  FileSystemException at(Path file, Path other) {
    String first = file.toString();
    String second = other == null ? null : other.toString();
    return switch (this) {
      case EACCES -> new AccessDeniedException(first, second, null);
      case EEXIST -> new FileAlreadyExistsException(first, second, null);
      case ENOENT -> new NoSuchFileException(first, second, null);
      default -> new FileSystemException(first, second, reason);
    };
  }

  /** Returns whether this error is the reason that an exception gives. */
  boolean isReasonOf(FileSystemException e) {
    return reason.equals(e.getReason());
  }
}
