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

/** Plays conversations on servers of one database, and writes down or compares what they answer. */
final class Replay {
  private final Credentials made;
  private final String databaseUrl;
  private final List<URI> servers;
  private final Map<String, String> credentials = new ConcurrentHashMap<>();
  private final Player player;

  /**
   * Of a release's conversations.
   *
   * @param jar makes the credentials
   * @param servers the calls of a conversation go to each in turn
   */
  Replay(Contract contract, Path jar, String databaseUrl, List<URI> servers) {
    // Before the first call: what a pause in the middle would let grow old is compared too.
    this.made = Credentials.madeBy(jar, AccessConversations.credentials(contract));
    this.databaseUrl = databaseUrl;
    this.servers = servers;
    this.player = new Player(contract, credentials);
  }

  /** The exchanges with the answers that the servers give now. */
  List<Exchange> record(Corpus corpus) {
    List<Exchange> answered = new ArrayList<>();
    corpus.conversations().values().forEach(conversation -> {
      Unknowns unknowns = begin(conversation);
      for (int i = 0; i < conversation.size(); i++) {
        Exchange exchange = conversation.get(i);
        remember(exchange, unknowns);
        Played played = player.play(exchange, servers.get(i % servers.size()));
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
      for (int i = 0; i < conversation.size(); i++) {
        Exchange exchange = conversation.get(i);
        remember(exchange, unknowns);
        Played played = player.play(exchange, servers.get(i % servers.size()));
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
    servers.forEach(server -> Awaitility.await().until(() -> player.play(anybody, server).answer().status() == 401));
  }
}
