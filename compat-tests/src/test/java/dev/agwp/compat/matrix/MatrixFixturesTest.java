package dev.agwp.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every operation has a working fixture in {@link Stage}. Unlike the matrix, this needs no earlier release and no other language. */
final class MatrixFixturesTest {
  private static final Contract CONTRACT = Releases.contract(Releases.CURRENT);
  private static final MatrixClient CLIENT = new MatrixClient.OfStock("dev.agwp.stock");

  @Test
  void the_server_applies_the_fixture_of_every_operation(@TempDir Path directory) {
    try (HostedServer server = HostedServer.start(directory)) {
      Scenario.Result result = new Scenario(new Plain(server.uri()), CONTRACT, CONTRACT).run(CLIENT);

      assertThat(result.wrong()).isEmpty();
      assertThat(result.applied()).isEqualTo(Operation.of(CONTRACT).size());
    }
  }

  @Test
  void a_client_can_send_the_fixture_for_a_server_that_lacks_the_operation(@TempDir Path directory) {
    try (HostedServer server = HostedServer.start(directory)) {
      assertThat(Operation.of(CONTRACT)).isNotEmpty().allSatisfy(operation -> {
        Stage stage = new Stage(new Plain(server.uri()), Set.of(), Stage.STATES.get(0), operation, CONTRACT);

        assertThat(CLIENT.call(server.uri(), stage.callUnserved(operation, CONTRACT)).get("event").asText()).isIn("answer", "refused");
      });
    }
  }
}
