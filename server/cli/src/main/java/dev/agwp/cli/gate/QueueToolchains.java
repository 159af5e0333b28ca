package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.Server;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A snapshot of the toolchain fingerprints of each queue's current workers, or else of its last one. */
final class QueueToolchains {
  private final Server server;
  private final Map<String, List<String>> byQueue = new HashMap<>();

  QueueToolchains(Server server) {
    this.server = server;
  }

  /** Returns an empty list if no worker of the queue has reported a toolchain. */
  List<String> of(String queue) {
    return byQueue.computeIfAbsent(queue,
        name -> Server.items(server.get("/v1/workers?page_size=1&queue=" + Server.encoded(name)), "toolchains").map(JsonNode::asText).toList());
  }
}
