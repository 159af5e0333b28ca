package dev.agwp.server.access;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import jakarta.annotation.Nullable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The tokens as an operator sees and changes them. */
public final class Tokens {
  private final Database database;

  public Tokens(Database database) {
    this.database = database;
  }

  /**
   * Makes a token.
   *
   * @param lifetime null for one that does not expire
   * @return what is to be given to its holder; it cannot be had again
   */
  public String create(String principal, Collection<Scope> scopes, NamePatterns queues, Duration lifetime) {
    String token = generate();
    database.inTransaction(tx -> add(tx, token, principal, scopes, queues, lifetime));
    return token;
  }

  /** Returns a new token, which is valid only after {@link #add}. */
  public static String generate() {
    return TokenText.random().text();
  }

  /** As {@link #create}, for a generated token and in the caller's transaction. Returns the number of stored rows. */
  public static int add(Transaction tx, String text, String principal, Collection<Scope> scopes, NamePatterns queues, @Nullable Duration lifetime) {
    TokenText token = TokenText.parse(text);
    List<String> words = scopes.stream().distinct().sorted().map(Scope::word).toList();
    String ofQueues = TokenRow.text(queues.patterns());
    AuditLog.add(tx, Event.of(EventKind.TOKEN_CREATED, AuditMapper.of(tx).now())
        .with(Field.SUBJECT, token.id())
        .with(Field.DETAIL, "principal=" + principal + " scopes=" + String.join(",", words) + " queues=" + ofQueues));
    return TokenMapper.of(tx).create(token.id(), token.hash(), principal, TokenRow.text(words), ofQueues,
        lifetime == null ? null : lifetime.toMillis());
  }

  /** Returns whether the text is a current token of the principal. For commands only: the comparison does not take constant time. */
  public static boolean isValid(Transaction tx, String text, String principal) {
    TokenText token = TokenText.parse(text);
    TokenRow row = token == null ? null : TokenMapper.of(tx).find(token.id());
    return row != null && row.secretHash().equals(token.hash()) && row.principal().equals(principal) && !row.isRevoked() && !row.hasExpired();
  }

  /** @param text as {@link #create} gave it */
  public static String idOf(String text) {
    return TokenText.parse(text).id();
  }

  /** Oldest first, with those that are no longer valid. */
  public List<TokenRow> list() {
    return database.read(tx -> TokenMapper.of(tx).list());
  }

  /** The token as it stands then; null when there is none of this id. */
  public TokenRow revoke(String id) {
    return database.inTransaction(tx -> {
      int revoked = TokenMapper.of(tx).revoke(id);
      TokenRow token = TokenMapper.of(tx).find(id);
      if (revoked == 1) {
        AuditLog.add(tx, Event.of(EventKind.TOKEN_REVOKED, AuditMapper.of(tx).now())
            .with(Field.SUBJECT, id)
            .with(Field.DETAIL, "principal=" + token.principal()));
      }
      return token;
    });
  }
}
