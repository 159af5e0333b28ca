package dev.agwp.cli.jobs;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp jobs}. */
@Command(
    name = "jobs",
    mixinStandardHelpOptions = true,
    description = "Lists, counts, shows, enqueues, changes and follows jobs.",
    subcommands = {JobsList.class, JobsShow.class, JobsLog.class, JobsArtifacts.class, JobsAttestation.class, JobsEnqueue.class, JobsRerun.class,
        JobsCount.class, JobsWait.class, JobsSignal.class, JobsCancel.class, JobsRetry.class, JobsSkip.class, JobsRelease.class, JobsMove.class,
        JobsStop.class, JobsTail.class})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class JobsCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command, such as " + command.qualifiedName() + " list, show, cancel or retry");
  }
}
