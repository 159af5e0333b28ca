package dev.agwp.server.attestation;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of KeyMapper.xml. */
public interface KeyMapper {
  static KeyMapper of(Transaction tx) {
    return tx.mapper(KeyMapper.class);
  }

  /** On PostgreSQL alone, where two who add at once would not count each other's key. */
  int lockToAdd();

  int add(
      @Param("keyId") String keyId,
      @Param("principal") String principal,
      @Param("publicKey") byte[] publicKey,
      @Param("keysMax") int keysMax);

  KeyRow find(@Param("keyId") String keyId);

  List<KeyRow> list();

  int revoke(@Param("keyId") String keyId);
}
