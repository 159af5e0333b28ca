package dev.agwp.server.operations;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.caller.OpenToEveryone;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Probe;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** What a supervisor asks: does the process answer (/healthz), and can it do its work (/readyz). Told within a second, whatever else goes on. */
@OpenToEveryone
@Path("/")
@Produces(MediaType.TEXT_PLAIN)
public final class HealthResource implements AutoCloseable {
  private final Probe database;
  private volatile boolean draining;

  public HealthResource(Database database) {
    this.database = database.probe(tx -> QueueMapper.of(tx).list(null, "", 1));
  }

  @GET
  @Path("healthz")
  public String alive() {
    return "ok\n";
  }

  /** 503, with what is wrong, while the database does not answer or its schema is not there, and before the server stops. */
  @GET
  @Path("readyz")
  public String ready() {
    String fault = draining ? "this server is shutting down" : database.fault();
    if (fault != null) {
      throw new ApiException(UNAVAILABLE, fault);
    }
    return "ok\n";
  }

  /** From now on it is not ready, so that others get its calls. */
  public void drain() {
    draining = true;
  }

  @Override
  public void close() {
    database.close();
  }
}
