package dev.agwp.attestation;

import static java.math.BigInteger.ONE;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.EdECPublicKeySpec;
import java.security.spec.EllipticCurve;
import java.security.spec.NamedParameterSpec;

/** What the JDK does not ask of the point in a public key when it reads one. */
final class CurvePoint {
  /** Of Ed25519 (RFC 8032, 5.1): its prime, and its d as a fraction. */
  private static final BigInteger PRIME = ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));
  private static final BigInteger D_NUMERATOR = BigInteger.valueOf(-121_665);
  private static final BigInteger D_DENOMINATOR = BigInteger.valueOf(121_666);

  private CurvePoint() {}

  /** Whether it is one of the 8 points of Ed25519 for which anybody can make a valid signature, as 32 bytes of zeros are. P-256 has none. */
  static boolean hasSmallOrder(PublicKey key) {
    if (!(key instanceof EdECPublicKey edwards)) {
      return false;
    }
    // The order is 1 or 2 where y² = 1, 4 where y = 0, and 8 where d y⁴ + 2 y² = 1.
    BigInteger square = edwards.getPoint().getY().pow(2);
    BigInteger ofOrder8 = D_NUMERATOR.multiply(square.pow(2)).add(D_DENOMINATOR.multiply(square.shiftLeft(1).subtract(ONE)));
    return square.multiply(square.subtract(ONE)).multiply(ofOrder8).mod(PRIME).signum() == 0;
  }

  static boolean isOnItsCurve(PublicKey key) throws GeneralSecurityException {
    if (key instanceof ECPublicKey elliptic) {
      EllipticCurve curve = KeyKind.P256.getCurve();
      BigInteger prime = ((ECFieldFp) curve.getField()).getP();
      BigInteger x = elliptic.getW().getAffineX();
      BigInteger y = elliptic.getW().getAffineY();
      return x.max(y).compareTo(prime) < 0 && x.pow(3).add(curve.getA().multiply(x)).add(curve.getB()).subtract(y.pow(2)).mod(prime).signum() == 0;
    }
    try {
      Signature.getInstance(KeyKind.ED25519.signatureAlgorithm).initVerify(key);
      return true;
    } catch (InvalidKeyException noPoint) {
      return false;
    }
  }

  /** The SubjectPublicKeyInfo of the point as everybody writes it. The JDK reads others too, and keeps them as they came. */
  static byte[] usualDer(PublicKey key) throws GeneralSecurityException {
    return KeyFactory.getInstance(key.getAlgorithm()).generatePublic(key instanceof ECPublicKey elliptic
        ? new ECPublicKeySpec(elliptic.getW(), KeyKind.P256)
        : new EdECPublicKeySpec(NamedParameterSpec.ED25519, ((EdECPublicKey) key).getPoint())).getEncoded();
  }
}
