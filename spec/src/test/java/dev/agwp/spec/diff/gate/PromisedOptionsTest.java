package dev.agwp.spec.diff.gate;

import dev.agwp.testing.PromisedNames;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class PromisedOptionsTest {
  @Test
  void options_keep_their_names() throws IOException {
    Path directory = Path.of("");

    PromisedNames.assertListed("contract-diff", PromisedNames.ofCommands(new CommandLine(new ContractDiffCommand(directory, System.in)),
        new CommandLine(new LintCommand(directory, System.in)), new CommandLine(new ChangelogCommand(directory, System.in))));
  }
}
