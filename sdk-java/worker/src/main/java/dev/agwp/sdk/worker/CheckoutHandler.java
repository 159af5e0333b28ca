package dev.agwp.sdk.worker;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.worker.git.GitCheckout;
import dev.agwp.sdk.worker.process.TemporaryDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs the command in a temporary checkout of the job's commit. */
final class CheckoutHandler implements JobHandler {
  private final GitCheckout checkout;
  private final CommandHandler command;
  private final ProgressLines progress;

  CheckoutHandler(GitCheckout checkout, CommandHandler command, ProgressLines progress) {
    this.checkout = checkout;
    this.command = command;
    this.progress = progress;
  }

  @Override
  public Outcome run(ClaimedJob job) throws InterruptedException, IOException {
    Optional<String> commit = JobSubjects.commit(job.job());
    if (commit.isEmpty()) {
      return Outcome.giveUp("no_commit", "this worker runs with --checkout, so the job needs a subject of the form gitCommit:<hex>");
    }
    TemporaryDirectory directory;
    try {
      directory = new TemporaryDirectory("ag-worker-", failure -> progress.checkoutNotRemoved(job.job(), failure));
    } catch (IOException failure) {
      return checkoutFailed(job, "cannot create a directory for the checkout: " + failure);
    }
    try (directory) {
      List<String> warnings;
      try {
        warnings = checkout.checkOut(commit.get(), directory.path());
      } catch (IOException failure) {
        return checkoutFailed(job, "cannot check out " + commit.get() + ": " + failure.getMessage());
      }
      return command.run(job, process -> GitCheckout.enter(directory.path(), process), warnings);
    }
  }

  private Outcome checkoutFailed(ClaimedJob job, String message) throws IOException {
    return command.failAttempt(job, "checkout_failed", message);
  }
}
