package dev.agwp.compat.replay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.Releases;
import dev.agwp.compat.replay.conversations.AccessConversations;
import dev.agwp.compat.replay.conversations.ContractConversations;
import dev.agwp.compat.replay.conversations.HandWritten;
import dev.agwp.compat.replay.conversations.StateConversations;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /** By their names, in their order. */
  Map<String, List<Exchange>> conversations() {
    Map<String, List<Exchange>> conversations = new LinkedHashMap<>();
    exchanges.forEach(exchange -> conversations.computeIfAbsent(exchange.conversation(), name -> new ArrayList<>()).add(exchange));
    return conversations;
  }
}
