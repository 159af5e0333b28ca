package dev.agwp.server.attestation;

import dev.agwp.attestation.VerificationKey;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.util.List;
import java.util.regex.Pattern;

/** What an operator does with the keys that sign attestations: {@code agwp-server key}. */
public final class RegisteredKeys {
  /** Keys of one principal that count at once: more than a rotation needs, and few enough to be tried for each signature. */
  public static final int KEYS_OF_PRINCIPAL_MAX = 8;
  private static final Pattern PRINCIPAL = Pattern.compile("[\\x21-\\x7e]{1,256}");

  private final Database database;

  public RegisteredKeys(Database database) {
    this.database = database;
  }

  /**
   * Binds a key to a principal; one that is bound to it already stays so.
   *
   * @throws IllegalArgumentException when it is another's or was revoked, or the principal has as many as it may
   */
  public void add(String principal, VerificationKey key) {
    database.inTransaction(tx -> add(tx, principal, key));
  }

  /** As {@link #add(String, VerificationKey)}, in the caller's transaction, for which other additions wait. Returns whether the key is new. */
  public static boolean add(Transaction tx, String principal, VerificationKey key) {
    if (!PRINCIPAL.matcher(principal).matches()) {
      throw new IllegalArgumentException("the principal must be 1..256 printable ASCII characters without spaces");
    }
    if (tx.hasReplicas()) {
      KeyMapper.of(tx).lockToAdd();
    }
    if (KeyMapper.of(tx).add(key.id(), principal, key.der(), KEYS_OF_PRINCIPAL_MAX) == 1) {
      AuditLog.add(tx, Event.of(EventKind.KEY_ADDED, AuditMapper.of(tx).now())
          .with(Field.SUBJECT, key.id())
          .with(Field.DETAIL, "principal=" + principal));
      return true;
    }
    KeyRow known = KeyMapper.of(tx).find(key.id());
    if (known == null) {
      throw new IllegalArgumentException(principal + " has " + KEYS_OF_PRINCIPAL_MAX + " keys that are not revoked; revoke one first");
    }
    if (known.revokedAt() != null) {
      throw new IllegalArgumentException("the key " + key.id() + " was permanently revoked; create a new one");
    }
    if (!known.principal().equals(principal)) {
      throw new IllegalArgumentException("the key " + key.id() + " belongs to the principal " + known.principal()
          + "; a key can have only one principal");
    }
    return false;
  }

  private KeyRow find(String keyId) {
    return database.read(tx -> KeyMapper.of(tx).find(keyId));
  }

  /** Also one that was revoked. @throws IllegalArgumentException when there is no such key */
  public VerificationKey get(String keyId) {
    KeyRow known = find(keyId);
    if (known == null) {
      throw unknown(keyId);
    }
    return VerificationKey.ofDer(known.publicKey());
  }

  private static IllegalArgumentException unknown(String keyId) {
    return new IllegalArgumentException("no key has the id " + keyId + "; agwp-server key list shows the registered keys");
  }

  /** All there ever were, by principal. */
  public List<KeyRow> list() {
    return database.read(tx -> KeyMapper.of(tx).list());
  }

  /** What is completed from now on cannot be signed by it. @throws IllegalArgumentException when there is no such key */
  public void revoke(String keyId) {
    int revoked = database.inTransaction(tx -> {
      int changed = KeyMapper.of(tx).revoke(keyId);
      if (changed == 1) {
        AuditLog.add(tx, Event.of(EventKind.KEY_REVOKED, AuditMapper.of(tx).now())
            .with(Field.SUBJECT, keyId)
            .with(Field.DETAIL, "principal=" + KeyMapper.of(tx).find(keyId).principal()));
      }
      return changed;
    });
    if (revoked == 0 && find(keyId) == null) {
      throw unknown(keyId);
    }
  }
}
