package dev.agwp.server.http.grizzly;

import static dev.agwp.server.problem.ErrorCode.INTERNAL;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.METHOD_NOT_ALLOWED;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static dev.agwp.server.problem.ErrorCode.UNSUPPORTED_MEDIA_TYPE;

import dev.agwp.server.http.Call;
import dev.agwp.server.http.ProblemMapper;
import dev.agwp.server.http.RequestSource;
import dev.agwp.server.http.ServedPaths;
import dev.agwp.server.http.message.Format;
import dev.agwp.server.http.message.Negotiation;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadlines;
import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.server.ErrorPageGenerator;
import org.glassfish.grizzly.http.server.HttpHandler;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.util.FastHttpDateFormat;
import org.glassfish.grizzly.http.util.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands before Jersey: names each request, and refuses what Grizzly or Jersey would answer with a page of their own.
 */
final class FrontHandler extends HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger("agwp.requests");
  private static final String HOST = "agwp";
  // RFC 3986: what a path and a query may hold beside letters and digits; everything else must come percent-encoded.
  private static final String URI_MARKS = "._~!$&'()*+,;=:@/?-";
  private static final int ESCAPE_CHARS = 3;

  private final Admission admission;
  private final Deadlines deadlines;
  private final HttpHandler jersey;
  private final Problems problems;
  private final ServedPaths paths;
  private final MemoryBudget budget;
  private final AllowedOrigins origins;
  private final String listenHost;

  FrontHandler(HttpHandler jersey, Problems problems, ServedPaths paths, MemoryBudget budget,
      AllowedOrigins origins, String listenHost, Admission admission, Deadlines deadlines) {
    super("agwp");
    this.admission = admission;
    this.deadlines = deadlines;
    this.jersey = jersey;
    this.problems = problems;
    this.paths = paths;
    this.budget = budget;
    this.origins = origins;
    this.listenHost = listenHost;
    setAllowCustomStatusMessage(false);
  }

  @Override
  public void start() {
    super.start();
    jersey.start();
  }

  @Override
  public RequestExecutorProvider getRequestExecutorProvider() {
    return admission;
  }

  Deadlines deadlines() {
    return deadlines;
  }

  @Override
  public void destroy() {
    admission.close();
    deadlines.close();
    jersey.destroy();
    super.destroy();
  }

  @Override
  public void service(Request request, Response response) throws Exception {
    String id = RequestId.of(request.getHeader(RequestId.HEADER));
    request.getRequest().getHeaders().setValue(RequestId.HEADER).setString(id);
    Map<String, String> headers = headersOfAnyAnswer(request, id);
    headers.forEach(response::setHeader);
    response.setHeader(Header.Date, FastHttpDateFormat.getCurrentDate());
    OpenConnection client = OpenConnection.of(request.getRequest().getConnection());
    // Whoever stands between may read chunks otherwise, so what comes after them is not read as another request (RFC 9112, 6.1).
    if (request.getHeader(Header.TransferEncoding) != null || client.isSpare()) {
      response.setHeader(Header.Connection, "close");
    }
    request.addAfterServiceListener(answered -> client.isAnswered());
    client.letGo();
    ApiException refusal = refusal(request);
    if (origins.isPreflight(request) && isWhole(request)) {
      AllowedOrigins.answerPreflight(response);
    } else if (refusal == null) {
      handOn(request, response, client, headers);
    } else {
      refuse(refusal, request, response);
    }
  }

  private Map<String, String> headersOfAnyAnswer(Request request, String id) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put(RequestId.HEADER, id);
    headers.put(Problems.VERSION_HEADER, problems.serverVersion());
    headers.put("X-Content-Type-Options", "nosniff");
    // Else a cache may answer the next caller with it, whoever that is; and the files of the dashboard change with each release.
    headers.put("Cache-Control", "no-store");
    headers.putAll(origins.headers(request));
    return headers;
  }

  private void handOn(Request request, Response response, OpenConnection client, Map<String, String> headers) throws Exception {
    request.setAttribute(RequestSource.PROPERTY, new RequestSource(request.getHeader(Header.Host), listenHost));
    // Jersey fails at names that Java's URI has not, such as a_b.
    request.getRequest().getHeaders().setValue(Header.Host).setString(HOST);
    RequestMemory memory = new RequestMemory(budget);
    request.addAfterServiceListener(answered -> memory.close());
    try (Deadlines.Running deadline = deadlines.start((long) request.getAttribute(Call.STARTED_NANOS), answerInstead(request, client, headers))) {
      request.setAttribute(RequestContext.PROPERTY, new RequestContext(client.forCurrentRequest(), deadline, memory));
      jersey.service(request, response);
    } catch (RuntimeException unmapped) {
      // Jersey asks ProblemMapper about most failures, and of the others neither it nor Grizzly would say a word.
      if (response.getStatus() == INTERNAL.status()) {
        String id = headers.get(RequestId.HEADER);
        LOG.atError().addKeyValue("request_id", id).setCause(unmapped).log("request {} failed", id);
      }
      throw unmapped;
    } finally {
      memory.releaseBody();
      client.releaseOnClose(memory);
    }
  }

  /** For another thread, where this one is stuck. It touches neither request nor response, which may be those of the next call by then. */
  private BiConsumer<ApiException, String> answerInstead(Request request, OpenConnection client, Map<String, String> headers) {
    long number = client.requests();
    boolean headersOnly = request.getMethod() == Method.HEAD;
    return (refusal, at) -> {
      headers.put(Header.RetryAfter.toString(), String.valueOf(refusal.retryAfterSeconds()));
      client.answerInstead(number, RawRefusal.of(refusal, problems, headers, headersOnly));
      LOG.atWarn().addKeyValue("request_id",
          headers.get(RequestId.HEADER)).log("a call has exceeded its deadline and cannot be interrupted; it is at {}", at);
    };
  }

  /** What Grizzly calls where it would write an HTML page. */
  ErrorPageGenerator errorPages() {
    return (request, status, reason, description, exception) -> {
      ApiException refusal = ofStatus(status);
      Response response = request.getResponse();
      describe(refusal, Format.JSON, response);
      origins.tell(request, response);
      response.setHeader(Problems.VERSION_HEADER, problems.serverVersion());
      if (response.getHeader(RequestId.HEADER) == null) {
        response.setHeader(RequestId.HEADER, RequestId.fresh());
        response.setHeader(Header.Date, FastHttpDateFormat.getCurrentDate());
      }
      return new String(problems.body(refusal, Format.JSON), java.nio.charset.StandardCharsets.UTF_8);
    };
  }

  private static ApiException ofStatus(int status) {
    if (status < INTERNAL.status()) {
      return new ApiException(INVALID_ARGUMENT, "the request is malformed: its path or a header cannot be read");
    }
    // Grizzly answers so what comes on a connection that is still open while it stops.
    return status == UNAVAILABLE.status()
        ? new ApiException(UNAVAILABLE, "this server is stopping and did not process the request; send it again")
        : new ApiException(INTERNAL, "the server failed");
  }

  private static void describe(ApiException refusal, Format format, Response response) {
    response.setStatus(refusal.code().status());
    response.setContentType(format.problemType().toString());
    if (Problems.mayBeRetried(refusal.code())) {
      response.setHeader(Header.RetryAfter, String.valueOf(refusal.retryAfterSeconds()));
    }
  }

  /** One too many is whole. Were its preflight refused, a page would not learn that it may send the call again. */
  private static boolean isWhole(Request request) {
    Object refusal = request.getRequest().getAttribute(WholeRequests.REFUSAL);
    return refusal == null || refusal == Admission.OVERLOADED;
  }

  private ApiException refusal(Request request) {
    if (request.getRequest().getAttribute(WholeRequests.REFUSAL) instanceof ApiException refused) {
      return refused;
    }
    String uri = request.getRequest().getRequestURIRef().getOriginalRequestURIBC().toString();
    String query = request.getQueryString();
    if (!isSane(uri) || query != null && !isSane(query)) {
      return new ApiException(INVALID_ARGUMENT, "the path or query contains a character or percent-escape that RFC 3986 forbids");
    }
    ApiException ofOrigin = origins.refusal(request);
    if (ofOrigin != null) {
      return ofOrigin;
    }
    if (!ServedPaths.METHODS.contains(request.getMethod().getMethodString())) {
      return Problems.methodNotAllowed();
    }
    if (!request.getRequestURI().startsWith("/")) {
      // As in "GET *". Jersey would take it for a path without its slash.
      return ProblemMapper.noSuchPath();
    }
    String coding = request.getHeader(Header.ContentEncoding);
    if (coding != null && !coding.equalsIgnoreCase("identity")) {
      return new ApiException(UNSUPPORTED_MEDIA_TYPE, "Content-Encoding must be absent: compressed request bodies are not supported");
    }
    return null;
  }

  // Not a regular expression: Java's would go as deep as the path is long.
  private static boolean isSane(String uri) {
    for (int i = 0; i < uri.length(); i++) {
      char c = uri.charAt(i);
      if (c == '%') {
        if (i + ESCAPE_CHARS > uri.length() || !isHex(uri.charAt(i + 1)) || !isHex(uri.charAt(i + 2))) {
          return false;
        }
      } else if (!isLetterOrDigit(c) && URI_MARKS.indexOf(c) < 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean isLetterOrDigit(char c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
  }

  private static boolean isHex(char c) {
    return c >= '0' && c <= '9' || c >= 'a' && c <= 'f' || c >= 'A' && c <= 'F';
  }

  private void refuse(ApiException refusal, Request request, Response response) throws IOException {
    // Who may send it again has sent nothing wrong, and is answered as it has asked.
    Format format = Problems.mayBeRetried(refusal.code())
        ? Negotiation.beforehand(request.getRequestURI(), request.getHeader(Header.ContentType), request.getHeader(Header.Accept))
        : Format.JSON;
    byte[] body = problems.body(refusal, format);
    describe(refusal, format, response);
    response.setContentLength(body.length);
    if (refusal.code() == METHOD_NOT_ALLOWED) {
      response.setHeader(Header.Allow, paths.allowed(request.getRequestURI()));
    }
    if (refusal == Admission.OVERLOADED) {
      StrictHttpCodec.keepConnectionOf(response.getResponse());
    } else {
      // What is left of the request is not read, so the connection cannot be used again.
      response.setHeader(Header.Connection, "close");
    }
    response.getOutputStream().write(body);
    response.finish();
  }
}
