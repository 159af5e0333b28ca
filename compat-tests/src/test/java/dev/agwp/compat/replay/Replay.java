package dev.agwp.compat.replay;

import dev.agwp.compat.replay.Player.Played;
import dev.agwp.compat.replay.answers.Difference;
import dev.agwp.compat.replay.answers.Unknowns;
import dev.agwp.compat.replay.conversations.AccessConversations;
import dev.agwp.spec.Contract;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Plays conversations on a server, and records or compares its responses. */
final class Replay {
  private final Credentials made;
  private final String databaseUrl;
  private final URI server;
  private final Map<String, String> credentials = new ConcurrentHashMap<>();
  private final Player player;

  /**
   * Of a release's conversations.
   *
   * @param jar makes the credentials
   */
  Replay(Contract contract, Path jar, String databaseUrl, URI server) {
    // Before the first call: what a pause in the middle would let grow old is compared too.
    this.made = Credentials.madeBy(jar, AccessConversations.credentials(contract));
    this.databaseUrl = databaseUrl;
    this.server = server;
    this.player = new Player(contract, credentials);
  }

  /** The exchanges with the answers that the servers give now. */
  List<Exchange> record(Corpus corpus) {
    List<Exchange> answered = new ArrayList<>();
    corpus.conversations().values().forEach(conversation -> {
      Unknowns unknowns = begin(conversation);
      for (Exchange exchange : conversation) {
        remember(exchange, unknowns);
        Played played = player.play(exchange, server);
        Exchange.Answer answer = played.answer();
        answered.add(exchange.answered(new Exchange.Answer(answer.status(), answer.headers(),
            answer.body() == null ? null : unknowns.written(answer.body(), "", played.sent()), answer.text(), answer.bytes())));
      }
    });
    return answered;
  }

  /** What the servers answer otherwise than the corpus has it. @param which conversations are played */
  List<Difference> compare(Corpus corpus, Predicate<String> which) {
    List<Difference> differences = new ArrayList<>();
    corpus.conversations().forEach((name, conversation) -> {
      if (!which.test(name)) {
        return;
      }
      Unknowns unknowns = begin(conversation);
      for (Exchange exchange : conversation) {
        remember(exchange, unknowns);
        Played played = player.play(exchange, server);
        differences.addAll(Difference.between(exchange, played.answer(), played.sent(), unknowns));
      }
    });
    return differences;
  }

  private Unknowns begin(List<Exchange> conversation) {
    if (credentials.isEmpty() && conversation.stream().anyMatch(exchange -> exchange.as() != null)) {
      credentials.putAll(made.giveTo(databaseUrl));
      awaitCredentialsAreAskedFor();
    }
    player.begin();
    return new Unknowns(Instant.now());
  }

  private static void remember(Exchange exchange, Unknowns unknowns) {
    if (exchange.request().body() != null) {
      unknowns.said(exchange.request().body());
    }
  }

  private void awaitCredentialsAreAskedFor() {
    Exchange.Request request = new Exchange.Request("GET", "/v1/queues/none", Map.of(), null, null, null);
    Exchange anybody = new Exchange("credentials", "are asked for", "getQueue", null, request, null, null, null);
    Awaitility.await().until(() -> player.play(anybody, server).answer().status() == 401);
  }
}
