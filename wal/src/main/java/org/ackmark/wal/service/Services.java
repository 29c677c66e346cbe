package org.ackmark.wal.service;

import java.util.ServiceLoader;

/** Finds the providers of this library's own services, however it was packaged. Thread-safe. */
public final class Services {
  private Services() {}

  /**
   * Returns a new provider. The thread's context class loader is not used, because it may not find
   * this library, or may find a different copy of it.
   *
   * @param providerName the class to use if no service file names one
   */
  public static <S> S load(Class<S> service, String providerName) {
    // For an application that has merged these classes into its own module, which has no "uses".
    service.getModule().addUses(service);
    return ServiceLoader.load(service, service.getClassLoader())
        .findFirst()
        .orElseGet(() -> loadByName(service, providerName));
  }

  /** Many builds of a single jar drop META-INF, or relocate classes and leave service files. */
  private static <S> S loadByName(Class<S> service, String name) {
    try {
      return Class.forName(name).asSubclass(service).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "ackmark-wal is incomplete: a jar that repackages it must keep META-INF/services/%s and %s"
              .formatted(service.getName(), name),
          e);
    }
  }
}
