package dev.agwp.attestation;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;

/** A public key, Ed25519 or ECDSA P-256. */
public final class VerificationKey {
  private static final int ED25519_BYTES = 64;

  private final KeyKind kind;
  private final PublicKey key;

  VerificationKey(KeyKind kind, PublicKey key) {
    this.kind = kind;
    this.key = key;
  }

  /**
   * Reads a PEM file with one block {@code BEGIN PUBLIC KEY} (SubjectPublicKeyInfo).
   *
   * @throws IllegalArgumentException when the text is none, or the key of another kind
   */
  public static VerificationKey ofPem(String pem) {
    if (pem.contains("PRIVATE KEY-----")) {
      throw new IllegalArgumentException("this is a private key: specify the public key, and keep the private key where the worker runs");
    }
    return ofDer(Pem.block("PUBLIC KEY", pem));
  }

  /** Reads a DER SubjectPublicKeyInfo. @throws IllegalArgumentException when the bytes are none, or the key of another kind */
  public static VerificationKey ofDer(byte[] der) {
    for (KeyKind kind : KeyKind.values()) {
      try {
        PublicKey key = KeyFactory.getInstance(kind.keyAlgorithm).generatePublic(new X509EncodedKeySpec(der));
        if (kind.isOf(key)) {
          return new VerificationKey(kind, key);
        }
      } catch (InvalidKeySpecException anotherKind) {
        // The next kind may know it.
      } catch (GeneralSecurityException everyJdkHasIt) {
        throw new IllegalStateException(everyJdkHasIt);
      }
    }
    throw new IllegalArgumentException("this is not an Ed25519 or an ECDSA P-256 key in SubjectPublicKeyInfo format");
  }

  /**
   * This key, where it is one to register. Reading does not ask, so that a key that was registered unasked can still be listed and revoked.
   *
   * @throws IllegalArgumentException when no private key belongs to it, or an unusual encoding gives it a second {@link #id()}
   */
  public VerificationKey requireSound() {
    try {
      if (CurvePoint.hasSmallOrder(key) || !CurvePoint.isOnItsCurve(key)) {
        throw new IllegalArgumentException("this key cannot have a private key: it is damaged or a placeholder; export it again with: "
            + "openssl pkey -in PRIVATE -pubout");
      }
      if (!Arrays.equals(der(), CurvePoint.usualDer(key))) {
        throw new IllegalArgumentException("this key has a non-standard encoding, so its id differs from the id that its signer uses; "
            + "export it again with: openssl pkey -in PRIVATE -pubout");
      }
      return this;
    } catch (GeneralSecurityException everyJdkHasIt) {
      throw new IllegalStateException(everyJdkHasIt);
    }
  }

  /** {@code sha256:} and the digest of {@link #der()} in hex. */
  public String id() {
    return Sha256.of(der());
  }

  /** {@code Ed25519} or {@code ECDSA P-256}. */
  public String kind() {
    return kind.title;
  }

  /** The SubjectPublicKeyInfo. */
  public byte[] der() {
    return key.getEncoded();
  }

  /** As {@link #ofPem} reads it. */
  public String pem() {
    return Pem.text("PUBLIC KEY", der());
  }

  /** Whether the signature of these very bytes is valid by this key. One of no form there is, or that anybody can make, is not. */
  public boolean verifies(byte[] bytes, byte[] signature) {
    if (kind == KeyKind.ED25519 && signature.length != ED25519_BYTES) {
      // The JDK does not look at what follows the first 64.
      return false;
    }
    if (CurvePoint.hasSmallOrder(key)) {
      return false;
    }
    try {
      Signature verifier = Signature.getInstance(kind.signatureAlgorithm);
      verifier.initVerify(key);
      verifier.update(bytes);
      return verifier.verify(signature);
    } catch (SignatureException | InvalidKeyException malformed) {
      // Only now does the JDK look whether a key of Ed25519 is on its curve.
      return false;
    } catch (GeneralSecurityException everyJdkHasIt) {
      throw new IllegalStateException(everyJdkHasIt);
    }
  }
}
