package org.ackmark.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Run;

/**
 * The Git repository of a user's project. No method changes its working tree, index or references.
 * The methods block while git runs. Immutable.
 *
 * @param top the real path of its working tree
 */
public record Repository(Path top) {
  /** A Git hook sets these, and they would redirect commands that are meant for another tree. */
  public static final List<String> REDIRECTING =
      List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR");

  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String SUBMODULE = "160000 ";

  /** Returns the repository whose working tree holds a file or directory. */
  public static Optional<Repository> holding(Path place) {
    try {
      return Stream.iterate(place.toRealPath(), Objects::nonNull, Path::getParent)
          .filter(at -> Files.exists(at.resolve(".git")))
          .findFirst()
          .map(Repository::new);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the repository of the current directory. */
  public static Optional<Repository> current() {
    return holding(Path.of(""));
  }

  /**
   * Returns the repository to which a plugin belongs: the one that holds it, or else that of the
   * current directory unless it is Ackmark's. Git runs what a repository configures, so that one
   * counts only if its owner is this user or supplies the plugin.
   */
  public static Optional<Repository> of(Plugin plugin) {
    return plugin.own().stream()
        .flatMap(place -> holding(place).stream())
        .findFirst()
        .or(() -> current().filter(here -> !here.isAckmarks() && here.isTrustedFor(plugin)));
  }

  boolean isTrustedFor(Plugin plugin) {
    try {
      UserPrincipal owner = Files.getOwner(top.resolve(".git"));
      return owner.equals(Files.getOwner(Path.of("/proc/self")))
          || owner.equals(Files.getOwner(plugin.own().getFirst()));
    } catch (IOException e) {
      return false; // a run is valid without its commit
    }
  }

  /** Returns whether this is the checkout from which the program runs. */
  public boolean isAckmarks() {
    return Checkout.root().filter(top::equals).isPresent();
  }

  /**
   * Returns the commit that is checked out; empty if git can't tell. Untracked files do not make it
   * dirty, as in {@code git describe}, because a job leaves its builds and results in the tree.
   */
  public Optional<Run.Git> head() {
    return find("HEAD")
        .map(commit ->
            new Run.Git(
                commit,
                !ask("status", "--porcelain", "--untracked-files=no").equals(Optional.of(""))));
  }

  /**
   * Returns the commit of a reference.
   *
   * @throws UsageException if there is none; it says what to fetch
   */
  public String commit(String ref) {
    return find(ref).orElseThrow(() -> new UsageException(unknown(ref)));
  }

  /** Returns the commit of a reference; empty if there is none. */
  public Optional<String> find(String ref) {
    return ref.startsWith("-")
        ? Optional.empty()
        : ask("rev-parse", "--verify", "--quiet", ref + "^{commit}");
  }

  public boolean isShallow() {
    return ask("rev-parse", "--is-shallow-repository").equals(Optional.of("true"));
  }

  /**
   * Returns whether a commit is in the history of the checkout or of a reference, and so complete.
   */
  public boolean reaches(String commit) {
    return find(commit).isPresent()
        && ask("rev-list", "-1", commit, "--not", "--all").equals(Optional.of(""));
  }

  private String unknown(String ref) {
    Optional<String> shallow = ask("rev-parse", "--is-shallow-repository");
    if (shallow.isEmpty()) {
      return "git can't read the repository %s; install git, or see what git status says there"
          .formatted(top);
    }
    String unknown = "'%s' is not a commit in the repository %s; ".formatted(ref, top);
    if (find("origin/" + ref).isPresent()) {
      return unknown + "did you mean 'origin/" + ref + "'?";
    }
    String fetch =
        "run git fetch origin %s, and use FETCH_HEAD".formatted(ref.replaceFirst("^origin/", ""));
    if (shallow.get().equals("true")) {
      boolean ancestor = ref.contains("^") || ref.contains("~");
      return unknown
          + "the clone is shallow, so "
          + (ancestor ? "run git fetch --unshallow" : fetch);
    }
    return unknown + "correct the name, or " + fetch;
  }

  /**
   * Checks out a commit with its submodules in an empty directory. The directory becomes a
   * repository that reads the objects of this one, so that a build can ask git for its version.
   *
   * @param notes receives a sentence for each submodule that is left empty
   * @throws UsageException if the commit of a submodule must be fetched, or git fails
   */
  public void unpack(String commit, Path folder, Consumer<String> notes) throws IOException {
    try {
      checkOut(commit, Files.createDirectories(folder).toRealPath());
      for (Submodule module : submodules(commit)) {
        unpackSubmodule(module, folder, notes);
      }
    } catch (ToolException e) {
      throw new UsageException(
          "commit %.12s of %s can't be checked out: %s"
              .formatted(commit, top, e.lastLine().orElse(e.getMessage())),
          e);
    }
  }

  private void checkOut(String commit, Path folder) throws IOException {
    Repository copy = new Repository(folder);
    Path own = folder.resolve(".git");
    Path shared = top.resolve(run("rev-parse", "--git-common-dir"));
    boolean sha256 = commit.length() == 64;
    copy.tool(List.of("init", "--quiet"))
        .with(Map.of("GIT_DEFAULT_HASH", sha256 ? "sha256" : "sha1"))
        .runAsIo();
    Files.writeString(own.resolve("objects/info/alternates"), shared.resolve("objects") + "\n");
    if (Files.exists(shared.resolve("shallow"))) {
      Files.copy(shared.resolve("shallow"), own.resolve("shallow"));
    }
    // A build may describe its commit by a tag, check its changes against origin/main, or find a
    // submodule by an address that is relative to origin.
    String refs =
        run(
            "for-each-ref",
            "--format=%(objectname) %(refname)",
            "refs/heads",
            "refs/remotes",
            "refs/tags");
    Files.writeString(own.resolve("packed-refs"), refs.isEmpty() ? "" : refs + "\n");
    Optional<String> origin = ask("config", "remote.origin.url");
    if (origin.isPresent() && copy.ask("remote", "add", "--", "origin", origin.get()).isEmpty()) {
      throw new IOException(
          folder + " can't be given the address of origin"); // it may hold a token
    }
    writeFiles(commit, own);
    copy.tool(List.of("update-ref", "--no-deref", "HEAD", commit)).runAsIo();
  }

  /** This repository writes them, because it has the filters and the remote of a partial clone. */
  private void writeFiles(String tree, Path own) throws IOException {
    into(
            own,
            own.resolve("index"),
            "--work-tree=" + own.getParent(),
            "-c",
            "core.sparseCheckout=false",
            "read-tree",
            "--reset",
            "-u",
            "--no-recurse-submodules",
            tree)
        .runAsIo();
  }

  /** Returns git for this repository, but with another index and the objects of another one. */
  private Tool into(Path other, Path index, String... words) throws IOException {
    return tool(Stream.concat(Stream.of("-c", "core.splitIndex=false"), Stream.of(words)).toList())
        .with(
            Map.of("GIT_INDEX_FILE", index.toString(), "GIT_OBJECT_DIRECTORY", other + "/objects"));
  }

  private static void unpackSubmodule(Submodule module, Path folder, Consumer<String> notes)
      throws IOException {
    if (!module.isCheckedOut()) {
      notes.accept(
          "submodule %s stays empty; if the build needs it, run git submodule update --init"
              .formatted(module.path));
    } else if (module.repository.find(module.commit).isEmpty()) {
      throw new UsageException(
          "submodule %s lacks commit %.12s; run git -C %s fetch origin %s"
              .formatted(module.path, module.commit, module.repository.top, module.commit));
    } else {
      module.repository.unpack(module.commit, folder.resolve(module.path), notes);
    }
  }

  /**
   * Like {@link #unpack} for the working tree, with the uncommitted changes to the files that Git
   * tracks. Any other file may be the product of an earlier build, and is left out.
   */
  public void copy(Path folder) throws IOException {
    Path own = Files.createDirectories(folder).toRealPath().resolve(".git");
    checkOut(commit("HEAD"), own.getParent());
    // The changes are staged in a copy of the index, and their objects go to the new repository.
    Path index = own.resolve("changes");
    Files.copy(
        top.resolve(run("rev-parse", "--git-path", "index")),
        index,
        StandardCopyOption.COPY_ATTRIBUTES);
    into(own, index, "add", "--update").runAsIo();
    String tree =
        into(own, index, "write-tree", "--missing-ok").discardingErrors().runAsIo().strip();
    writeFiles(tree, own);
    for (Submodule module : new Repository(own.getParent()).submodules(tree)) {
      Repository original = new Repository(top.resolve(module.path));
      if (Files.exists(original.top.resolve(".git"))) {
        original.copy(folder.resolve(module.path));
      }
    }
  }

  /** A submodule as a commit names it, and the place where the working tree would have it. */
  public record Submodule(String path, String commit, Repository repository) {
    public boolean isCheckedOut() {
      return Files.exists(repository.top.resolve(".git"));
    }
  }

  /** Returns the submodules of a commit, without the nested ones. */
  public List<Submodule> submodules(String commit) throws IOException {
    return paths("ls-tree", "-r", "-d", "-z", commit).stream()
        .filter(entry -> entry.startsWith(SUBMODULE))
        .map(entry -> entry.split("[ \t]", 4)) // mode, type, commit and path
        .map(parts ->
            new Submodule(
                parts[3], parts[2], new Repository(top.resolve(pathNow(commit, parts[3])))))
        .toList();
  }

  /** A submodule keeps its name when it is moved. */
  private String pathNow(String commit, String path) {
    return ask("config", "-z", "--blob", commit + ":.gitmodules", "--list").stream()
        .flatMap(all -> Stream.of(all.split("\0")))
        .filter(entry -> entry.endsWith(".path\n" + path))
        .flatMap(entry -> ask("config", "--file", ".gitmodules", entry.split("\n", 2)[0]).stream())
        .findFirst()
        .orElse(path);
  }

  /** Returns the output of a command of git; empty if it fails. */
  public Optional<String> ask(String... words) {
    try {
      return Optional.of(run(words));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the output of a command of git. */
  public String run(String... words) throws IOException {
    return tool(List.of(words)).discardingErrors().runAsIo().strip();
  }

  /** Returns the entries that a command of git prints with {@code -z}. */
  public List<String> paths(String... words) throws IOException {
    String output = tool(List.of(words)).discardingErrors().runAsIo();
    return output.isEmpty() ? List.of() : List.of(output.split("\0"));
  }

  /**
   * Returns git with these arguments.
   *
   * <p>Git refuses a repository of another user, whose configuration can start programs. The owner
   * of this tree already supplies the code that Ackmark runs, so this one tree is trusted for this
   * one command. That does not hold where anybody can create {@code .git}, as in {@code /tmp}.
   */
  public Tool tool(List<String> words) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", top.toString()));
    if (!Files.getPosixFilePermissions(top).contains(PosixFilePermission.OTHERS_WRITE)) {
      command.addAll(List.of("-c", "safe.directory=" + top));
    }
    // Without the last option, root would replace the user's index with a file of its own.
    command.addAll(List.of("-c", "core.fsmonitor=", "--no-optional-locks"));
    command.addAll(words);
    return Tool.of(command, TIMEOUT).without(REDIRECTING);
  }
}
