package dev.agwp.sdk.worker;

import dev.agwp.testing.CommandReference;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class WorkerCommandReferenceTest {
  @Test
  void command_reference_is_up_to_date() throws IOException {
    CommandReference.assertUpToDate("command-reference.md", "ag-worker and ag-lease", section(new AgWorker()) + section(new AgLease()));
  }

  private static String section(Object command) {
    return CommandReference.section(new CommandLine(command).getCommandSpec(), List.of());
  }
}
