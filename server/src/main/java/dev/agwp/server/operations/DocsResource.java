package dev.agwp.server.operations;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.caller.OpenToEveryone;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.RequestContext;
import dev.agwp.spec.Contract;
import dev.agwp.spec.ProtoWriter;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/** /openapi.yaml, the contract as it is; /agwp.proto, its messages for Protobuf; and /docs, a browsable reference of it. */
@OpenToEveryone
@Path("/")
public final class DocsResource {
  private static final String NO_FOREIGN_CODE =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self'";
  private static final Map<String, String> ASSETS = Map.of(
      "swagger-ui.css", "text/css; charset=utf-8",
      "swagger-ui-bundle.js", "text/javascript; charset=utf-8");
  private static final String INTRODUCTION = """
      AGWP is a job queue. A producer enqueues a job; a worker claims the job under a lease, sends heartbeats, and then completes or fails it.
      Delivery is at least once, and a fencing token rejects the calls of a worker whose claim has been replaced.

      <details><summary>Terms and conventions: fencing tokens, attestations, formats, errors, authentication and limits</summary>

      """;

  private final Contract contract;
  private final Webjar swaggerUi = new Webjar("swagger-ui");
  private final OpenFiles files = new OpenFiles();

  public DocsResource(Contract contract) {
    this.contract = contract;
  }

  @GET
  @Path("openapi.yaml")
  @Produces("application/yaml")
  public byte[] contract(@Context RequestContext context) {
    return files.toAnswer(context, "openapi.yaml", () -> contract.yaml().getBytes(StandardCharsets.UTF_8));
  }

  @GET
  @Path("agwp.proto")
  @Produces("text/plain; charset=utf-8")
  public byte[] protobuf(@Context RequestContext context) {
    return files.toAnswer(context, "agwp.proto", () -> ProtoWriter.write(contract).getBytes(StandardCharsets.UTF_8));
  }

  @GET
  @Path("docs")
  @Produces("text/html; charset=utf-8")
  public Response page() {
    return Response.ok(text("docs.html")).header("Content-Security-Policy", NO_FOREIGN_CODE).build();
  }

  @GET
  @Path("docs/start.js")
  @Produces("text/javascript; charset=utf-8")
  public String start() {
    return text("docs.js");
  }

  /**
   * The contract as /docs displays it. This server is the only one listed, so that "Try it out" calls it. The long description is collapsed, so that
   * the operations start on the first screen. Each operation shows its scopes and the causes of its errors.
   */
  @GET
  @Path("docs/openapi.json")
  @Produces(MediaType.APPLICATION_JSON)
  public byte[] contractHere(@Context RequestContext context) {
    return files.toAnswer(context, "openapi.json", () -> {
      ObjectNode here = contract.document().deepCopy();
      here.putArray("servers").addObject().put("url", "/");
      ObjectNode info = (ObjectNode) here.get("info");
      info.put("description", INTRODUCTION + info.get("description").asText() + "\n</details>");
      here.get("paths").forEach(path -> path.forEach(operation -> showExtensions((ObjectNode) operation)));
      return here.toString().getBytes(StandardCharsets.UTF_8);
    });
  }

  /** Copies {@code x-scopes} and {@code x-error-codes} into descriptions, because Swagger UI does not display extensions. */
  private static void showExtensions(ObjectNode operation) {
    String scopes = operation.get("x-scopes").valueStream().map(scope -> "`" + scope.asText() + "`").collect(joining(", "));
    operation.put("description", "**Required scope:** " + (scopes.isEmpty() ? "any" : scopes) + "\n\n" + operation.get("description").asText());
    Map<Integer, String> causes = operation.get("x-error-codes").propertyStream().collect(groupingBy(
        error -> ErrorCode.valueOf(error.getKey().toUpperCase(Locale.ROOT)).status(),
        mapping(error -> "`" + error.getKey() + "`: " + error.getValue().asText().strip(), joining("\n\n"))));
    // To keep the list short, only the default response displays the body and the headers of an error.
    causes.forEach((status, text) -> operation.withObjectProperty("responses").putObject(status.toString()).put("description", text));
  }

  @GET
  @Path("docs/{asset}")
  public Response asset(@Context RequestContext context, @PathParam("asset") String asset) {
    String type = ASSETS.get(asset);
    if (type == null) {
      throw new NotFoundException();
    }
    return Response.ok(files.toAnswer(context, asset, () -> swaggerUi.file(asset))).type(type).build();
  }

  private static String text(String name) {
    return new String(Webjar.ours(name), StandardCharsets.UTF_8);
  }
}
