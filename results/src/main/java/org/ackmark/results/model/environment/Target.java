package org.ackmark.results.model.environment;

import java.util.List;
import org.ackmark.results.model.Checks;

/**
 * A directory in which a benchmark ran, with its file system and block devices.
 *
 * @param path the directory, which is redacted in result files by default
 * @param fileSystem such as {@code ext4}
 * @param mountOptions each option of the mount
 * @param freeBytes free space on the file system; absent if unknown
 * @param devices from the mounted device down to the disk; empty if none is known
 */
public record Target(
    String path,
    String fileSystem,
    List<String> mountOptions,
    Long freeBytes,
    List<Device> devices) {
  public Target {
    Checks.present("path", path);
    Checks.present("fileSystem", fileSystem);
    mountOptions = mountOptions == null ? List.of() : List.copyOf(mountOptions);
    devices = devices == null ? List.of() : List.copyOf(devices);
  }
}
