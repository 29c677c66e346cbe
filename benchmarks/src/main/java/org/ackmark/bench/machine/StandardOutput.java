package org.ackmark.bench.machine;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;

/**
 * The standard output of this process, without a buffer. A user's log runs in the same process, and
 * its native code or its logger may print there too. {@link #reserve} keeps that out of Ackmark's
 * own messages and results. Writes are thread-safe.
 */
public final class StandardOutput extends OutputStream {
  private static final int OUT = 1;
  private static final int ERR = 2;

  private volatile OutputStream target = new FileOutputStream(FileDescriptor.out);

  /**
   * Makes this stream the only way to standard output. Whatever else this process or its children
   * print there goes to standard error from now on. Call it once, before any log is loaded.
   *
   * @return this stream
   * @throws UncheckedIOException if standard output or error is closed
   */
  public StandardOutput reserve() {
    var _ = System.console(); // the JDK asks only once whether standard output is a terminal
    MethodHandle dup = NativeFunctions.link("dup", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    MethodHandle dup2 =
        NativeFunctions.link("dup2", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    int copy = (int) NativeFunctions.call(dup, OUT);
    if (copy < 0 || (int) NativeFunctions.call(dup2, ERR, OUT) < 0) {
      throw new UncheckedIOException(new IOException("standard output or error is closed"));
    }
    target = new FileOutputStream(descriptor(copy));
    return this;
  }

  /** Opening {@code /dev/fd/N} instead would fail for a socket, and lose the offset of a file. */
  private static FileDescriptor descriptor(int number) {
    try {
      Field field = FileDescriptor.class.getDeclaredField("fd");
      field.setAccessible(true); // jvm.options opens java.io
      FileDescriptor descriptor = new FileDescriptor();
      field.setInt(descriptor, number);
      return descriptor;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this JDK's FileDescriptor has no field fd", e);
    }
  }

  @Override
  public void write(int octet) throws IOException {
    target.write(octet);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    target.write(bytes, offset, length);
  }
}
