package dev.agwp.spec.diff.gate;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that allow failing changes. */
final class AcceptOptions {
  private static final String DEFAULT_FILE = "accepted-breaks.yaml";

  @Option(names = "--accepted", paramLabel = "FILE",
      description = "The changes to allow, as contract-diff accept writes them. Default: " + DEFAULT_FILE + ", if it exists.")
  private Optional<Path> accepted = Optional.empty();

  @Option(names = "--accept-all", paramLabel = "REASON",
      description = "Report every failing change as accepted for this reason, such as an approval in a pull request. Default: off.")
  private Optional<String> reasonForAll = Optional.empty();

  Origin file(Path directory) {
    return new Origin(directory, accepted.map(Path::toString).orElse(DEFAULT_FILE));
  }

  /**
   * Reads the accepted file for a run that compares this many documents.
   *
   * @param mayBeMissing whether a file that {@code --accepted} names is optional too
   */
  Approvals read(Path directory, InputStream standardInput, int documents, boolean mayBeMissing) {
    if (reasonForAll.filter(String::isBlank).isPresent()) {
      throw new IllegalArgumentException("--accept-all needs a reason; is a variable empty?");
    }
    Origin file = file(directory);
    boolean absent = (accepted.isEmpty() || mayBeMissing) && !Files.exists(directory.resolve(file.name()), LinkOption.NOFOLLOW_LINKS);
    AcceptedBreaks entries = absent ? AcceptedBreaks.none() : file.parse(standardInput, AcceptedBreaks::parse);
    return new Approvals(file, entries, documents > 1, reasonForAll, LocalDate.now(ZoneOffset.UTC));
  }
}
