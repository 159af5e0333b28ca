package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Here, since the server's jar is made after the server's tests. */
@CiTier
final class ServerArchiveTest {
  @Test
  void the_archive_of_the_build_holds_what_a_job_needs_and_training_leaves_nothing(@TempDir Path temporary) {
    String output = Command.run(Checkout.ROOT, Command.java("-XX:SharedArchiveFile=server/app/target/agwp-server.jsa", "-Xlog:class+load",
        "-Djava.io.tmpdir=" + temporary, "-jar", "server/app/target/agwp-server.jar", "train")).orThrow();

    assertThat(output.lines().filter(line -> line.contains(" dev.agwp.server.job.store.JobRow "))).first().asString().contains("shared objects file");
    assertThat(output.lines().filter(line -> line.contains(" dev.agwp.sdk.worker.check.CheckResult "))).first().asString().contains("shared objects");
    assertThat(temporary).isEmptyDirectory();
  }
}
