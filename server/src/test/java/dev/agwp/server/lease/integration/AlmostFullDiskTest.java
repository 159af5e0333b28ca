package dev.agwp.server.lease.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.sqlite.DiskReserve;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Test;

/** What is left of the disk of an SQLite file is kept for jobs to end. */
@Thorough
final class AlmostFullDiskTest {
  private static final String VALIDATED = "\"validation\": {\"queue\": \"q\"}";

  @Test
  void no_job_is_taken_by_any_way_and_one_that_is_held_ends() throws ReflectiveOperationException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String held = api.aClaimedJob("w");
      Leases leases = Leases.of(api);
      ObjectNode lease = leases.given("alice", "a");
      String[] named = {VALIDATED, "\"request_id\": \"r\""};
      leases.integrate(lease, List.of("a"), named).ok();

      reserveAllOfTheDisk(api);

      api.post("/v1/jobs", "{\"queue\": \"q\"}").refused(503, "unavailable");
      api.post("/v1/jobs/batch", "{\"jobs\": [{\"queue\": \"q\"}]}").refused(503, "unavailable");
      leases.integrate(lease, List.of("a"), VALIDATED).refused(503, "unavailable");
      assertThat(leases.integrate(lease, List.of("a"), named).status()).as("a repeat").isEqualTo(200);
      assertThat(leases.integrate(lease, List.of("a")).ok().get("sequence").asInt()).as("one without a job").isEqualTo(2);
      api.call("complete", held, "w").ok();
    }
  }

  /** As good as filling it, which takes a mount. */
  private static void reserveAllOfTheDisk(Api api) throws ReflectiveOperationException {
    Database database = FieldSupport.extraction().fieldValue("database", Database.class, api.server());
    Field reserve = database.getClass().getDeclaredField("reserve");
    reserve.setAccessible(true);
    reserve.set(database, new DiskReserve(Path.of("."), Long.MAX_VALUE, deadline -> 0));
  }
}
