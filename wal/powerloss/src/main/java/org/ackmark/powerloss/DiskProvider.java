package org.ackmark.powerloss;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/**
 * Implements the {@link java.nio.file.Files} operations for the simulated file system. Behaves like
 * the JDK's default provider on Linux.
 */
final class DiskProvider extends FileSystemProvider {
  private final PowerLossFileSystem fileSystem;
  private final Directories directories;
  private final Copies copies;

  DiskProvider(PowerLossFileSystem fileSystem, Directories directories) {
    this.fileSystem = fileSystem;
    this.directories = directories;
    this.copies = new Copies(directories);
  }

  @Override
  public String getScheme() {
    return PowerLossFileSystem.SCHEME;
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> env) {
    throw noUris();
  }

  @Override
  public FileSystem newFileSystem(Path path, Map<String, ?> env) {
    throw new UnsupportedOperationException(
        "a file can't be opened as a simulated file system; use new PowerLossFileSystem()");
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw noUris();
  }

  @Override
  public Path getPath(URI uri) {
    throw noUris();
  }

  private static UnsupportedOperationException noUris() {
    return new UnsupportedOperationException(
        "a URI does not identify a simulated file system; use PowerLossFileSystem.getPath");
  }

  private DiskPath own(Path path) {
    return fileSystem.own(path);
  }

  private Location existing(Path path, boolean follow) throws IOException {
    return PathLookup.locate(own(path), follow).existing();
  }

  private OpenFile open(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attrs)
      throws IOException {
    return OpenFile.open(
        own(path), options, NamedAttributes.initialPermissions(Metadata.OF_FILE, attrs));
  }

  /** {@code Files.readAllBytes} gives no options, and works on an interrupted thread. */
  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attrs) throws IOException {
    OpenFile file = open(path, options, attrs);
    return options.isEmpty() ? DiskChannel.uninterruptible(file) : DiskChannel.interruptible(file);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attrs) throws IOException {
    return DiskChannel.interruptible(open(path, options, attrs));
  }

  @Override
  public AsynchronousFileChannel newAsynchronousFileChannel(
      Path path,
      Set<? extends OpenOption> options,
      ExecutorService executor,
      FileAttribute<?>... attrs)
      throws IOException {
    if (options.contains(APPEND)) {
      throw new UnsupportedOperationException(
          "option=APPEND is not supported for asynchronous channels");
    }
    return new DiskAsynchronousChannel(open(path, options, attrs), executor);
  }

  @Override
  public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
    Set<OpenOption> chosen = Set.copyOf(List.of(options));
    if (chosen.contains(WRITE) || chosen.contains(APPEND)) {
      throw new UnsupportedOperationException(
          "options=" + chosen + ": WRITE and APPEND are not allowed for an input stream");
    }
    return Channels.newInputStream(DiskChannel.uninterruptible(open(path, chosen)));
  }

  @Override
  public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
    Set<OpenOption> chosen =
        new HashSet<>(options.length == 0 ? List.of(CREATE, TRUNCATE_EXISTING) : List.of(options));
    if (chosen.contains(READ)) {
      throw new IllegalArgumentException(
          "options=" + chosen + ": READ is not allowed for an output stream");
    }
    chosen.add(WRITE);
    return Channels.newOutputStream(DiskChannel.uninterruptible(open(path, chosen)));
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path dir, DirectoryStream.Filter<? super Path> filter) throws IOException {
    List<String> names = fileSystem.call(disk -> disk.list(listable(dir).onDisk()));
    return new DiskDirectoryStream(names.stream().map(dir::resolve).toList(), filter);
  }

  private Location listable(Path dir) throws IOException {
    try {
      Location at = existing(dir, true);
      at.require(PosixFilePermission.OWNER_READ);
      return at;
    } catch (FileSystemException e) {
      throw Errno.ENOTDIR.isReasonOf(e) ? new NotDirectoryException(dir.toString()) : e;
    }
  }

  @Override
  public void createDirectory(Path dir, FileAttribute<?>... attrs) throws IOException {
    Set<PosixFilePermission> permissions =
        NamedAttributes.initialPermissions(Metadata.OF_DIRECTORY, attrs);
    fileSystem.run(disk -> directories.createDirectory(own(dir), permissions));
  }

  @Override
  public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attrs)
      throws IOException {
    if (attrs.length > 0) {
      throw new UnsupportedOperationException(
          "attributes can't be set when creating a symbolic link");
    }
    fileSystem.run(disk -> directories.createSymbolicLink(own(link), own(target).plainText()));
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    fileSystem.run(disk -> directories.createLink(own(link), own(existing)));
  }

  @Override
  public Path readSymbolicLink(Path link) throws IOException {
    String target = fileSystem.call(disk -> existing(link, false).metadata().linkTarget());
    if (target == null) {
      throw new NotLinkException(link.toString());
    }
    return fileSystem.getPath(target);
  }

  @Override
  public void delete(Path path) throws IOException {
    fileSystem.run(disk -> directories.delete(own(path)));
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    fileSystem.run(disk -> copies.copy(own(source), own(target), options));
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    fileSystem.run(disk -> copies.move(own(source), own(target), options));
  }

  @Override
  public boolean isSameFile(Path path, Path path2) throws IOException {
    return path.equals(path2)
        || (path2.getFileSystem() == fileSystem
            && fileSystem.call(disk -> existing(path, true).isSameFile(existing(path2, true))));
  }

  @Override
  public boolean isHidden(Path path) {
    Path name = path.getFileName();
    return name != null && name.toString().startsWith(".");
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    fileSystem.run(disk -> existing(path, true));
    return fileSystem.getFileStores().iterator().next();
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    fileSystem.run(disk -> {
      Location at = PathLookup.find(own(path), true);
      for (AccessMode mode : modes) {
        at.require(
            switch (mode) {
              case READ -> PosixFilePermission.OWNER_READ;
              case WRITE -> PosixFilePermission.OWNER_WRITE;
              case EXECUTE -> PosixFilePermission.OWNER_EXECUTE;
            });
      }
    });
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    if (type != BasicFileAttributes.class && type != PosixFileAttributes.class) {
      throw new UnsupportedOperationException(
          "type=" + type.getName() + ": only basic and POSIX attributes are supported");
    }
    return type.cast(
        getFileAttributeView(path, PosixFileAttributeView.class, options).readAttributes());
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    String name = DiskAttributeView.NAMES.get(type);
    return name == null
        ? null
        : type.cast(new DiskAttributeView(name, own(path), PathLookup.follows(options)));
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    return new NamedAttributes(own(path), attributes, PathLookup.follows(options)).read();
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    new NamedAttributes(own(path), attribute, PathLookup.follows(options)).set(value);
  }
}
