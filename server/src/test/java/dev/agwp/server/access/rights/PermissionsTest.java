package dev.agwp.server.access.rights;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;

final class PermissionsTest {
  @EveryDatabase
  void a_caller_reads_its_own_scopes_and_queues(TestDatabase database) {
    try (database) {
      Api api = database.serve();
      assertThat(api.get("/v1/permissions").ok())
          .hasToString("{\"principal\":\"local\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\"],\"queues\":[\"*\"]}");

      Api team = api.as(database.aToken("team", new NamePatterns(List.of("ci-*", "deploy")), Scope.READ, Scope.ENQUEUE));
      assertThat(team.get("/v1/permissions").ok())
          .hasToString("{\"principal\":\"team\",\"scopes\":[\"enqueue\",\"read\"],\"queues\":[\"ci-*\",\"deploy\"]}");
    }
  }
}
