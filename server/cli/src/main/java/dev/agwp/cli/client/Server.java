package dev.agwp.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import picocli.CommandLine.Model.CommandSpec;

/** A server as its operators call it: by the public contract, with a credential of their own. */
public final class Server {
  /** A payload keeps its keys and digits. In ASCII, since what is printed passes through the encoding of whoever runs the command. */
  public static final JsonMapper JSON = Json.MAPPER;

  /** For all of an answer: as long as a server lets its client take. */
  static final Duration ANSWER_MAX = Duration.ofSeconds(60);
  private static final int REDIRECTED = 300;
  private static final int NOT_FOUND = 404;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int UNAVAILABLE = 503;
  private static final int TRIES_MAX = 10;
  private static final long UNTOLD_PAUSE_SECONDS_MAX = 5;
  private static final Pattern UNSUPPORTED_VERSION = Pattern.compile("1\\.[0-9]\\.");
  private static final String NEXT = "next_page_token";
  /** Each answer that a command asks for begins with one of these. The {"status": "ok"} of a gateway does not. */
  private static final Set<String> FIRST_FIELDS =
      Set.of("job_id", "lease_id", "jobs", "job_change_id", "groups", "queue", "queues", "schedule", "schedules",
          "webhook", "webhooks", "leases", "integrations", "events", "seq", "workers", "artifacts", "next_offset", "results", "gates", "gate_id",
          "steps");
  private static final String LOOK_AT_SERVER = "Check the server log and the database: agwp-server doctor --db URL.";
  /** The manifest has the contract's version too, and is much faster to read. */
  private static final String CONTRACT_VERSION =
      Objects.requireNonNullElseGet(Server.class.getPackage().getImplementationVersion(), () -> Contract.load().version());

  private final URI base;
  private final Supplier<String> token;
  private final HttpClient http;
  private final Duration answerMax;
  private final CommandSpec command;
  private HttpResponse<byte[]> latest;
  private volatile HttpResponse<?> latestOfAny;
  private volatile boolean hasAnswered;
  private AgwpClient api;
  private boolean isVersionChecked;

  /** @param token is called for every request, and returns an empty string for none */
  Server(URI base, Supplier<String> token, HttpClient http, Duration answerMax, CommandSpec command) {
    this.base = base;
    this.token = token;
    this.http = http;
    this.answerMax = answerMax;
    this.command = command;
  }

  Server with(AgwpClient.Builder builder) {
    api = builder.verbatimDecimals().requestTimeout(answerMax).onResponse(response -> {
      latestOfAny = response;
      hasAnswered |= response.headers().firstValue("X-Request-Id").isPresent();
    }).build().withIdempotentEnqueue(false).withRetryPolicy(this::retryDelay);
    return this;
  }

  /** Returns the client. It retries only after a 429, and after a 503 in the middle of a list. */
  public AgwpClient api() {
    return api;
  }

  /** Returns the failure with the message for the user. Accepts an {@link AgwpException} or a {@link CallFailed}. */
  public CallFailed explain(RuntimeException failure) {
    if (!(failure instanceof AgwpException cause)) {
      return (CallFailed) failure;
    }
    CallFailed failed = Failures.explain(this, cause);
    return cause.mayHaveBeenApplied() && !cause.isFromServer()
        ? failed.withMessage(failed.getMessage() + " The change may still have been applied: check before you retry.") : failed;
  }

  /** Makes a POST that changes nothing, such as a dry run, so that a failure does not warn of an applied change. */
  public <T> T readOnly(Supplier<T> call) {
    try {
      return call.get();
    } catch (AgwpException failure) {
      throw Failures.explain(this, failure);
    }
  }

  int latestStatus() {
    return latestOfAny.statusCode();
  }

  Optional<Duration> retryDelay(AgwpException failure, int tries, Duration elapsed) {
    boolean isWithinList = failure.status() == UNAVAILABLE && latestOfAny.uri().toString().contains("page_token=");
    if (tries >= TRIES_MAX || (failure.status() != TOO_MANY_REQUESTS && !isWithinList)) {
      return Optional.empty();
    }
    Duration delay = failure.retryAfter().orElse(Duration.ofSeconds(1));
    if (delay.toSeconds() > UNTOLD_PAUSE_SECONDS_MAX) {
      command.commandLine().getErr().println(base + " returned " + failure.status() + "; retrying in " + delay.toSeconds() + " s, as it requests.");
    }
    return Optional.of(delay);
  }

  /** What the program that calls it is named, for advice on what to run next. */
  public String program() {
    return command.root().name();
  }

  public URI base() {
    return base;
  }

  /** Whether it has ever answered as the contract says, if only to refuse. */
  public boolean hasAnswered() {
    return hasAnswered;
  }

  /** When it answered last, by its own clock: ages are counted from then, whatever this machine thinks. */
  public Instant now() {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(latestOfAny.headers().firstValue("Date").orElseThrow(), Instant::from);
  }

  /** Until when its certificate is valid, and those that it shows with it; null without TLS. */
  public Instant certificateEnds() {
    try {
      return latestOfAny.sslSession().isEmpty() ? null
          : Stream.of(latestOfAny.sslSession().get().getPeerCertificates()).map(each -> ((X509Certificate) each).getNotAfter().toInstant())
              .min(Comparator.naturalOrder()).orElseThrow();
    } catch (SSLPeerUnverifiedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** @throws CallFailed when it refuses, or does not answer */
  public JsonNode get(String path) {
    exchange(jsonRequest("GET", path, null), Set.of(TOO_MANY_REQUESTS));
    checkVersionOfResponse();
    return message();
  }

  /** As {@link #get}, for a response of any media type. */
  public byte[] download(String path) {
    exchange(request(path), Set.of(TOO_MANY_REQUESTS));
    checkVersionOfResponse();
    if (latest.statusCode() >= REDIRECTED) {
      throwIfRejected(parsedResponse());
    }
    throwIfFieldsIgnored("");
    return latest.body();
  }

  /**
   * As {@link #get}.
   *
   * @param body null for none
   */
  public JsonNode post(String path, JsonNode body) {
    return change("POST", path, body);
  }

  /** As {@link #post}, of a call that changes nothing. */
  public JsonNode ask(String path, JsonNode body) {
    checkVersion();
    return call("POST", path, body);
  }

  /** As {@link #get}. */
  public JsonNode patch(String path, JsonNode body) {
    return change("PATCH", path, body);
  }

  private JsonNode change(String method, String path, JsonNode body) {
    checkVersion();
    try {
      return call(method, path, body);
    } catch (CallFailed failed) {
      throw failed.mayHaveArrived() ? CallFailed.unheard(failed.getMessage() + " The change may still have been applied: check before you retry.")
          : failed;
    }
  }

  /**
   * All of a list, of which each page is asked for when it is needed.
   *
   * @param path with its parameters, of which there is one at least
   * @param field where the answers have it
   */
  public Stream<JsonNode> list(String path, String field) {
    return Stream.iterate(get(path), Objects::nonNull, page -> page.has(NEXT) ? nextPage(path, page.path(NEXT).asText()) : null)
        .flatMap(page -> items(page, field));
  }

  /** Returns the recently seen workers. */
  public List<JsonNode> workers() {
    return list("/v1/workers?page_size=1000", "workers").toList();
  }

  /** Worth waiting for, since a list that breaks off must be begun anew. */
  private JsonNode nextPage(String path, String pageToken) {
    exchange(jsonRequest("GET", path + "&page_token=" + encoded(pageToken), null), Set.of(TOO_MANY_REQUESTS, UNAVAILABLE));
    JsonNode page = message();
    if (pageToken.equals(page.path(NEXT).textValue())) {
      throw CallFailed.withoutAnswer(base + " returned the same page again. Check for a cache or proxy that ignores the query string.");
    }
    return page;
  }

  public static Stream<JsonNode> items(JsonNode message, String field) {
    return StreamSupport.stream(message.path(field).spliterator(), false);
  }

  /** A name as a part of a path, or as a parameter. */
  public static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The value of a metric without labels; empty where it has none, or does not tell this caller. */
  public OptionalDouble metric(String name) {
    return metrics().lines().filter(line -> line.startsWith(name + " ")).mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst();
  }

  /** In the text format of Prometheus; a refusal where it does not tell this caller. */
  public String metrics() {
    return new String(send(request("/metrics")).body(), StandardCharsets.UTF_8);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base.toString().replaceFirst("/+$", "") + path)).header("Agwp-Contract", CONTRACT_VERSION);
  }

  private HttpRequest.Builder jsonRequest(String method, String path, JsonNode body) {
    return request(path).header("Accept", "application/json").header("Content-Type", "application/json")
        .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()));
  }

  private JsonNode call(String method, String path, JsonNode body) {
    exchange(jsonRequest(method, path, body), Set.of(TOO_MANY_REQUESTS));
    return message();
  }

  /** Returns the body of the latest response, unless that response is an error. */
  private JsonNode message() {
    JsonNode message = parsedResponse();
    throwIfRejected(message);
    throwIfFieldsIgnored(message.path("job_id").asText());
    return message;
  }

  /** A read changes nothing, so the check can follow it. The response of a current server then makes the check free. */
  private void checkVersionOfResponse() {
    if (latest.statusCode() < SERVER_ERROR && latest.statusCode() != TOO_MANY_REQUESTS) {
      HttpResponse<byte[]> response = latest;
      checkVersion();
      latest = response;
    }
  }

  /**
   * Rejects a server before 1.10.0, which would ignore the fields and filters that it does not know. A proxy's page at / hides the version, and is
   * no reason to stop.
   */
  private void checkVersion() {
    if (isVersionChecked) {
      return;
    }
    exchange(jsonRequest("GET", "/", null), Set.of(TOO_MANY_REQUESTS));
    if (isVersionChecked) {
      return;
    }
    JsonNode root = parsedResponse();
    String version = root.path("version").asText();
    if (root.path("name").asText().equals("AGWP") && UNSUPPORTED_VERSION.matcher(version).lookingAt()) {
      throw tooOld(DisplayText.printable(version), "Upgrade the server.");
    }
    if (isProblem(root)) {
      if (latest.statusCode() == NOT_FOUND) {
        // A supported server responds in the same way to a URL with a wrong path.
        throw tooOld("older than 1.6.0", base.getPath().matches("/*") ? "Upgrade the server." : "Upgrade the server, or correct the URL's path.");
      }
      throwIfRejected(root);
    }
    isVersionChecked = latest.statusCode() < SERVER_ERROR && latest.statusCode() != TOO_MANY_REQUESTS;
  }

  private CallFailed tooOld(String version, String remedy) {
    return new CallFailed(CallFailed.NOT_IMPLEMENTED,
        program() + " needs AGWP server 1.10.0 or later, but " + base + " is " + version + ". " + remedy);
  }

  /** @param passing the statuses after which it asks again: with those the server has changed nothing */
  private void exchange(HttpRequest.Builder request, Set<Integer> passing) {
    latest = send(request);
    for (int tries = 1; passing.contains(latest.statusCode()) && tries < TRIES_MAX; tries++) {
      // A proxy may name a date.
      long seconds = latest.headers().firstValue("Retry-After").filter(wait -> wait.matches("[0-9]{1,18}")).map(Long::parseLong).orElse(1L);
      if (seconds > UNTOLD_PAUSE_SECONDS_MAX) {
        command.commandLine().getErr().println(base + " returned " + latest.statusCode() + "; retrying in " + seconds + " s, as it requests.");
      }
      pause(seconds);
      latest = send(request);
    }
  }

  /** An older server has applied the request without the fields that it does not know. The error is never retried. */
  private void throwIfFieldsIgnored(String jobId) {
    String names = String.join(", ", latest.headers().allValues("Agwp-Ignored-Fields"));
    if (!names.isBlank()) {
      String job = jobId.isEmpty() ? "" : " (job " + jobId + ")";
      throw new CallFailed(CallFailed.NOT_IMPLEMENTED, DisplayText.printable("The server applied the request" + job
          + ", but ignored fields or parameters that it does not know: " + names + ". Check the result, and upgrade the server."));
    }
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) {
    String bearer = token.get();
    if (!bearer.isEmpty()) {
      request.setHeader("Authorization", "Bearer " + bearer);
    }
    // The time-out of a request would end with the headers of its answer.
    CompletableFuture<HttpResponse<byte[]>> answer = http.sendAsync(request.build(), BodyHandlers.ofByteArray());
    // A server that was unavailable may return as another release.
    boolean wasVersionChecked = isVersionChecked;
    isVersionChecked = false;
    try {
      HttpResponse<byte[]> response = answer.get(answerMax.toMillis(), TimeUnit.MILLISECONDS);
      latestOfAny = response;
      isVersionChecked = response.headers().firstValue("Agwp-Version").isPresent() || (wasVersionChecked && response.statusCode() < SERVER_ERROR);
      return response;
    } catch (ExecutionException failed) {
      throw noAnswer(failed.getCause());
    } catch (TimeoutException late) {
      throw CallFailed.unheard(base + " did not respond in time. " + LOOK_AT_SERVER);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CallFailed(0, "interrupted");
    } finally {
      answer.cancel(true);
    }
  }

  private JsonNode parsedResponse() {
    try {
      return tree(latest.body());
    } catch (IOException notJson) {
      return JSON.nullNode();
    }
  }

  private void throwIfRejected(JsonNode message) {
    boolean isRefused = latest.statusCode() >= REDIRECTED;
    boolean isOfTheContract = isRefused ? isProblem(message) : FIRST_FIELDS.stream().anyMatch(message::hasNonNull);
    if (!isOfTheContract) {
      String what = base + " returned " + latest.statusCode() + ", which is not an AGWP response. ";
      throw latest.statusCode() >= SERVER_ERROR ? CallFailed.unheard(what + "If it came from a proxy, check that the server is running.")
          : CallFailed.withoutAnswer(what + "Set --server or AGWP_SERVER to the server's URL without a path, and check that no proxy requires a "
              + "login.");
    }
    hasAnswered = true;
    if (isRefused) {
      String detail = DisplayText.printable(message.path("detail").asText());
      String advice = detail.startsWith("no operation has this path") ? "If the URL is correct, the server is too old for this command."
          : nextStep(message.path("code").asText());
      throw new CallFailed(latest.statusCode(), (detail.replaceFirst("\\.?$", ". ") + advice).strip(), false, message);
    }
  }

  private static boolean isProblem(JsonNode message) {
    return message.path("code").isTextual() && message.path("detail").isTextual();
  }

  /** Its numbers are exact, unless one has an exponent that no BigDecimal can have: then they are doubles. */
  private static JsonNode tree(byte[] json) throws IOException {
    try {
      return JSON.readTree(json);
    } catch (NumberFormatException tooGreat) {
      return JSON.reader().without(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(json);
    }
  }

  private CallFailed noAnswer(Throwable failed) {
    Throwable cause = failed;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    // The JDK has no words for a connection that is refused, nor for a name that is unknown.
    String unsaid = cause instanceof ClosedChannelException ? "connection refused"
        : cause instanceof UnresolvedAddressException ? "unknown host" : cause.getClass().getSimpleName();
    String why = cause.getMessage() == null ? unsaid : cause.getMessage();
    String what = "No response from " + base + ": " + why + ". ";
    if (failed instanceof HttpConnectTimeoutException) {
      return CallFailed.withoutAnswer(base + " did not accept the connection in time. Check that the server is running and that no firewall blocks "
          + "it.");
    }
    if (failed instanceof ConnectException) {
      return CallFailed.withoutAnswer(what + "Start the server, or specify another with --server or AGWP_SERVER.");
    }
    if (cause instanceof CertificateExpiredException) {
      return CallFailed.withoutAnswer(
          "No response from " + base + ": its certificate has expired (" + why + "). Replace the files of its --tls-cert and --tls-key.");
    }
    return failed instanceof SSLException && !hasAnswered
        ? CallFailed.withoutAnswer(what + "Specify its CA with --ca-file, or use http if the server has no TLS.")
        : CallFailed.unheard(what + "If this happens every time and the server has TLS, use https.");
  }

  private String nextStep(String code) {
    return switch (code) {
      case "unauthenticated" -> "Specify a valid token with --token-file or AGWP_TOKEN; agwp-server token list shows the existing tokens.";
      case "permission_denied" -> "Use a token with the required permission; see agwp-server token create.";
      case "not_found" -> "See " + program() + " jobs list, queues, schedules or webhooks for existing names and IDs.";
      case "unavailable" -> LOOK_AT_SERVER;
      case "internal" -> "The server's log has the cause.";
      default -> "";
    };
  }

  /** False when interrupted. */
  public static boolean pause(long seconds) {
    try {
      return !new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** On one line. */
  public static String text(JsonNode message) {
    try {
      // The escape keeps the value, and keeps a CI runner from reading a string as a command; see CiCommandFilter.
      return JSON.writeValueAsString(message).replaceAll("(##[A-Za-z]*)\\[", "$1\\\\u005b");
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
