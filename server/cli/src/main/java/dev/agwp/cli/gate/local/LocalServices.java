package dev.agwp.cli.gate.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.ReleaseJobRequest;
import dev.agwp.sdk.worker.EmbeddedWorker;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A server and a worker on threads of this process. Their database, token, key and logs are in one directory. */
public final class LocalServices implements AutoCloseable {
  static final String WORKER_LOG = "worker.log";
  private static final String LABEL = "local";

  private final Path state;
  private final LocalServer server = ServiceLoader.load(LocalServer.class).findFirst().orElseThrow();
  private final CompletableFuture<URI> uri;
  private Optional<PrintStream> workerLog = Optional.empty();
  private Optional<EmbeddedWorker> worker = Optional.empty();

  /** Starts the server in the background. No other process may use the directory. */
  public LocalServices(Path state) {
    this.state = state;
    uri = CompletableFuture.supplyAsync(() -> {
      try {
        return server.start(state);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }, task -> new Thread(task, "agwp-server-start").start());
  }

  /** Waits for the server, and returns its URL. */
  public URI uri() throws IOException, InterruptedException {
    try {
      return uri.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof UncheckedIOException expected) {
        throw expected.getCause();
      }
      throw new IllegalStateException(failed.getCause());
    }
  }

  /** Returns the server's token, which exists once {@link #uri} has returned. */
  String token() throws IOException {
    return Files.readString(state.resolve(LocalServer.TOKEN)).strip();
  }

  /** Waits for the server, and returns a new client for it. */
  public AgwpClient client() throws IOException, InterruptedException {
    return AgwpClient.builder(uri()).verbatimDecimals().token(token()).build();
  }

  /**
   * Starts a worker for the repository that contains the state directory. Its sandbox is tested while the server starts.
   *
   * @param arguments further options of ag-worker
   * @param slowSteps receives the progress of a slow start or preparation of a check, from any thread
   * @throws IllegalArgumentException if an option is invalid or the sandbox cannot start
   */
  public void startWorker(List<String> arguments, Consumer<String> slowSteps) throws IOException, InterruptedException {
    Stream<String> own = Stream.of("--token-file=" + state.resolve(LocalServer.TOKEN), "--key=" + state.resolve(LocalServer.KEY),
        "--checkout=" + state.getParent(), "--label=" + LABEL, "--run-checks");
    workerLog = Optional.of(new PrintStream(state.resolve(WORKER_LOG).toFile(), UTF_8));
    worker = Optional.of(new EmbeddedWorker(Stream.concat(own, arguments.stream()).toList(), workerLog.get(), slowSteps));
    AgwpClient client = client();
    releaseStaleClaims(client);
    worker.get().start(client, uri(), token());
  }

  /** A gate that was killed has left its claims, and they would delay their checks until they expire. */
  private static void releaseStaleClaims(AgwpClient client) {
    for (Job job : client.listJobsAll(new ListJobsQuery().state("claimed").worker(LABEL))) {
      try {
        client.releaseJob(job.getJobId(), new ReleaseJobRequest().worker(LABEL).fencingToken(job.getAttempts()));
      } catch (AgwpException failed) {
        // The server may have just ended an expired claim itself.
        if (failed.status() != HttpURLConnection.HTTP_NOT_FOUND) {
          throw failed;
        }
      }
    }
  }

  boolean hasWorkerStopped() {
    return worker.filter(started -> !started.isRunning()).isPresent();
  }

  /** Stops the worker first, because it needs the server to release its claims. */
  @Override
  public void close() {
    // A pending interrupt would end the waits for both.
    Thread.interrupted();
    worker.ifPresent(EmbeddedWorker::close);
    workerLog.ifPresent(PrintStream::close);
    uri.handle((started, failure) -> true).join();
    server.close();
  }
}
