package dev.agwp.cli.gate;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.SequenceMode;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that make a gate cancel the older gates of a pull request or branch. */
public final class SupersedeOptions {
  /** A sequence key has up to 256 characters, and ends with a slash and a check's name of up to 128. */
  private static final int MAX_KEY_CHARS = 127;
  private static final long MAX_VERSION = (1L << 53) - 1;

  @Option(names = "--supersede", paramLabel = "KEY",
      description = "Cancel the unfinished checks of earlier gates with this key, such as shop/pull/42 (default: off).")
  private Optional<String> key = Optional.empty();

  @Option(names = "--supersede-version", paramLabel = "N",
      description = "A number that grows with each run, so that a gate that starts late cannot cancel a newer one (default: none).")
  private Optional<Long> version = Optional.empty();

  void validate(CommandLine command) {
    if (key.filter(text -> text.isBlank() || text.length() > MAX_KEY_CHARS).isPresent()) {
      throw new ParameterException(command, "--supersede must have 1 to " + MAX_KEY_CHARS + " characters");
    }
    if (version.filter(number -> key.isEmpty() || number < 0 || number > MAX_VERSION).isPresent()) {
      throw new ParameterException(command, "--supersede-version requires --supersede, and must be 0 to " + MAX_VERSION);
    }
  }

  boolean isEnabled() {
    return key.isPresent();
  }

  /** Each check has its own sequence, because the checks of one gate must not cancel each other. */
  void addTo(EnqueueJobRequest job, String checkName) {
    key.ifPresent(prefix -> job.sequenceKey(prefix + "/" + checkName).sequenceMode(SequenceMode.CANCEL));
    version.ifPresent(job::sequenceVersion);
  }
}
