package dev.agwp.server.gate.resource;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agwp.server.api.GatesApi;
import dev.agwp.server.gate.resource.GateMapper.Position;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.message.CreateGateRequest;
import dev.agwp.server.message.CreateGateResponse;
import dev.agwp.server.message.Gate;
import dev.agwp.server.message.ListGatesResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** createGate, getGate and listGates. */
public final class GateResource implements GatesApi {
  private static final int DEFAULT_PAGE_SIZE = 20;
  private static final int ROWS_PER_QUERY = 500;
  /** A page ends early after examining this many gates, so that a rare filter cannot exceed the deadline. */
  private static final int MAX_ROWS_PER_PAGE = 2_000;
  /** It also ends after reading this much of checks and jobs, which bounds its time and its memory. */
  private static final long MAX_BYTES_PER_PAGE = 4 * 1024 * 1024;
  private static final String LIST = "gates:";
  private static final Pattern POSITION = Pattern.compile("\\d{1,18}:[0-9a-f]+");

  private final Database database;
  private final Cache<String, StoredJobRecords.Parsed> statements = StoredJobRecords.newCache();
  private final GateSummaries summaries = new GateSummaries();

  public GateResource(Database database) {
    this.database = database;
  }

  @Override
  public CreateGateResponse createGate(RequestContext context, CreateGateRequest request) {
    CreateGate.run(database, context, request);
    return new CreateGateResponse().gateId(request.getGateId());
  }

  @Override
  public Gate getGate(RequestContext context, String gateId) {
    return database.browse(context.deadline(),
        tx -> Optional.ofNullable(GateMapper.of(tx).find(gateId)).flatMap(new GateReader(tx, context, statements)::read))
        .orElseThrow(() -> new ApiException(NOT_FOUND, "no gate has the ID " + gateId));
  }

  @Override
  public ListGatesResponse listGates(RequestContext context, @Nullable String commit, @Nullable String repository, @Nullable String branch,
      @Nullable String author, @Nullable String text, @Nullable Integer pageSize, @Nullable String pageToken, @Nullable Boolean includeChecks) {
    Position start = pageToken == null ? new Position(Long.MAX_VALUE, "") : position(pageToken);
    GateFilter filter = new GateFilter(repository, branch, author, text);
    int size = requireNonNullElse(pageSize, DEFAULT_PAGE_SIZE);
    return database.browse(context.deadline(), tx -> page(tx, context, commit, filter, start, size, requireNonNullElse(includeChecks, false)));
  }

  private ListGatesResponse page(Transaction tx, RequestContext context, @Nullable String commit, GateFilter filter, Position start, int pageSize,
      boolean includeChecks) {
    GateReader reader = new GateReader(tx, context, statements);
    long maxBytes = context.memory().room(MAX_BYTES_PER_PAGE);
    List<Gate> gates = new ArrayList<>();
    Position position = start;
    int examined = 0;
    for (int maxRows = pageSize + 1;; maxRows = ROWS_PER_QUERY) {
      // Every hex digit sorts before g.
      List<GateRow> rows =
          commit == null ? GateMapper.of(tx).before(position, maxRows) : GateMapper.of(tx).ofCommits(commit, commit + "g", position, maxRows);
      for (GateRow row : rows) {
        if (gates.size() == pageSize || examined == MAX_ROWS_PER_PAGE || reader.bytesRead() >= maxBytes) {
          return pageEndingAt(position, gates);
        }
        try {
          if (filter.matches(row) && row.isVisibleTo(context.caller())) {
            (includeChecks ? reader.read(row) : summaries.get(tx, row, reader)).ifPresent(gates::add);
          }
        } catch (ApiException rejected) {
          // A gate that does not fit in memory beside the earlier ones starts the next page.
          if (rejected.code() != UNAVAILABLE || gates.isEmpty()) {
            throw rejected;
          }
          return pageEndingAt(position, gates);
        }
        position = new Position(row.createdAt(), row.gateId());
        examined++;
      }
      if (rows.size() < maxRows) {
        return new ListGatesResponse().gates(gates);
      }
    }
  }

  private static ListGatesResponse pageEndingAt(Position position, List<Gate> gates) {
    return new ListGatesResponse().gates(gates).nextPageToken(PageToken.of(LIST + position.createdAt() + ":" + position.gateId()));
  }

  private static Position position(String pageToken) {
    String[] parts = PageToken.read(pageToken, LIST, POSITION).split(":", 2);
    return new Position(Long.parseLong(parts[0]), parts[1]);
  }
}
