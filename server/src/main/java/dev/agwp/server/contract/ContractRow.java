package dev.agwp.server.contract;

import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.QueueContract;

/** One revision of a queue's contract. The document is JSON. */
public record ContractRow(String queue, int revision, String principal, long createdAt, String document) {
  QueueContract toMessage() {
    return new QueueContract()
        .queue(queue)
        .revision(revision)
        .principal(principal)
        .createdAt(Timestamps.ofMillis(createdAt))
        .document(JsonObject.read(document));
  }
}
