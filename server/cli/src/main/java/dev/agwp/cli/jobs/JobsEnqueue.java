package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.input.JsonFile;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.InvalidInputException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs enqueue}. */
@Command(name = "enqueue", description = "Enqueues a job and prints its ID.")
final class JobsEnqueue extends RemoteCommand {
  @Parameters(index = "0", arity = "0..1", paramLabel = "QUEUE",
      description = "Queue name. The first job creates the queue. Required unless --file names a queue, which QUEUE overrides.")
  private @Nullable String queue;

  @Parameters(index = "1", arity = "0..1", paramLabel = "REQUEST",
      description = "Other fields of EnqueueJobRequest as JSON, such as {\"payload\": {\"path\": \"a.txt\"}, \"timeout_seconds\": 600} "
          + "(default: none).")
  private @Nullable String request;

  @Option(names = "--file", paramLabel = "FILE", description = "Read the request from this JSON file, or from standard input if FILE is -.")
  private @Nullable String file;

  @Mixin
  private HaltOption halt = new HaltOption();

  @Override
  protected int run(Server server) {
    EnqueueJobRequest job = file == null ? request("REQUEST", request == null ? "{}" : request, EnqueueJobRequest.class) : read(file);
    if (queue != null) {
      job.queue(queue);
    } else if (job.getQueue() == null || file == null) {
      throw wrong(file == null ? "Specify QUEUE or --file" : JsonFile.label(file) + " names no queue; add the field queue, or specify QUEUE");
    }
    halt.value(this).ifPresent(job::haltOnFailure);
    out().println(server.api().enqueueJob(job).getJobId());
    return DONE;
  }

  private EnqueueJobRequest read(String file) {
    if (request != null) {
      throw wrong("Specify either REQUEST or --file");
    }
    if (file.isEmpty()) {
      throw wrong("--file is empty");
    }
    try {
      return request(JsonFile.label(file), JsonFile.read(file).toString(), EnqueueJobRequest.class);
    } catch (InvalidInputException unusable) {
      throw wrong(String.valueOf(unusable.getMessage()));
    }
  }
}
