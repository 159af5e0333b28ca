package dev.agwp.server.http.grizzly;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.http.grizzly.OpenConnection.What;
import dev.agwp.server.http.message.Format;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.problem.ApiException;
import java.io.IOException;
import java.util.Properties;
import java.util.regex.Pattern;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.ChunkedTransferEncoding;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpPacket;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.http.KeepAlive;
import org.glassfish.grizzly.http.Method.PayloadExpectation;
import org.glassfish.grizzly.http.Protocol;
import org.glassfish.grizzly.http.TransferEncoding;
import org.glassfish.grizzly.http.util.FastHttpDateFormat;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.memory.Buffers;

/** Grizzly's parser of requests. It gets a head when that is whole and passes {@link RequestHead}; its errors are our problems. */
final class StrictHttpCodec extends HttpServerFilter {
  /** Grizzly knows none, and calls it "CUSTOM". */
  private static final HttpStatus TOO_MANY_REQUESTS = HttpStatus.newHttpStatus(429, "Too Many Requests");
  /** The server gives a request an id and a host where it has none. */
  private static final int OWN_HEADERS = 2;
  private static final String KEEPS_CONNECTION = "agwp.keepsConnection";
  private static final Pattern CLOSE = Pattern.compile("(?:^|,)[ \t]*+close[ \t]*+(?:,|$)", Pattern.CASE_INSENSITIVE);

  private final Limits limits;
  private final Problems problems;
  private final OpenConnections connections;

  StrictHttpCodec(KeepAlive keepAlive, Limits limits, Problems problems, OpenConnections connections) {
    super(true, Limits.HEAD_BYTES_MAX, null, keepAlive, null, Limits.HEADERS_MAX + OWN_HEADERS, Limits.HEADERS_MAX, anyHeaderValue());
    this.limits = limits;
    this.problems = problems;
    this.connections = connections;
    setAllowPayloadForUndefinedHttpMethods(true);
    readChunksOurselves();
  }

  /** Grizzly's own check refuses bytes beyond ASCII; {@link RequestHead} has looked at each. */
  private static Properties anyHeaderValue() {
    Properties strictness = new Properties();
    strictness.setProperty(STRICT_HEADER_VALUE_VALIDATION_RFC_9110, "false");
    return strictness;
  }

  private void readChunksOurselves() {
    for (TransferEncoding encoding : getTransferEncodings()) {
      if (encoding instanceof ChunkedTransferEncoding) {
        removeTransferEncoding(encoding);
        addTransferEncoding(new Chunks(encoding));
      }
    }
  }

  @Override
  public NextAction handleRead(FilterChainContext context) throws IOException {
    OpenConnection client = OpenConnection.of(context.getConnection());
    if (client.owes(What.BODY) || client.owes(What.END)) {
      return super.handleRead(context);
    }
    // Asked last, since the clock may turn any debt into this.
    if (client.owes(What.TOO_LATE)) {
      return context.getStopAction();
    }
    RequestHead head = client.head();
    switch (head.look(context.getMessage())) {
      case UNFINISHED -> {
        if (!head.hasBegun()) {
          // An empty line is no request yet: the connection is as idle as before.
          client.pays();
        } else if (client.owes(What.NOTHING)) {
          client.owes(What.HEAD, limits.head());
        }
        // In one piece: else each read of one byte would keep a buffer.
        return context.getStopAction((Object) Buffers.wrap(context.getMemoryManager(), WholeRequests.copy(context.getMessage())));
      }
      case FAULTY -> {
        connections.refuse(client, malformed(head.fault()));
        return context.getStopAction();
      }
      default -> {
        client.forgetHead();
        withoutEmptyLines(context, head);
        return client.pays() ? super.handleRead(context) : context.getStopAction();
      }
    }
  }

  /** Grizzly sees a wish to close only where it is all of the first such header, and not in a list (RFC 9110, 7.6.1). */
  @Override
  protected boolean onHttpHeaderParsed(HttpHeader head, Buffer rest, FilterChainContext context) {
    if (head.containsHeader(Header.Connection) && CLOSE.matcher(String.join(",", head.getHeaders().values(Header.Connection))).find()) {
      head.getHeaders().removeHeader(Header.Connection);
      head.setHeader(Header.Connection, "close");
    }
    return super.onHttpHeaderParsed(head, rest, context);
  }

  @Override
  public NextAction handleWrite(FilterChainContext context) throws IOException {
    if (!(context.getMessage() instanceof HttpPacket packet && packet.getHttpHeader() instanceof HttpResponsePacket response)) {
      return super.handleWrite(context);
    }
    if (response.getStatus() == TOO_MANY_REQUESTS.getStatusCode() && !response.isCommitted()) {
      response.setStatus(TOO_MANY_REQUESTS);
    }
    OpenConnection client = OpenConnection.of(context.getConnection());
    if (!response.isAcknowledgement() && !client.answerBegins() && !response.isCommitted()) {
      response.setHeader(Header.Connection, "close");
    }
    connections.writes(client, packet instanceof HttpContent content ? content.getContent().remaining() : 0);
    NextAction next = super.handleWrite(context);
    // Grizzly would serve the next request while it closes the connection (RFC 9112, 9.6).
    if (response.isCommitted() && !response.getProcessingState().isStayAlive() && client.owes(What.NOTHING)) {
      client.giveUp();
    }
    return next;
  }

  /** Though it is a 503, after which Grizzly would close it: to connect again costs more than to be served, under TLS many times more. */
  public static void keepConnectionOf(HttpResponsePacket response) {
    HttpRequestPacket request = response.getRequest();
    // Grizzly would take the body of a TRACE for the next request.
    boolean isAllRead = request.getMethod().getPayloadExpectation() != PayloadExpectation.NOT_ALLOWED;
    boolean wouldStay = request.getProtocol() == Protocol.HTTP_1_1 && response.getProcessingState().isKeepAlive();
    if (isAllRead && wouldStay && !response.containsHeader(Header.Connection)) {
      request.setAttribute(KEEPS_CONNECTION, true);
    }
  }

  /** Grizzly has decided by now, and has yet to write the headers. */
  @Override
  protected void onInitialLineEncoded(HttpHeader head, FilterChainContext context) {
    if (head instanceof HttpResponsePacket response && response.getRequest().getAttribute(KEEPS_CONNECTION) != null) {
      response.getProcessingState().setKeepAlive(true);
      response.getHeaders().removeHeader(Header.Connection);
    }
    super.onInitialLineEncoded(head, context);
  }

  private static void withoutEmptyLines(FilterChainContext context, RequestHead head) {
    Buffer bytes = context.getMessage();
    if (head.begin() > 0) {
      context.setMessage(bytes.split(bytes.position() + head.begin()));
      bytes.tryDispose();
    }
  }

  private static ApiException malformed(String fault) {
    return new ApiException(INVALID_ARGUMENT, "the request is malformed: " + fault);
  }

  /** The head has passed, so it is a chunk. */
  @Override
  protected HttpContent customizeErrorResponse(HttpResponsePacket response) {
    byte[] body = problems.body(malformed("a chunk of its body cannot be read"), Format.JSON);
    response.setContentType(Format.JSON.problemType().toString());
    response.setContentLength(body.length);
    response.setHeader(RequestId.HEADER, RequestId.fresh());
    response.setHeader(Problems.VERSION_HEADER, problems.serverVersion());
    response.setHeader(Header.Date, FastHttpDateFormat.getCurrentDate());
    response.setHeader(Header.Connection, "close");
    return HttpContent.builder(response).content(Buffers.wrap(null, body)).last(true).build();
  }
}
