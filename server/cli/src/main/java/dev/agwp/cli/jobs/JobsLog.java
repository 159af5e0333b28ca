package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobLog;
import dev.agwp.spec.text.CiCommandFilter;
import dev.agwp.spec.text.DisplayText;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs log}. */
@Command(name = "log", description = {
    "Prints the log of a job's latest attempt.",
    "Colours are kept; other escape sequences and control characters are removed. The attempt's error goes to standard error. The exit status does "
        + "not depend on the job's outcome."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsLog extends RemoteCommand {
  private static final int WAIT_SECONDS = 20;
  /** A restore advances the attempt number by far more than this, and the numbers that it skips have no logs. */
  private static final int MAX_ATTEMPTS_BEHIND = 1_000;

  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Option(names = "--attempt", paramLabel = "N", description = "Print this attempt, identified by its fencing token (default: the latest).")
  private Optional<Long> attempt = Optional.empty();

  @Option(names = {"-f", "--follow"}, description = "Keep printing new output, including that of later attempts, until the job has finished.")
  private boolean follow;

  @Option(names = "--keep-ci-commands", description = "Do not insert a space into text that a CI runner would read as a command, such as ##[error].")
  private boolean keepCiCommands;

  @Mixin
  private Retries retries;

  @Override
  protected int run(Server server) {
    if (attempt.isPresent() && attempt.get() < 1) {
      throw wrong("--attempt must be 1 or more, got " + attempt.get());
    }
    id = ShortIds.job(server, id);
    LogPrinter printer = new LogPrinter(keepCiCommands ? out() : new PrintWriter(new CiCommandFilter(out())));
    // Ctrl-C must not leave the terminal coloured.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> resetColoursAtExit(printer), "agwp-reset-colours"));
    try {
      AgwpClient api = retries.api(server);
      JobLog first = api.getJobLog(id, new GetJobLogQuery().attempt(attempt.orElse(null)));
      long printed = first.getAttempt();
      if (printed > 0) {
        printAttempt(api, printer, first);
      } else {
        err().println(follow && !first.getComplete() ? "Waiting for a worker to claim the job."
            : "The job has no log, because no worker has claimed it.");
      }
      if (follow) {
        followLaterAttempts(api, printer, printed);
      }
      return DONE;
    } finally {
      printer.endSection();
    }
  }

  /** Waits only briefly, because a write blocks while a pager is not reading, and the JVM waits for its shutdown hooks. */
  private static void resetColoursAtExit(LogPrinter printer) {
    CompletableFuture.runAsync(printer::endSection).completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
  }

  private void printAttempt(AgwpClient api, LogPrinter printer, JobLog first) {
    JobLog part = first;
    long offset = 0;
    while (true) {
      long omitted = part.getOffset() - offset;
      if (omitted > 0) {
        printer.endSection();
        out().println("[... " + omitted + " bytes omitted ...]");
      }
      printer.print(Objects.requireNonNullElse(part.getData(), new byte[0]));
      boolean advanced = part.getNextOffset() > offset;
      offset = Math.max(offset, part.getNextOffset());
      // Without --follow, the first response fixes the end: a running job may write faster than this command reads.
      boolean hasMore = follow || (advanced && offset < first.getSize());
      if (part.getComplete() || !hasMore || !isOutputTaken()) {
        break;
      }
      // A server that is shutting down ends long polls immediately.
      if (!advanced && !Server.pause(1)) {
        break;
      }
      part = api.getJobLog(id, new GetJobLogQuery().attempt(first.getAttempt()).offset(offset).waitSeconds(follow ? WAIT_SECONDS : null));
    }
    printer.endSection();
    if (part.getError() != null) {
      err().println("Attempt " + first.getAttempt() + " ended with " + DisplayText.printable(JobText.error(part.getError(), text -> text)).strip());
    }
  }

  private void followLaterAttempts(AgwpClient api, LogPrinter printer, long lastPrinted) {
    long current = lastPrinted;
    while (isOutputTaken()) {
      Job job = api.getJob(id);
      long latest = job.getAttempts();
      if (latest > current) {
        current = latest - current > MAX_ATTEMPTS_BEHIND ? latest : current + 1;
        findAttempt(api, current).ifPresent(first -> {
          err().println("Attempt " + first.getAttempt() + ":");
          printAttempt(api, printer, first);
        });
      } else if (job.getFinishedAt() != null) {
        err().println("The job has finished: " + DisplayText.printable(JobText.state(job)) + ".");
        return;
      } else if (!Server.pause(1)) {
        return;
      }
    }
  }

  /** Returns the first part of an attempt's log, or nothing if no claim had this number. */
  private Optional<JobLog> findAttempt(AgwpClient api, long number) {
    try {
      return Optional.of(api.getJobLog(id, new GetJobLogQuery().attempt(number)));
    } catch (AgwpException failure) {
      if (failure.isFromServer() && failure.status() == 404) {
        return Optional.empty();
      }
      throw failure;
    }
  }
}
