package dev.agwp.server.http.grizzly;

import dev.agwp.server.http.grizzly.OpenConnection.What;
import dev.agwp.server.http.message.BodyLimit;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.problem.ApiException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.memory.Buffers;

/**
 * Passes a request on when all of it has come. Until then its body is kept aside and no thread waits for it, so a thousand clients that
 * send theirs slowly cost nobody else anything.
 */
final class WholeRequests extends BaseFilter {
  /** The refusal that is given instead of an answer. */
  public static final String REFUSAL = "agwp.refusal";

  private final Limits limits;
  private final OpenConnections connections;

  WholeRequests(Limits limits, OpenConnections connections) {
    this.limits = limits;
    this.connections = connections;
  }

  @Override
  public NextAction handleRead(FilterChainContext context) {
    HttpContent content = context.getMessage();
    OpenConnection client = OpenConnection.of(context.getConnection());
    if (HttpContent.isBroken(content) || client.owes(What.TOO_LATE)) {
      // It was refused already.
      return context.getStopAction();
    }
    int unread = client.unread().bytes();
    if (unread > Limits.UNREAD_BYTES_MAX) {
      connections.end(client, "unread_answers");
      return context.getStopAction();
    }
    if (unread == 0) {
      client.unread().isTaken();
    }
    if (content.isLast() && client.owes(What.NOTHING)) {
      if (connections.hasReadTooMuchOf(client)) {
        connections.refuse(client, BodyLimit.tooManyUnfinished(), (HttpRequestPacket) content.getHttpHeader());
        return context.getStopAction();
      }
      return content.getContent().hasRemaining() ? pass(context, client, content.getHttpHeader(), copy(content.getContent())) : pass(context, client);
    }
    return gather(context, client, content);
  }

  /** Grizzly's buffer of a body reaches over the requests that came behind it, and would be used for other connections before those are read. */
  static byte[] copy(Buffer body) {
    byte[] bytes = new byte[body.remaining()];
    body.get(bytes);
    return bytes;
  }

  private NextAction gather(FilterChainContext context, OpenConnection client, HttpContent content) {
    HttpRequestPacket request = (HttpRequestPacket) content.getHttpHeader();
    boolean isFirstPart = client.owes(What.NOTHING);
    if (isFirstPart) {
      if (!request.isChunked() && request.getContentLength() < 0) {
        // Grizzly takes what follows CONNECT for a tunnel, which has no end.
        connections.refuse(client, Problems.methodNotAllowed());
        return context.getStopAction();
      }
      if (request.getContentLength() > BodyLimit.BYTES_MAX) {
        return refuse(context, client, request, BodyLimit.tooLarge());
      }
      client.owes(What.BODY, limits.body());
    }
    ApiException refusal = keep(client, content);
    if (refusal != null) {
      return refuse(context, client, request, refusal);
    }
    if (isFirstPart && request.requiresAcknowledgement()) {
      letItCome(context, request.getResponse());
    }
    if (!content.isLast()) {
      content.recycle();
      return context.getStopAction();
    }
    byte[] body = client.takeBody();
    if (!client.pays()) {
      client.letGo();
      return context.getStopAction();
    }
    return pass(context, client, request, body);
  }

  private static NextAction pass(FilterChainContext context, OpenConnection client, HttpHeader request, byte[] body) {
    context.setMessage(HttpContent.builder(request).content(Buffers.wrap(context.getMemoryManager(), body)).last(true).build());
    return pass(context, client);
  }

  private static NextAction pass(FilterChainContext context, OpenConnection client) {
    client.asks();
    return context.getInvokeAction();
  }

  /** The refusal for what is too much, else null. */
  private ApiException keep(OpenConnection client, HttpContent part) {
    int bytes = client.keep(part.getContent());
    // A heartbeat is not to be refused for the large bodies of others.
    boolean fits = connections.holdFew() || part.isLast() && bytes <= Limits.HEAD_BYTES_MAX;
    if (bytes > BodyLimit.BYTES_MAX) {
      return BodyLimit.tooLarge();
    }
    return fits ? null : BodyLimit.tooManyUnfinished();
  }

  // Expect: 100-continue. Grizzly says so when a handler begins, which here is not before the body has come.
  private static void letItCome(FilterChainContext context, HttpResponsePacket response) {
    response.setStatus(HttpStatus.CONINTUE_100);
    response.setAcknowledgement(true);
    context.write(response);
    response.setStatus(HttpStatus.OK_200);
  }

  /** What is still to come is read and thrown away, so that the client gets to read the refusal; until the same time as a body. */
  private NextAction refuse(FilterChainContext context, OpenConnection client, HttpRequestPacket request, ApiException refusal) {
    client.owes(What.END, limits.body());
    client.dropBody();
    client.letGo();
    if (connections.hasReadTooMuchOf(client)) {
      // Its head keeps what it came in until the connection is closed, so that is not put off, though a reset may overtake the refusal.
      connections.refuse(client, refusal, request);
      client.connection().closeSilently();
      return context.getStopAction();
    }
    request.setAttribute(REFUSAL, refusal);
    return pass(context, client);
  }
}
