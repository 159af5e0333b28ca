package dev.agwp.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The endpoint from which a GitHub Actions job requests its OIDC token, on loopback. */
final class MockGitHubOidc implements AutoCloseable {
  private static final String ISSUER = "https://token.actions.example";
  private static final String REQUEST_TOKEN = "request-token";
  private static final String QUERY = "api-version=2.0&audience=";

  final AtomicInteger requests = new AtomicInteger();
  volatile int status = 200;
  volatile int lifetimeSeconds = 300;
  /** GitHub's tokens have no scopes. Here they show which token a request used. */
  volatile String scopes = "enqueue read operate";

  private final KeyPair key;
  private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  MockGitHubOidc() throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    key = generator.generateKeyPair();
    server.createContext("/token", this::respond);
    server.start();
  }

  /** The variables of a job that has the permission {@code id-token: write}. */
  Map<String, String> environment() {
    return Map.of("ACTIONS_ID_TOKEN_REQUEST_URL", "http://127.0.0.1:" + server.getAddress().getPort() + "/token?api-version=2.0",
        "ACTIONS_ID_TOKEN_REQUEST_TOKEN", REQUEST_TOKEN);
  }

  /** The options with which a server accepts the tokens for an audience. */
  String[] serveOptions(Path directory, String audience) throws IOException {
    byte[] signedModulus = ((RSAPublicKey) key.getPublic()).getModulus().toByteArray();
    Path keys = Files.writeString(directory.resolve("jwks.json"), "{\"keys\": [{\"kty\": \"RSA\", \"kid\": \"1\", \"e\": \"AQAB\", \"n\": \"%s\"}]}"
        .formatted(base64(Arrays.copyOfRange(signedModulus, 1, signedModulus.length))));
    return new String[] {"--jwt-issuer", ISSUER, "--jwt-audience", audience, "--jwt-jwks", keys.toString(), "--jwt-principals", "repo:acme/*"};
  }

  String token(String audience) {
    long now = Instant.now().getEpochSecond();
    String claims = "{\"iss\": \"%s\", \"aud\": \"%s\", \"sub\": \"repo:acme/site:pull_request\", \"scope\": \"%s\", \"iat\": %d, \"exp\": %d}"
        .formatted(ISSUER, audience, scopes, now, now + lifetimeSeconds);
    String content = base64("{\"alg\": \"RS256\", \"kid\": \"1\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key.getPrivate());
      signature.update(content.getBytes(UTF_8));
      return content + "." + base64(signature.sign());
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    boolean authorized = ("Bearer " + REQUEST_TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
    int responseStatus = authorized && query.startsWith(QUERY) ? status : 400;
    String body = responseStatus == 200 ? "{\"value\": \"" + token(query.substring(QUERY.length())) + "\"}" : "Try later";
    requests.incrementAndGet();
    exchange.sendResponseHeaders(responseStatus, 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
