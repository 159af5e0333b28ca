package dev.agwp.server.queue;

import dev.agwp.server.storage.Participant;
import dev.agwp.server.storage.Transaction;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The queues that one transaction has seen to; known to be there once it is committed. */
public final class NewQueues implements Participant {
  private final KnownQueues known;
  private final Set<String> names = new HashSet<>();

  public NewQueues(KnownQueues known) {
    this.known = known;
  }

  /** Sees to it that there are queues of these names. */
  public static void ensure(Transaction tx, Collection<String> names) {
    NewQueues queues = tx.participant(NewQueues.class);
    List<String> unknown = queues.known.unknownOf(names).stream().filter(name -> !queues.names.contains(name)).toList();
    if (!unknown.isEmpty()) {
      QueueMapper.of(tx).ensure(unknown);
      queues.names.addAll(unknown);
    }
  }

  @Override
  public void afterCommit() {
    known.add(names);
  }
}
