package org.ackmark.bench.machine;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/** Links and calls functions of the C library. */
public final class NativeFunctions {
  private NativeFunctions() {}

  /** Throws an {@link UnsupportedOperationException} if the library lacks the function. */
  @SuppressWarnings("restricted") // links native code
  public static MethodHandle link(
      String name, FunctionDescriptor descriptor, Linker.Option... options) {
    Optional<MemorySegment> symbol = Linker.nativeLinker().defaultLookup().find(name);
    if (symbol.isEmpty()) {
      throw new UnsupportedOperationException("the C library has no function " + name);
    }
    return Linker.nativeLinker().downcallHandle(symbol.get(), descriptor, options);
  }

  public static Object call(MethodHandle function, Object... arguments) {
    try {
      return function.invokeWithArguments(arguments);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }
}
