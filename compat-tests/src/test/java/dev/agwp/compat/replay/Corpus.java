package dev.agwp.compat.replay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.Releases;
import dev.agwp.compat.replay.answers.Difference;
import dev.agwp.compat.replay.answers.Unknowns;
import dev.agwp.compat.replay.conversations.AccessConversations;
import dev.agwp.compat.replay.conversations.ContractConversations;
import dev.agwp.compat.replay.conversations.HandWritten;
import dev.agwp.compat.replay.conversations.StateConversations;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Contract.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the server of a release was asked once and what it answered, frozen beside its contract. */
record Corpus(String release, Contract contract, List<Exchange> exchanges) {
  private static final Path RELEASES = Path.of("../spec/released");
  private static final Path HAND_WRITTEN = Path.of("conversations");
  private static final String FOLDER = "conversations";
  private static final String FILE = "conversations.jsonl";
  private static final ObjectWriter LINES = Player.JSON.writer().with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  /** The calls for a contract, not answered yet. */
  static Corpus written(String release, Contract contract) {
    List<Exchange> exchanges = new ArrayList<>(ContractConversations.of(contract));
    exchanges.addAll(StateConversations.of(contract));
    exchanges.addAll(HandWritten.of(contract, HAND_WRITTEN));
    // Last: from the first credential on, a server asks for one.
    exchanges.addAll(AccessConversations.of(contract));
    return new Corpus(release, contract, exchanges);
  }

  static Path file(String release) {
    return RELEASES.resolve(release).resolve(FOLDER).resolve(FILE);
  }

  /** @throws IllegalStateException when the release has none */
  static Corpus read(String release) {
    List<Exchange> exchanges = new ArrayList<>();
    if (!Files.exists(file(release))) {
      throw new IllegalStateException("no conversations are recorded of release " + release + ": CONTRIBUTING.md says how a release is cut");
    }
    try (Stream<String> lines = Files.lines(file(release))) {
      for (String line : (Iterable<String>) lines::iterator) {
        exchanges.add(Player.JSON.readValue(line, Exchange.class));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return new Corpus(release, Releases.contract(release), exchanges);
  }

  /** @throws IllegalStateException when the release has one: what was released never changes */
  void freeze() {
    Path file = file(release);
    if (Files.exists(file)) {
      throw new IllegalStateException(file + " exists: what was released is never recorded again");
    }
    StringBuilder lines = new StringBuilder();
    try {
      for (Exchange exchange : exchanges) {
        lines.append(LINES.writeValueAsString(exchange)).append('\n');
      }
      Files.createDirectories(file.getParent());
      Files.writeString(file, lines);
      Files.writeString(file.resolveSibling("SHA256SUMS"), Sha256.hex(Files.readAllBytes(file)) + "  " + FILE + "\n");
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * The conversations of an older corpus that need not be had again when these are: the same calls, answered the same or with more. Who answers
   * as these say answers as the older ones said. Those that read what others left need the same before them, here as there.
   */
  Set<String> cover(Corpus older) {
    Map<String, List<Exchange>> here = conversations();
    Map<String, List<Exchange>> there = older.conversations();
    Set<String> covered = new HashSet<>();
    Iterator<String> order = here.keySet().iterator();
    boolean afterTheSame = true;
    for (String name : there.keySet()) {
      List<Exchange> same = here.getOrDefault(name, List.of());
      boolean isAsked = unanswered(same).equals(unanswered(there.get(name)));
      afterTheSame = afterTheSame && isAsked && order.next().equals(name);
      if (isAsked && (afterTheSame || !older.readsOthers(there.get(name)))
          && IntStream.range(0, same.size()).allMatch(i -> covers(same.get(i), there.get(name).get(i)))) {
        covered.add(name);
      }
    }
    // The variants of a queue field share queues such as "A": one conversation reads what another enqueued, so they are replayed together.
    List<String> sharingQueues = there.keySet().stream().filter(name -> name.endsWith("queue") || name.endsWith("queues")).toList();
    if (!covered.containsAll(sharingQueues)) {
      sharingQueues.forEach(covered::remove);
    }
    List<String> lists = there.keySet().stream().filter(name -> older.lists(there.get(name)).findAny().isPresent()).toList();
    // What comes before one that is had is part of what it reads.
    int last = IntStream.range(0, lists.size()).filter(i -> !covered.contains(lists.get(i))).max().orElse(0);
    lists.subList(0, last).forEach(covered::remove);
    return covered;
  }

  private static List<Exchange> unanswered(List<Exchange> conversation) {
    return conversation.stream().map(exchange -> exchange.answered(null)).toList();
  }

  private static boolean covers(Exchange here, Exchange older) {
    return Difference.between(older, here.answer(), Instant.EPOCH, new Unknowns(Instant.EPOCH)).isEmpty();
  }

  /** Whether it asks for a list that is not of its own queue or repo alone. */
  private boolean readsOthers(List<Exchange> conversation) {
    return lists(conversation).anyMatch(exchange -> !exchange.request().path().contains("=" + exchange.conversation()));
  }

  private Stream<Exchange> lists(List<Exchange> conversation) {
    Set<String> operations = contract.operations().stream().filter(ContractConversations::isList).map(Operation::id).collect(Collectors.toSet());
    return conversation.stream().filter(exchange -> operations.contains(exchange.operation()));
  }

  /** By their names, in their order. */
  Map<String, List<Exchange>> conversations() {
    Map<String, List<Exchange>> conversations = new LinkedHashMap<>();
    exchanges.forEach(exchange -> conversations.computeIfAbsent(exchange.conversation(), name -> new ArrayList<>()).add(exchange));
    return conversations;
  }
}
