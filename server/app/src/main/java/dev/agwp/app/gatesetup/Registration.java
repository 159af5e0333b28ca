package dev.agwp.app.gatesetup;

import dev.agwp.server.access.OneCaller;
import dev.agwp.server.access.TokenMapper;
import dev.agwp.server.access.Tokens;
import dev.agwp.server.attestation.KeyMapper;
import dev.agwp.server.attestation.KeyRow;
import dev.agwp.server.attestation.RegisteredKeys;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.queue.QueueRow;
import dev.agwp.server.queue.UpdateQueue;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.List;

/**
 * The database's part of a gate's set-up. The principals are named after the first queue, and the server accepts a key only from its principal, so
 * one repository's worker cannot sign for another. Everything happens in one transaction, because a first token cannot be undone.
 */
record Registration(List<String> queues, Credentials credentials) {
  private static final List<Scope> WORKER_SCOPES = List.of(Scope.WORK);
  /** A gate needs {@code operate} to cancel and rerun its checks. */
  private static final List<Scope> GATE_SCOPES = List.of(Scope.ENQUEUE, Scope.READ, Scope.OPERATE);

  private String queue() {
    return queues.get(0);
  }

  String workerPrincipal() {
    return "worker/" + queue();
  }

  String gatePrincipal() {
    return "gate/" + queue();
  }

  /** Stores new credentials and the queue. Returns warnings about the effects on other callers. */
  List<String> create(Transaction tx, boolean mayRejectAnonymous) {
    // First, because concurrent set-ups wait for each other here.
    RegisteredKeys.add(tx, workerPrincipal(), credentials.publicKey);
    workerKeys(tx).stream().filter(id -> !id.equals(credentials.publicKey.id())).findFirst().ifPresent(id -> {
      throw new InvalidInputException("queue " + queue() + " is already set up. To print its commands again, specify its --directory. For another "
          + "repository, specify another --queue. To start over, run agwp-server key revoke " + id + ", and revoke the tokens of "
          + workerPrincipal() + " and " + gatePrincipal());
    });
    List<String> warnings = new ArrayList<>();
    if (!TokenMapper.of(tx).anyEver()) {
      if (!mayRejectAnonymous && !QueueMapper.of(tx).names(1).isEmpty()) {
        throw new InvalidInputException("the database has queues but no token, and its first token permanently locks out callers without "
            + "credentials. Give them tokens first (see \"Tokens\" in authentication.md), or specify --require-credentials");
      }
      warnings.add("these are the database's first tokens, so its servers now require credentials. For access to all queues, run agwp-server "
          + "token create --principal YOU --scope read,enqueue,operate");
    }
    NamePatterns onlyQueues = new NamePatterns(queues);
    Tokens.add(tx, credentials.workerToken, workerPrincipal(), WORKER_SCOPES, onlyQueues, null);
    Tokens.add(tx, credentials.gateToken, gatePrincipal(), GATE_SCOPES, onlyQueues, null);
    warnings.addAll(requireSigned(tx));
    return warnings;
  }

  /** Checks the credentials of an earlier run, and restores the queue's policy if it has changed. Returns warnings as {@link #create} does. */
  List<String> confirm(Transaction tx) {
    if (!workerKeys(tx).contains(credentials.publicKey.id()) || !Tokens.isValid(tx, credentials.workerToken, workerPrincipal())
        || !Tokens.isValid(tx, credentials.gateToken, gatePrincipal())) {
      throw new InvalidInputException("the directory exists, but its key or tokens are revoked, or are not those of queue " + queue()
          + " in this database. Check --db and --queue, or specify a new directory with --directory");
    }
    return requireSigned(tx);
  }

  private List<String> workerKeys(Transaction tx) {
    return KeyMapper.of(tx).list().stream().filter(key -> key.principal().equals(workerPrincipal()) && key.revokedAt() == null)
        .map(KeyRow::keyId).toList();
  }

  private List<String> requireSigned(Transaction tx) {
    return queues.stream().flatMap(queue -> requireSigned(tx, queue).stream()).toList();
  }

  private static List<String> requireSigned(Transaction tx, String queue) {
    QueueRow before = QueueMapper.of(tx).find(queue);
    if (before != null && before.attestation().equals(UpdateQueue.SIGNED)) {
      return List.of();
    }
    UpdateQueue.requireSigned(tx, OneCaller.callerOf(System.getProperty("user.name")), queue);
    return before == null ? List.of()
        : List.of("the attestation policy of the existing queue " + queue + " was " + before.attestation()
            + ". Workers without a registered key can no longer complete its jobs");
  }
}
