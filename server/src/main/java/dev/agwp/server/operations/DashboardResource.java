package dev.agwp.server.operations;

import dev.agwp.server.caller.OpenToEveryone;
import dev.agwp.server.request.RequestContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Set;

/** The dashboard at /ui: files for a browser, which then calls the contract as anybody does (ADR-0044). */
@OpenToEveryone
@Path("/ui")
public final class DashboardResource {
  // By the last two a browser refuses to read any text as markup, whatever a script of ours does with what a job says.
  private static final String ONLY_OURS = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
      + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";
  private static final Map<String, String> TYPES =
      Map.of("css", "text/css; charset=utf-8", "js", "text/javascript; charset=utf-8", "svg", "image/svg+xml");
  private static final Map<String, String> PLOTS = Map.of("uplot.css", "dist/uPlot.min.css", "uplot.js", "dist/uPlot.esm.js");
  /** The JDK keeps each name that it is asked for, so it is asked for no other. */
  private static final Set<String> FILES = Set.of(
      "activity.js", "ansi.js", "api.js", "artifacts.js", "ask.js", "attempts.js", "attestation.js", "audit.js", "chart.js", "dependencies.js",
      "children.js", "elements.js", "signals.js", "steps.js", "waits.js",
      "failures.js", "halts.js", "reruns.js",
      "figures.css", "gate-checks.js", "gate.js", "gates.js", "graph.js", "icon.svg", "job-actions.js", "job-counts.js", "job-events.js",
      "check-statistics.js", "gate-artifacts.js", "gate-failures.js", "gate-search.js", "insights.js",
      "job-filters.js", "job-history.js", "job-search.js", "job-text.js", "job.js", "jobs.js", "leases.js", "log-rows.js", "log-text.js",
      "log-viewer.js", "log.css", "main.js", "operate.js", "overview.js", "page-state.js", "problems.js", "queue-charts.js", "queue-history.js",
      "enqueue.js", "job-finder.js", "job-query.js", "permissions.js",
      "contract-card.js", "contract.css", "contract.js", "enqueue-payload.js", "field-errors.js", "schema-example.js", "schema-fields.js",
      "schema.js",
      "queue-status.js", "queue.js", "schedules.js", "status.js", "style.css", "tables.css", "time-bars.js", "webhooks.js", "widgets.js",
      "worker-command.js", "workers.js");

  private final Webjar plots = new Webjar("uplot");
  private final OpenFiles files = new OpenFiles();

  @GET
  public Response page() {
    return answer(Webjar.ours("dashboard/index.html"), "text/html; charset=utf-8");
  }

  @GET
  @Path("{name: [a-z-]+}.{type: css|js|svg}")
  public Response file(@Context RequestContext context, @PathParam("name") String name, @PathParam("type") String type) {
    String file = name + "." + type;
    if (!PLOTS.containsKey(file) && !FILES.contains(file)) {
      throw new NotFoundException();
    }
    return answer(files.toAnswer(context, file, () -> PLOTS.containsKey(file) ? plots.file(PLOTS.get(file)) : Webjar.ours("dashboard/" + file)),
        TYPES.get(type));
  }

  private static Response answer(byte[] file, String type) {
    return Response.ok(file).type(type).header("Content-Security-Policy", ONLY_OURS).build();
  }
}
