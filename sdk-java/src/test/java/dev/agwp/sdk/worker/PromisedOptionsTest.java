package dev.agwp.sdk.worker;

import dev.agwp.testing.PromisedNames;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class PromisedOptionsTest {
  @Test
  void options_keep_their_names() throws IOException {
    PromisedNames.assertListed("worker-commands", PromisedNames.ofCommands(new CommandLine(new AgWorker()), new CommandLine(new AgLease())));
  }
}
