package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.model.Job;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProgressLinesTest {
  @Test
  void slow_steps_of_the_start_and_of_a_check_are_passed_on() {
    List<String> received = new ArrayList<>();
    ProgressLines progress = new ProgressLines(new LineBuffer(new PrintWriter(Writer.nullWriter()), Integer.MAX_VALUE), false);
    progress.copyPreparationsTo(received::add);

    progress.preparing("Testing the sandbox: 3 s so far");
    progress.preparing(new Job().jobId("job-1").name("unit").attempts(1L), "Receiving artifacts: 3 s so far");
    progress.warning("not a step");

    assertThat(received).containsExactly("Testing the sandbox: 3 s so far", "unit: Receiving artifacts: 3 s so far");
  }
}
