package org.ackmark.results.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ackmark.results.model.ResultsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every node, pipe and socket here is the test's own, in a temporary folder. */
@Timeout(60)
class DurableFileTest {
  private static final byte[] TEXT = "<page>".getBytes(StandardCharsets.UTF_8);

  @TempDir Path folder;

  @Test
  void shouldNotReplaceADevice() throws Exception {
    Path device = node("null", "c", "1", "3");
    DurableFile.replace(device, TEXT);
    assertTrue(Files.readAttributes(device, PosixFileAttributes.class).isOther());
    assertOnly(device);
  }

  @Test
  void shouldNotWriteOverADisk() throws Exception {
    Path disk = node("disk", "b", "240", "77"); // a number for experiments: no driver has it
    ResultsException refused =
        assertThrows(ResultsException.class, () -> DurableFile.replace(disk, TEXT));
    assertEquals(disk + ": cannot be written: it is a block device", refused.getMessage());
  }

  @Test
  void shouldWriteToAPipe() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertEquals(0, run("mkfifo", pipe.toString()));
    CompletableFuture<byte[]> read = CompletableFuture.supplyAsync(() -> contents(pipe));
    DurableFile.replace(pipe, TEXT);
    assertTrue(Files.readAttributes(pipe, PosixFileAttributes.class).isOther());
    assertArrayEquals(TEXT, read.get());
  }

  @Test
  void shouldWriteToASocket() throws Exception {
    Path socket = folder.resolve("socket");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      DurableFile.replace(socket, TEXT);
      try (InputStream in = Channels.newInputStream(server.accept())) {
        assertArrayEquals(TEXT, in.readAllBytes());
      }
    }
    assertTrue(Files.readAttributes(socket, PosixFileAttributes.class).isOther());
  }

  @Test
  void shouldWriteTheTargetOfALinkAndKeepTheLink() throws IOException {
    Path target = Files.writeString(folder.resolve("target"), "old");
    Path second = Files.createSymbolicLink(folder.resolve("second"), Path.of("target"));
    Path first = Files.createSymbolicLink(folder.resolve("first"), second);
    DurableFile.replace(first, TEXT);
    assertTrue(Files.isSymbolicLink(first) && Files.isSymbolicLink(second));
    assertArrayEquals(TEXT, Files.readAllBytes(target));
  }

  @Test
  void shouldCreateTheTargetOfADanglingLink() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("target"));
    DurableFile.replace(link, TEXT);
    assertArrayEquals(TEXT, Files.readAllBytes(folder.resolve("target")));
  }

  @Test
  void shouldRejectALinkLoop() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("link"));
    assertThrows(ResultsException.class, () -> DurableFile.replace(link, TEXT));
    assertTrue(Files.isSymbolicLink(link));
  }

  @Test
  void shouldKeepTheModeAndTheOwner() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "old");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
    boolean root = run("chown", "12345:23456", file.toString()) == 0;
    DurableFile.replace(file, TEXT);
    assertArrayEquals(TEXT, Files.readAllBytes(file));
    assertEquals("rw-rw-r--", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertOnly(file);
    assumeTrue(root, "only root can give a file away: that the owner is kept was not tested");
    assertEquals(12345, Files.getAttribute(file, "unix:uid"));
    assertEquals(23456, Files.getAttribute(file, "unix:gid"));
  }

  @Test
  void shouldNotTouchAUsersFileInTheSameFolder() throws IOException {
    Path own = Files.writeString(folder.resolve("report.html.tmp"), "mine");
    DurableFile.replace(folder.resolve("report.html"), TEXT);
    assertEquals("mine", Files.readString(own));
  }

  @Test
  void shouldWriteIntoAFileThatAProcessHoldsOpen() throws Exception {
    Path file = folder.resolve("held");
    try (RandomAccessFile held = new RandomAccessFile(file.toFile(), "rw")) {
      held.writeBytes("before ");
      DurableFile.replace(descriptorOf(file), TEXT);
      held.seek(0);
      assertEquals("before <page>", held.readLine());
    }
  }

  @Test
  void shouldRejectAFolder() {
    ResultsException refused =
        assertThrows(ResultsException.class, () -> DurableFile.replace(folder, TEXT));
    assertEquals(folder + ": cannot be written: it is a directory", refused.getMessage());
  }

  private static Path descriptorOf(Path file) throws IOException {
    Path open = Path.of("/proc/self/fd");
    assumeTrue(Files.isDirectory(open), "no /proc here: writing to open files was not tested");
    try (Stream<Path> descriptors = Files.list(open)) {
      return descriptors
          .filter(descriptor -> Files.exists(descriptor) && same(descriptor, file))
          .findFirst()
          .orElseThrow();
    }
  }

  private static boolean same(Path descriptor, Path file) {
    try {
      return Files.isSameFile(descriptor, file);
    } catch (IOException e) {
      return false; // was closed meanwhile
    }
  }

  private Path node(String name, String... kind) throws Exception {
    Path node = folder.resolve(name);
    String[] command =
        Stream.concat(Stream.of("mknod", node.toString()), Stream.of(kind)).toArray(String[]::new);
    assumeTrue(run(command) == 0, "only root makes device nodes: this was not tested");
    return node;
  }

  private static int run(String... command) throws Exception {
    return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor();
  }

  private static byte[] contents(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      in.transferTo(all);
      return all.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void assertOnly(Path file) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(file), files.toList(), "no temporary file is left");
    }
  }
}
