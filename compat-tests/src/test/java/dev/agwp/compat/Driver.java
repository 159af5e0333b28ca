package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdks.SdkFolder;
import dev.agwp.sdks.Toolchain;
import dev.agwp.testing.Command;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.context.Context;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A worker in any language, as a process that obeys and tells in JSON lines: see drivers.md. */
public final class Driver implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path SDKS = Path.of("../sdk-generated").toAbsolutePath().normalize();
  private static final Duration WITHIN = Duration.ofSeconds(30);

  private final List<String> commandLine;
  private final Process process;
  private final Writer orders;
  private final List<JsonNode> events = new ArrayList<>();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private final Queue<String> errorLines = new ConcurrentLinkedQueue<>();
  private final AtomicInteger asked = new AtomicInteger();
  /** Null where events are kept. */
  private volatile Consumer<JsonNode> listener;

  public Driver(ProcessBuilder command) {
    commandLine = command.command();
    try {
      process = command.start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    orders = process.outputWriter(StandardCharsets.UTF_8);
    Thread reader = new Thread(this::read, "driver-events");
    reader.setDaemon(true);
    reader.start();
    Thread errorReader = new Thread(this::readErrors, "driver-errors");
    errorReader.setDaemon(true);
    errorReader.start();
    await("ready");
  }

  /** The languages there is a driver for on this machine: Java, and each whose toolchain is installed. */
  public static List<String> languages() {
    List<String> languages = new ArrayList<>(List.of("java"));
    SdkFolder.all(SDKS).stream()
        .filter(sdk -> sdk.toolchain().properties().containsKey("conformance") && sdk.toolchain().isInstalled())
        .forEach(sdk -> languages.add(sdk.language()));
    return languages;
  }

  public static Driver of(String language) {
    return of(language, Map.of());
  }

  /** Starts a driver that a test can send SIGINT to. */
  public static Driver interruptible(String language) {
    ProcessBuilder command = commandOf(language, Releases.CURRENT).orElseThrow();
    return new Driver(command.command(Command.interruptible(command.command())));
  }

  /** @param environment what it has besides that of this process */
  public static Driver of(String language, Map<String, String> environment) {
    ProcessBuilder command = commandOf(language, Releases.CURRENT).orElseThrow();
    command.environment().putAll(environment);
    return new Driver(command);
  }

  /** The SDK that a release has for a language: the first release has only Java's. */
  public static Optional<Driver> ofSdk(String language, String release) {
    return commandOf(language, release).map(Driver::new);
  }

  private static Optional<ProcessBuilder> commandOf(String language, String release) {
    if (language.equals("java")) {
      // OpenTelemetry is an optional dependency, which the worker's jar does not contain.
      return Optional.of(onClasses("dev.agwp.compat.JavaDriver", Releases.workerJar(release), WireFolder.jarOf(Span.class),
          WireFolder.jarOf(Context.class), WireFolder.jarOf(ComponentLoader.class)));
    }
    if (release.equals(Releases.FIRST)) {
      return Optional.empty();
    }
    Optional<Toolchain> sdk = release.equals(Releases.CURRENT) ? toolchainOf(language) : Optional.of(ReleasedSdks.of(language).toolchain());
    return sdk.map(toolchain -> toolchain.command("conformance", Map.of()));
  }

  /** None for Java, which is no folder of sdk-generated. */
  public static Optional<Toolchain> toolchainOf(String language) {
    return SdkFolder.all(SDKS).stream().filter(sdk -> sdk.language().equals(language)).findFirst().map(SdkFolder::toolchain);
  }

  /** What a language generates from the contract of a release. */
  public static Driver ofWire(WireFolder folder, String release) {
    return new Driver(folder.language().equals("java")
        ? onClasses("dev.agwp.compat.JavaWireDriver", Releases.workerJar(release), WireFolder.protobufJar(), folder.of(release).resolve("classes"))
        : folder.driver(release));
  }

  static ProcessBuilder onClasses(String main, Path... classes) {
    String classPath = Stream.concat(Stream.of(classes), Stream.of(Path.of("target/test-classes")))
        .map(path -> path.toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));
    return new ProcessBuilder(Command.java("-cp", classPath, main));
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode event = JSON.readTree(line);
        if (event.has("id")) {
          answers.remove(event.get("id").asInt()).complete(event);
          continue;
        }
        Consumer<JsonNode> heard = listener;
        if (heard != null) {
          heard.accept(event);
          continue;
        }
        synchronized (events) {
          events.add(event);
          events.notifyAll();
        }
      }
    } catch (IOException ended) {
      // What was told before is what there is.
    }
    answers.values().forEach(answer -> answer.completeExceptionally(new IllegalStateException("the driver has ended")));
  }

  private void readErrors() {
    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        errorLines.add(line);
        System.err.println(line);
      }
    } catch (IOException ended) {
      // Destroying the process closes its streams.
    }
  }

  /** The lines of standard error that contain the text. The SDK's warnings go there. */
  public List<String> errorLinesWith(String text) {
    return errorLines.stream().filter(line -> line.contains(text)).toList();
  }

  public static ObjectNode order(String what) {
    return JSON.createObjectNode().put("do", what);
  }

  /** The order for a worker that takes one job of a queue at a time. */
  public static ObjectNode start(URI at, String label, String queue, int leaseSeconds) {
    ObjectNode start = order("start").put("server", at.toString()).put("label", label).put("lease_seconds", leaseSeconds)
        .put("wait_seconds", 2).put("concurrency", 1).put("grace_seconds", 0);
    start.putArray("queues").add(queue);
    return start;
  }

  public synchronized void send(ObjectNode order) {
    try {
      orders.write(order + "\n");
      orders.flush();
    } catch (IOException ended) {
      throw new UncheckedIOException(commandLine + (process.isAlive() ? " takes no orders" : " has ended with " + process.exitValue()), ended);
    }
  }

  /** Hears what the worker tells from now on, which is kept no longer; with null it is kept again. */
  public void listen(Consumer<JsonNode> heard) {
    listener = heard;
  }

  public List<JsonNode> events() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  public boolean told(String event) {
    return events().stream().anyMatch(each -> each.get("event").asText().equals(event));
  }

  public JsonNode await(String event) {
    return await(event, each -> true);
  }

  public JsonNode await(String event, Predicate<JsonNode> which) {
    return awaitAny(event, each -> each.get("event").asText().equals(event) && which.test(each));
  }

  public JsonNode awaitAny(String what, Predicate<JsonNode> which) {
    long untilNanos = System.nanoTime() + WITHIN.toNanos();
    synchronized (events) {
      while (events.stream().noneMatch(which)) {
        long leftNanos = untilNanos - System.nanoTime();
        if (leftNanos <= 0) {
          throw new AssertionError("the driver did not tell " + what + " within " + WITHIN.toSeconds() + " seconds, but " + events);
        }
        awaitEvent(leftNanos);
      }
      return events.stream().filter(which).findFirst().orElseThrow();
    }
  }

  private void awaitEvent(long nanos) {
    try {
      TimeUnit.NANOSECONDS.timedWait(events, nanos);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  /** Closes its workers and forgets what it has told, so that it can serve another test. */
  public void reset() {
    forget();
    send(order("close"));
    await("closed");
    forget();
  }

  private void forget() {
    synchronized (events) {
      events.clear();
    }
  }

  /** Has one call made, or one message recoded, and waits for what came of it: {@code invalid}, or what the order says. */
  public JsonNode ask(ObjectNode order) {
    int id = asked.incrementAndGet();
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(id, answer);
    send(order.put("id", id));
    try {
      return answer.get(WITHIN.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException none) {
      throw new AssertionError("no answer to " + order, none);
    }
  }

  /** @param name {@code STOP} or {@code CONT} */
  public void signal(String name) {
    Command.signal(name, process.toHandle());
  }

  public long pid() {
    return process.pid();
  }

  /** Kills it, as a crash does. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    signal("CONT");
    process.destroy();
    if (!process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join().isAlive()) {
      return;
    }
    process.destroyForcibly();
  }
}
