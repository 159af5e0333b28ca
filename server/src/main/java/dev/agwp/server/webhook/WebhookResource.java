package dev.agwp.server.webhook;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.api.WebhooksApi;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.event.EventFilter;
import dev.agwp.server.event.EventWindow;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.message.ListWebhooksResponse;
import dev.agwp.server.message.UpdateWebhookRequest;
import dev.agwp.server.message.Webhook;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** The operations on webhooks over HTTP. {@link Deliveries} sends by them. */
public final class WebhookResource implements WebhooksApi {
  private static final String LIST = "webhooks:";
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final Duration OLD_SECRET_SIGNS = Duration.ofHours(24);

  private final Database database;
  private final Destinations destinations;

  public WebhookResource(Database database, Destinations destinations) {
    this.database = database;
    this.destinations = destinations;
  }

  @Override
  public ListWebhooksResponse listWebhooks(RequestContext context, Integer pageSize, String pageToken) {
    NamePatterns queues = context.caller().queues();
    int rowsMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    String afterName = pageToken == null ? "" : PageToken.read(pageToken, LIST);
    List<WebhookRow> rows =
        database.browse(context.deadline(), tx -> WebhookMapper.of(tx).list(queues.areAll() ? null : queues.patterns(), afterName, rowsMax + 1));
    return new ListWebhooksResponse()
        .webhooks(rows.stream().limit(rowsMax).map(WebhookRow::toMessage).toList())
        .nextPageToken(rows.size() > rowsMax ? PageToken.of(LIST + rows.get(rowsMax - 1).name()) : null);
  }

  @Override
  public Webhook getWebhook(RequestContext context, String name) {
    return known(context.caller(), name, database.read(context.deadline(), tx -> WebhookMapper.of(tx).find(name))).toMessage();
  }

  private static WebhookRow known(Caller caller, String name, WebhookRow row) {
    if (row == null || !row.isFor(caller)) {
      throw new ApiException(NOT_FOUND, "there is no webhook named " + name);
    }
    return row;
  }

  @Override
  public Webhook updateWebhook(RequestContext context, String name, UpdateWebhookRequest request) {
    Caller caller = context.caller();
    check(request);
    return database.inTransaction(context.deadline(), tx -> {
      WebhookMapper webhooks = WebhookMapper.of(tx);
      long start = EventWindow.start(tx, request.getAfter());
      boolean isNew = request.getUrl() != null && request.getSecret() != null && webhooks.ensure(name, request, start) == 1;
      WebhookRow before = webhooks.lock(name);
      if (before == null) {
        String field = request.getUrl() == null ? "url" : "secret";
        throw new ApiException(INVALID_ARGUMENT, field + " is required: there is no webhook named " + name + " yet").at(field);
      }
      if (!isNew && !before.isFor(caller)) {
        throw new ApiException(PERMISSION_DENIED, "the webhook " + name + " is for other queues; this credential is for " + caller.queues());
      }
      WebhookRow after = webhooks.change(name, request, OLD_SECRET_SIGNS.toMillis(), Deliveries.turnLength(destinations).toMillis());
      caller.checkQueueOrAll("queue", after.queueOrNull());
      return told(tx, caller, EventKind.WEBHOOK_UPDATED, after);
    });
  }

  private void check(UpdateWebhookRequest request) {
    if (request.getUrl() != null) {
      destinations.allowed(request.getUrl());
    }
    if (request.getSecret() != null) {
      Signatures.key(request.getSecret());
    }
    EventFilter.checkKinds(request.getKinds());
  }

  @Override
  public Webhook removeWebhook(RequestContext context, String name) {
    Caller caller = context.caller();
    return database.inTransaction(context.deadline(),
        tx -> told(tx, caller, EventKind.WEBHOOK_REMOVED, known(caller, name, WebhookMapper.of(tx).remove(name))));
  }

  private static Webhook told(Transaction tx, Caller caller, EventKind kind, WebhookRow row) {
    AuditLog.add(tx, Event.of(kind, AuditMapper.of(tx).now())
        .with(Field.PRINCIPAL, caller.principal())
        .with(Field.QUEUE, row.queueOrNull())
        .with(Field.SUBJECT, row.name())
        .with(Field.DETAIL,
            "host=" + URI.create(row.url()).getHost() + " kinds=" + row.kinds() + " paused=" + row.paused() + " after=" + row.afterSeq())
        .with(Field.REQUEST_ID, caller.requestId()));
    return row.toMessage();
  }
}
