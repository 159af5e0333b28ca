package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that set a job's {@code halt_on_failure}. */
public final class HaltOption {
  @Option(names = "--halt-on-failure", description = "If the job dies or fails, later jobs of its sequence wait. The default, except in schedules.")
  private boolean halts;

  @Option(names = "--no-halt-on-failure", description = "If the job dies or fails, later jobs of its sequence continue.")
  private boolean continues;

  /** Returns empty if neither option is specified. */
  public Optional<Boolean> value(RemoteCommand command) {
    if (halts && continues) {
      throw command.wrong("Specify either --halt-on-failure or --no-halt-on-failure");
    }
    return halts || continues ? Optional.of(halts) : Optional.empty();
  }
}
