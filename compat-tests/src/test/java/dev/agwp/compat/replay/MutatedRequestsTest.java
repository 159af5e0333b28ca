package dev.agwp.compat.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.compat.faults.cluster.PatchedServer;
import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.spec.Contract.Operation;
import dev.agwp.testing.Mutants;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that the last release took are sent with some of their bytes changed, where the server is ready for the real one. */
@Thorough
final class MutatedRequestsTest {
  private static final long SEED = Long.getLong("seed", 1);
  /** Of each operation in each format. */
  private static final int CALLS = Thorough.ASKED ? 10 : 1;
  private static final int ROUNDS = Thorough.ASKED ? 10 : 2;
  private static final int BODY_BYTES_MAX = 4_096;
  /** Above the longest wait that a call can ask for. */
  private static final int ANSWER_MS_MAX = 90_000;
  /** Of a request whose end may have been changed away: then the client says that no more comes. */
  private static final int PATIENCE_MS = 200;
  private static final int REPETITIONS_MAX = 20;
  /** A leak need not be on the way of every request. */
  private static final int LEAKS_IN_ONE_OF = 4;
  private static final int FEW = 8;
  private static final String MAPPER = "dev/agwp/server/http/ProblemMapper.java";
  private static final Path ERRORS = Path.of("../server/docs/errors.md");
  private static final Pattern CODE_OF_4XX = Pattern.compile("(?m)^\\| `(\\w+)` \\| (4\\d\\d) \\|");
  private static final String CLOSED = "closed";
  private static final Pattern NOT_IN_A_TARGET = Pattern.compile("[^!-~]");

  private final Corpus corpus = Corpus.read(Releases.newest());
  private final Player player = new Player(corpus.contract(), Map.of());
  private final Mutants mutants = new Mutants(SEED);
  private final Map<List<String>, Integer> mutated = new HashMap<>();
  private final Map<String, String> statusOfCode = new HashMap<>();
  private final List<Sent> sent = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();

  /** @param allowed the answers to it, as a regular expression */
  private record Sent(String request, int patienceMs, String allowed) {}

  @Test
  void no_changed_request_is_left_waiting_or_is_the_fault_of_a_server_on_postgresql() throws IOException {
    sendAll(Postgres.emptyDatabase());
  }

  @Test
  void no_changed_request_is_left_waiting_or_is_the_fault_of_a_server_on_sqlite(@TempDir Path folder) throws IOException {
    sendAll("jdbc:sqlite:" + folder.resolve("agwp.db"));
  }

  @Test
  void a_server_that_fails_at_what_it_cannot_read_and_keeps_an_object_of_each_refusal_is_told_of_both(@TempDir Path folder) throws IOException {
    Path broken = PatchedServer.jar(List.of(
        new Patch("dev/agwp/server/problem/ErrorCode.java", "INVALID_ARGUMENT(400,", "INVALID_ARGUMENT(500,"),
        new Patch(MAPPER, "  private final Problems problems;", "private final Problems problems; record Leak(Leak before) {} static Leak leak;"),
        new Patch(MAPPER, "ApiException refusal = refusal(thrown);", "ApiException refusal = refusal(thrown); leak = new Leak(leak);")), folder);

    Map<String, Long> left = send(conversations().stream().limit(FEW).toList(), broken, "jdbc:sqlite:" + folder.resolve("agwp.db"));

    assertThat(left).containsKey("dev.agwp.server.http.ProblemMapper$Leak");
    assertThat(faults).anyMatch(fault -> fault.startsWith("HTTP/1.1 500"));
  }

  private void sendAll(String databaseUrl) throws IOException {
    Map<String, Long> left = send(conversations(), Releases.serverJar(Releases.CURRENT), databaseUrl);

    assertThat(left).as("objects that %d requests leave, however often they are sent", sent.size()).isEmpty();
    assertThat(faults).isEmpty();
    assertThat(mutated.keySet()).map(kind -> kind.get(0)).containsAll(corpus.contract().operations().stream().map(Operation::id).toList());
  }

  private List<List<Exchange>> conversations() {
    List<List<Exchange>> conversations = new ArrayList<>(corpus.conversations().values());
    conversations.removeIf(conversation -> conversation.stream().anyMatch(exchange -> exchange.as() != null));
    Collections.shuffle(conversations, new Random(SEED));
    return conversations;
  }

  /** @return how many objects of which class the server keeps each time that all is sent again */
  private Map<String, Long> send(List<List<Exchange>> conversations, Path jar, String databaseUrl) throws IOException {
    CODE_OF_4XX.matcher(Files.readString(ERRORS)).results().forEach(row -> statusOfCode.put(row.group(1), row.group(2)));
    try (ServerProcess server = ServerProcess.start(jar, databaseUrl, Releases.serverOptions(Releases.CURRENT))) {
      for (List<Exchange> conversation : conversations) {
        mutateOne(conversation, server.uri());
      }
      return leftOfLastRepetition(server);
    }
  }

  /** Sends all again until no class has an object more for some: what threads keep for their next requests fills up, and a leak does not. */
  private Map<String, Long> leftOfLastRepetition(ServerProcess server) throws IOException {
    Footprint now = Footprint.of(server.pid());
    Map<String, Long> left;
    int repetitions = 0;
    do {
      for (Sent again : sent) {
        judge(again, server.uri());
      }
      Footprint before = now;
      now = Footprint.of(server.pid());
      left = now.grownBy(sent.size() / LEAKS_IN_ONE_OF, before);
    } while (!left.isEmpty() && ++repetitions < REPETITIONS_MAX);
    return left;
  }

  /** Has the conversation up to a call of a kind that is still wanted. What comes after would find things otherwise than it expects. */
  private void mutateOne(List<Exchange> conversation, URI server) throws IOException {
    // The rarest, or the few conversations that have it would be used up by the calls that all begin with.
    Exchange wanted = conversation.stream().filter(this::isWanted).min(Comparator.comparing(each -> mutated.getOrDefault(kind(each), 0)))
        .orElse(null);
    if (wanted == null) {
      return;
    }
    player.begin();
    for (Exchange before : conversation.subList(0, conversation.indexOf(wanted))) {
      // Nothing is waited for, and nothing is sure: earlier mutants may have done anything.
      if (before.until() == null && player.play(before, server).answer().status() != before.answer().status()) {
        return;
      }
    }
    byte[] body = Objects.requireNonNullElse(player.bytes(wanted), new byte[0]);
    if (body.length <= BODY_BYTES_MAX) {
      mutated.merge(kind(wanted), 1, Integer::sum);
      for (int i = 0; i < ROUNDS; i++) {
        mutate(wanted, new String(body, ISO_8859_1), server);
      }
    }
  }

  private boolean isWanted(Exchange exchange) {
    return exchange.operation() != null && exchange.answer().status() < 300 && mutated.getOrDefault(kind(exchange), 0) < CALLS && !waits(exchange);
  }

  private static boolean waits(Exchange exchange) {
    return (exchange.operation().equals("watchEvents") || exchange.request().toString().contains("wait_seconds"))
        && !exchange.request().path().endsWith("wait_seconds=0");
  }

  private static List<String> kind(Exchange exchange) {
    return List.of(exchange.operation(), String.valueOf(Player.PROTOBUF.equals(exchange.request().headers().get("Content-Type"))));
  }

  private void mutate(Exchange exchange, String body, URI server) throws IOException {
    Exchange.Request request = exchange.request();
    String target = player.text(request.path());
    if (!body.isEmpty()) {
      String ofOperation = documented(operation -> operation.id().equals(exchange.operation()));
      sendAndKeep(new Sent(onTheWire(request, target, mutant(body)), ANSWER_MS_MAX, ofOperation), server);
      sendAndKeep(new Sent(onTheWire(request, target, mutant(body)), ANSWER_MS_MAX, ofOperation), server);
    }
    String changed = NOT_IN_A_TARGET.matcher(mutant(target)).replaceAll(one -> "%%%02X".formatted((int) one.group().charAt(0)));
    String ofAny = documented(operation -> true) + "|" + statusLine(statusOfCode.values().stream());
    sendAndKeep(new Sent(onTheWire(request, changed, body), ANSWER_MS_MAX, ofAny), server);
    sendAndKeep(new Sent(mutant(onTheWire(request, target, body)), PATIENCE_MS, ofAny + "|" + CLOSED), server);
  }

  /** The statuses below 500 that today's contract names for these operations. */
  private String documented(Predicate<Operation> which) {
    return statusLine(Releases.contract(Releases.CURRENT).operations().stream().filter(which).map(Operation::node)
        .flatMap(node -> Stream.concat(node.get("responses").propertyStream().map(Map.Entry::getKey),
            node.path("x-error-codes").propertyStream().map(code -> statusOfCode.get(code.getKey())).filter(Objects::nonNull))));
  }

  private static String statusLine(Stream<String> statuses) {
    return statuses.distinct().collect(Collectors.joining("|", "HTTP/1\\.[01] (", ")"));
  }

  private void sendAndKeep(Sent one, URI server) throws IOException {
    sent.add(one);
    judge(one, server);
  }

  private void judge(Sent one, URI server) throws IOException {
    String answer = send(one.request(), one.patienceMs(), server);
    if (!answer.matches(one.allowed())) {
      faults.add(answer + " to " + one.request());
    }
  }

  private String mutant(String bytes) {
    return new String(mutants.of(bytes.getBytes(ISO_8859_1)), ISO_8859_1);
  }

  private String onTheWire(Exchange.Request request, String target, String body) {
    StringBuilder head = new StringBuilder(request.method() + " " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\n");
    request.headers().forEach((name, value) -> head.append(name + ": " + player.text(value) + "\r\n"));
    return head + "Content-Length: " + body.length() + "\r\n\r\n" + body;
  }

  /** The version and the status of the answer, or what came instead. */
  private static String send(String request, int patienceMs, URI server) throws IOException {
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      String answer = status(socket, patienceMs);
      if (answer == null && patienceMs < ANSWER_MS_MAX) {
        socket.shutdownOutput();
        answer = status(socket, ANSWER_MS_MAX);
      }
      return answer == null ? "nothing" : answer;
    }
  }

  /** Null where nothing comes in time. */
  private static String status(Socket socket, int withinMs) throws IOException {
    socket.setSoTimeout(withinMs);
    try {
      String status = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), ISO_8859_1);
      return status.isEmpty() ? CLOSED : status;
    } catch (SocketTimeoutException silent) {
      return null;
    } catch (SocketException reset) {
      return CLOSED;
    }
  }
}
