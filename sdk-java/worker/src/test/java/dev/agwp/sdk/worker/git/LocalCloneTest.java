package dev.agwp.sdk.worker.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checkouts from shallow and partial clones, and from linked work trees. */
@CiTier
final class LocalCloneTest {
  private static final String GIT = "git() { command git -c user.name=Test -c user.email=test@example.com -c protocol.file.allow=always \"$@\"; }\n";
  private static final String STATE = "git for-each-ref; cat .git/config; cksum .git/index; cat .git/shallow .git/FETCH_HEAD 2>&1 || true";

  private final Path directory;
  private final Path clone;

  LocalCloneTest(@TempDir Path directory) {
    Command.installed("git", "git");
    this.directory = directory;
    this.clone = directory.resolve("clone");
    shell(directory, """
        git init -q -b main origin && cd origin && git config uploadpack.allowFilter true && mkdir a b
        for n in 1 2 3; do echo a$n > a/file; echo b$n > b/file; git add .; git commit -qm $n; [ $n != 1 ] || git tag -a -m v1 v1; done
        git branch topic/old HEAD~
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--depth=1", "--filter=blob:none", "--filter=tree:0 --sparse", "--depth=1 --filter=blob:none --sparse"})
  void history_is_complete_and_the_clone_keeps_its_refs(String options) throws IOException, InterruptedException {
    shell(directory, "git clone -q " + options + " file://$PWD/origin clone && git -C clone commit -q --allow-empty -m Unpushed");
    String before = shell(clone, STATE);

    Path checkout = checkOut(clone, "history");

    assertThat(shell(checkout, "git fsck --no-dangling; git rev-list --count origin/main; git describe --abbrev=0; git show origin/topic/old:b/file")
        .lines()).containsExactly("4", "v1", "b2");
    assertThat(shell(checkout, "git for-each-ref --format='%(refname)'").lines())
        .containsExactly("refs/remotes/origin/main", "refs/remotes/origin/topic/old", "refs/tags/v1");
    assertThat(shell(clone, STATE)).isEqualTo(before);
  }

  @Test
  void local_branch_overrides_a_conflicting_remote_one() throws IOException, InterruptedException {
    shell(directory, "git clone -q origin clone && git -C clone branch topic");

    assertThat(shell(checkOut(clone, "history"), "git for-each-ref --format='%(refname:short)' refs/remotes").lines())
        .containsExactly("origin/main", "origin/topic");
  }

  @Test
  void history_comes_with_the_transport_settings_of_the_clone() throws IOException, InterruptedException {
    shell(directory, """
        git clone -q --depth=1 file://$PWD/origin clone && git -C clone remote set-url origin "host.invalid:$PWD/origin"
        git -C clone config ssh.variant simple && git -C clone config core.sshCommand 'f() { sh -c "$2"; }; f'
        """);

    assertThat(shell(checkOut(clone, "history"), "git rev-list --count HEAD; cat .git/config")).startsWith("3\n").doesNotContain("invalid");
  }

  @Test
  void truncated_history_is_rejected() {
    shell(directory, "git clone -q --depth=1 file://$PWD/origin clone && rm -rf origin");

    assertThatThrownBy(() -> checkOut(clone, "history")).hasMessageContaining("run git fetch --unshallow in the shallow clone " + clone);
    assertThatThrownBy(() -> source("file://" + clone).checkOut(head(clone), empty(), List.of("history"))).hasMessageContaining("--unshallow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"blob:none", "tree:0"})
  void partial_clone_downloads_only_what_a_check_needs(String filter) throws IOException, InterruptedException {
    shell(directory, "git clone -q --no-checkout --filter=" + filter + " file://$PWD/origin clone");
    String blobs = "git cat-file --batch-all-objects --batch-check 2>&1 | grep -c ' blob '";
    Path inputs = empty();

    source(clone.toString()).checkOutInputs(head(clone), inputs, List.of("a"), empty());
    assertThat(shell(inputs, "git fsck --no-dangling 2> /dev/null; git ls-files; cat a/file").lines()).containsExactly("a/file", "a3");
    assertThat(shell(clone, blobs)).isEqualTo("1");

    assertThat(checkOut(clone).resolve("b/file")).hasContent("b3");
    assertThat(shell(clone, blobs)).isEqualTo("2");
  }

  @Test
  void partial_clone_without_its_remote_does_not_report_a_missing_commit() {
    shell(directory, "git clone -q --sparse --filter=blob:none file://$PWD/origin clone && rm -rf origin");

    assertThatThrownBy(() -> checkOut(clone)).isNotInstanceOf(CommitNotFoundException.class).hasMessageContaining("is a partial clone");
    assertThatThrownBy(() -> source(clone.toString()).checkOut("1".repeat(40), empty(), List.of())).isInstanceOf(CommitNotFoundException.class);
  }

  @Test
  void submodule_comes_from_the_clone_of_a_linked_work_tree() throws IOException, InterruptedException {
    addSubmodule();
    shell(clone, "git worktree add -q ../linked && git -C ../linked submodule -q update --init --depth=1 && rm -rf ../origin");
    Path linked = directory.resolve("linked");

    assertThat(checkOut(linked, "submodules").resolve("library/a/file")).hasContent("a3");
    assertThat(checkOut(clone.resolve(".git"), "submodules").resolve("library/a/file")).hasContent("a3");
    assertThatThrownBy(() -> checkOut(linked, "submodules", "history")).hasMessageContaining("--unshallow");
  }

  /** Git accepts no local URL of a submodule by default, so the test reads the URL that git has resolved. */
  @Test
  void relative_url_of_a_submodule_is_relative_to_the_remote_of_the_clone() throws IOException {
    addSubmodule();
    Path checkout = empty();

    assertThatThrownBy(() -> source(clone + "/.git").checkOut(head(clone), checkout, List.of("submodules")))
        .hasMessageContaining("run git submodule update --init");
    assertThat(shell(checkout, "git config submodule.library.url")).isEqualTo("file://" + directory.resolve("origin"));
  }

  @Test
  void lfs_files_that_the_clone_lacks_come_from_its_remote() throws IOException, InterruptedException {
    Command.installed("git-lfs", "git-lfs");
    shell(directory, """
        (cd origin && git lfs install --local && git lfs track '*.bin' && echo weights > b/model.bin && git add . && git commit -qm Model)
        git clone -q --sparse file://$PWD/origin clone
        """);

    assertThat(checkOut(clone, "lfs").resolve("b/model.bin")).hasContent("weights");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http.URL/.extraheader", "http.extraheader"})
  void submodule_gets_the_header_of_the_clone_only_on_the_host_of_the_remote(String key) throws IOException, InterruptedException {
    addSubmodule();
    try (FileServer own = new FileServer(directory, true); FileServer other = new FileServer(directory, false)) {
      shell(clone, """
          git -C ../origin update-server-info && git remote set-url origin URL/parent/.git && git config KEY 'Authorization: TOKEN'
          git config -f .gitmodules submodule.library.url URL/origin/.git
          git config -f .gitmodules submodule.other.path other && git config -f .gitmodules submodule.other.url OTHER/origin/.git
          git add .gitmodules && git update-index --add --cacheinfo 160000,$(git rev-parse HEAD:library),other && git commit -qm Other
          """.replace("KEY", key).replace("URL", own.url()).replace("OTHER", other.url()).replace("TOKEN", FileServer.TOKEN));

      Path checkout = checkOut(clone, "submodules");

      assertThat(shell(checkout, "cat library/a/file other/a/file; grep -rl hunter2 . || true").lines()).containsExactly("a3", "a3");
      assertThat(other.authorizations).containsOnly("");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lfs_gets_the_header_of_the_clone_unless_the_commit_names_another_host(boolean redirected) throws IOException {
    Command.installed("git-lfs", "git-lfs");
    try (FileServer own = new FileServer(directory, false); FileServer other = new FileServer(directory, false)) {
      shell(directory, """
          git clone -q origin clone && cd clone && git remote set-url origin %s/origin && git config http.extraheader 'Authorization: %s'
          echo '*.bin filter=lfs' > .gitattributes && git lfs pointer --file=a/file > model.bin
          if %s; then git config -f .lfsconfig lfs.url %s/lfs; fi
          git add . && git commit -qm Model
          """.formatted(own.url(), FileServer.TOKEN, redirected, other.url()));

      // Neither server has the file.
      assertThatThrownBy(() -> checkOut(clone, "lfs")).hasMessageContaining("git lfs exited");
      assertThat((redirected ? other : own).authorizations).containsOnly(redirected ? "" : FileServer.TOKEN);
    }
  }

  /** Serves a directory for git's dumb HTTP transport. */
  private static final class FileServer implements AutoCloseable {
    static final String TOKEN = "Bearer hunter2";

    final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FileServer(Path root, boolean needsToken) throws IOException {
      server.createContext("/", exchange -> {
        try (exchange) {
          String authorization = String.join(",", exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
          authorizations.add(authorization);
          Path file = root.resolve(exchange.getRequestURI().getPath().substring(1));
          int status = needsToken && !authorization.equals(TOKEN) ? 403 : Files.isRegularFile(file) ? 200 : 404;
          exchange.sendResponseHeaders(status, status == 200 ? 0 : -1);
          if (status == 200) {
            Files.copy(file, exchange.getResponseBody());
          }
        }
      });
      server.start();
    }

    String url() {
      return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }

  /** Clones a repository that has {@code origin} as a submodule with a relative URL. */
  private void addSubmodule() {
    shell(directory, """
        git init -q parent && git -C parent submodule -q add ../origin library && git -C parent commit -qm Library
        git clone -q file://$PWD/parent clone
        """);
  }

  private Path checkOut(Path repository, String... parts) throws IOException, InterruptedException {
    Path checkout = empty();
    source(repository.toString()).checkOut(head(repository), checkout, List.of(parts));
    return checkout;
  }

  private Path empty() throws IOException {
    return Files.createTempDirectory(directory, "checkout");
  }

  private static GitCheckout source(String location) {
    return new GitCheckout(GitRepository.of(location), Duration.ofSeconds(1));
  }

  private static String head(Path repository) {
    return shell(repository, "git rev-parse HEAD");
  }

  private static String shell(Path directory, String script) {
    return Command.run(directory, List.of("sh", "-ec", GIT + script)).orThrow().strip();
  }
}
