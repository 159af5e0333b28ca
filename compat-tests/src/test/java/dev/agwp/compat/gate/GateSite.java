package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An installation, a git repository and, on request, a server with tokens and a registered key, as a team would set them up. */
final class GateSite implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(90);
  /** An ID without an account, for a worker that must not be root. */
  private static final String ORDINARY_USER = "54321";

  final Path directory;
  final Path repository;
  final Map<String, String> environment = new HashMap<>();

  private final List<Process> processes = new ArrayList<>();
  private ServerProcess server;

  GateSite(Path directory) throws IOException {
    Stream.of("git", "bash", "openssl").forEach(program -> Command.installed(program, program));
    this.directory = directory;
    this.repository = Files.createDirectory(directory.resolve("repository"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    // Hard links keep the class-data archive valid. Symbolic links would hide the site's directory from processesWith.
    Command.run(directory, List.of("cp", "-al", SiteTemplate.directory().resolve("agwp").toString(), ".")).orThrow();
    environment.put("PATH", directory.resolve("agwp/bin") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_OPTS", SiteTemplate.JAVA_OPTS);
    environment.put("HOME", directory.resolve("home").toString());
    environment.put("TMPDIR", directory.resolve("scratch").toString());
    environment.put("LANG", "C.UTF-8");
    shell("""
        mkdir "$HOME" "$TMPDIR"
        git config --global user.name Test && git config --global user.email test@example.com && git config --global safe.directory '*'
        git init -q -b main
        """);
  }

  static boolean isRoot() {
    return Command.run(Path.of("."), List.of("id", "-u")).orThrow().strip().equals("0");
  }

  /** Starts a server. The worker's token and key are {@code keys/token} and {@code keys/worker.pem}. */
  void startServer() {
    startServer(List.of("env", "JAVA_OPTS=" + SiteTemplate.JAVA_OPTS, directory + "/agwp/bin/agwp-server"));
  }

  /** As {@link #startServer()}, with another program. A server that is running is replaced, and its database is kept. */
  void startServer(List<String> program) {
    if (server == null) {
      environment.put("AGWP_TOKEN", shell("cd .. && cp -a '%s'/data/* . && cat keys/token".formatted(SiteTemplate.directory())));
    } else {
      server.close();
    }
    server = ServerProcess.start(program, "jdbc:sqlite:" + directory.resolve("agwp.db"));
    environment.put("AGWP_SERVER", server.uri().toString());
  }

  /** Commits the checks and everything else in the work tree, and returns the commit's ID. */
  String commit(String checks) throws IOException {
    Files.writeString(repository.resolve("checks.yaml"), checks);
    return shell("git add -A && git commit -q --allow-empty -m Change && git rev-parse HEAD");
  }

  /** Starts {@code ag-worker} with the site's key and repository, and waits until it polls. */
  Process worker(String options) throws IOException {
    return worker("", options);
  }

  /** As {@link #worker}, but not as root. */
  Process unprivilegedWorker(String options) throws IOException {
    if (!isRoot()) {
      return worker(options);
    }
    shell("cd .. && chown -R USER:USER home scratch keys".replace("USER", ORDINARY_USER));
    return worker("setpriv --reuid=USER --regid=USER --clear-groups ".replace("USER", ORDINARY_USER), options);
  }

  private Process worker(String prefix, String options) throws IOException {
    String name = "worker" + processes.size();
    Process worker = start(name, prefix + "ag-worker --queue checks " + (options.contains("--checkout") ? "" : "--checkout . ")
        + (options.contains("--key") ? "" : "--key ../keys/worker.pem ") + options);
    awaitOutput(name, "waits for jobs");
    return worker;
  }

  /** Starts a command in the repository. Its output goes to {@link #output}. */
  Process start(String name, String command) throws IOException {
    Process process = process(Command.interruptible(List.of("bash", "-ec", "exec " + command))).redirectErrorStream(true)
        .redirectOutput(directory.resolve(name + ".out").toFile()).start();
    processes.add(process);
    return process;
  }

  void awaitOutput(String name, String text) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(output(name)).contains(text));
  }

  String output(String name) throws IOException {
    return Files.readString(directory.resolve(name + ".out"));
  }

  /** Makes the site's commands run a script, with the program's arguments, before the program itself. */
  void wrap(String program, String script) throws IOException {
    Path wrapper = Files.createDirectories(directory.resolve("wrappers")).resolve(program);
    Files.writeString(wrapper, "#!/bin/bash\n" + script + "\nexec " + shell("type -P " + program) + " \"$@\"\n");
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
    environment.put("PATH", wrapper.getParent() + ":" + environment.get("PATH"));
  }

  /** Runs a script in the repository. */
  Finished run(String script) {
    return Command.run(process(List.of("bash", "-eo", "pipefail", "-c", script)));
  }

  /** As {@link #run}, for a script that must succeed. */
  String shell(String script) {
    return run(script).orThrow().strip();
  }

  /** Asserts a script's exit status, and returns its output. */
  String expect(int status, String script) {
    Finished finished = run(script);
    assertThat(finished.status()).as(finished.output()).isEqualTo(status);
    return finished.output();
  }

  /** Returns the processes whose command line contains the text. */
  static List<String> processesWith(String text) {
    return ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()).filter(line -> line.contains(text)).toList();
  }

  static void stop(Process process) {
    process.destroy();
    process.onExit().join();
  }

  private ProcessBuilder process(List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command).directory(repository.toFile());
    process.environment().clear();
    process.environment().putAll(environment);
    return process;
  }

  @Override
  public void close() {
    processes.forEach(GateSite::stop);
    if (server != null) {
      server.close();
    }
  }
}
