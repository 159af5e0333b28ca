package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.cli.Agwp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A small Node.js repository whose commits are checked by the real {@code agwp gate} and ag-worker. */
final class DemoShop implements AutoCloseable {
  static final String TESTS = "FORCE_COLOR=1 node --test --test-reporter=spec";
  private static final String CHECKS = """
      defaults: {queue: ci}
      checks:
        lint: {run: 'for file in src/*.js test/*.js; do node --check "$file"; echo "ok $file"; done'}
        licenses: {run: grep license package.json}
        build: {run: 'mkdir dist && cp -v src/*.js dist', artifacts: [dist]}
        unit:
          after: [build]
          run: %s --test-reporter-destination=stdout --test-reporter=junit --test-reporter-destination=junit.xml
          junit: junit.xml
        smoke: {after: [build], run: 'node --print "require(''./dist/total.js'').total([100], 0)"'}
        package: {after: [lint, build, unit, smoke], run: tar czvf shop.tgz dist, artifacts: [shop.tgz]}
      """.formatted(TESTS);
  private static final String CART_TESTS = """
      const assert = require('node:assert');
      const { describe, it } = require('node:test');
      const { total } = require('../src/total.js');

      Error.stackTraceLimit = 0;
      describe('cart', () => {
        for (let items = 1; items <= 120; items++) {
          it(`cart case ${items}`, () => assert.equal(total(Array(items).fill(100), 0), items * 119));
        }
        it('applies the discount before tax', () => assert.strictEqual(total([100], 10), 107.1));
      });
      """;

  private final Path directory;
  private final Path repository;
  private final Api api;
  private final List<Process> workers = new ArrayList<>();

  DemoShop(Path directory, TestDatabase database, Api api) throws IOException {
    this.directory = directory;
    this.api = api;
    Command.installed("node", "nodejs");
    repository = Files.createDirectories(directory.resolve("shop"));
    git("init", "-q", "-b", "main");
    git("remote", "add", "origin", "https://git.example.com/acme/shop.git");
    write("package.json", "{\"name\": \"shop\", \"license\": \"MIT\"}\n");
    write("checks.yaml", CHECKS);
    write("test/cart.test.js", CART_TESTS);
    Command.run(directory, List.of("openssl", "genpkey", "-algorithm", "ed25519", "-out", "worker.pem")).orThrow();
    Command.run(directory, List.of("openssl", "pkey", "-in", "worker.pem", "-pubout", "-out", "worker.pub")).orThrow();
    AgwpCommand.Ran added =
        AgwpCommand.here("key", "add", "--db", database.url(), "--principal", "local", "--public-key", directory.resolve("worker.pub").toString());
    assertThat(added.status()).as(added.output()).isZero();
  }

  void startCheckWorker(String label) throws IOException {
    workers.add(worker("--queue", "ci", "--label", label, "--key", directory.resolve("worker.pem").toString(), "--run-checks", "--checkout", ".",
        "--sandbox", "none", "--inherit-env").redirectErrorStream(true).redirectOutput(directory.resolve(label + ".log").toFile()).start());
  }

  /** Commits a formula for the total of a cart, gates the commit, and returns its ID. */
  String gate(String author, String subjectLine, String formula, int exitStatus) throws IOException {
    write("src/total.js", """
        exports.total = (prices, discount) => {
          const net = prices.reduce((sum, price) => sum + price, 0);
          return %s;
        };
        """.formatted(formula));
    git("add", ".");
    git("-c", "user.name=" + author, "-c", "user.email=dev@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", subjectLine);
    git("update-ref", "refs/remotes/origin/main", "HEAD");
    run(inRepository(Command.java("-cp", System.getProperty("java.class.path"), Agwp.class.getName(), "gate", "--timeout", "3m")), exitStatus);
    return git("rev-parse", "HEAD").strip();
  }

  /** Runs one job of the queue as a plain command in the repository. */
  void runOnce(String queue, String label, String script, int exitStatus) {
    run(worker("--queue", queue, "--label", label, "--once", "--", "sh", "-c", script), exitStatus);
  }

  @Override
  public void close() {
    workers.forEach(Process::destroy);
    workers.forEach(worker -> worker.onExit().join());
  }

  private static void run(ProcessBuilder command, int exitStatus) {
    Command.Finished finished = Command.run(command);
    assertThat(finished.status()).as(finished.output()).isEqualTo(exitStatus);
  }

  private ProcessBuilder worker(String... arguments) {
    List<String> program = Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker");
    return inRepository(Stream.concat(program.stream(), Stream.of(arguments)).toList());
  }

  private ProcessBuilder inRepository(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(repository.toFile());
    // agwp gate would describe the commit with the variables of the CI system that runs this test.
    builder.environment().keySet().removeIf(name -> name.matches("(AGWP|GITHUB|GITLAB|CI)_.*"));
    builder.environment().put("AGWP_SERVER", api.base().toString());
    return builder;
  }

  private String git(String... arguments) {
    return Command.run(repository, Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).orThrow();
  }

  private void write(String path, String content) throws IOException {
    Files.createDirectories(repository.resolve(path).getParent());
    Files.writeString(repository.resolve(path), content);
  }
}
