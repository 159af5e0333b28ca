package dev.agwp.app.gatesetup;

import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.server.access.Tokens;

/** The secrets of one repository's gate. Not a record, whose {@code toString} would show them. */
final class Credentials {
  final String privateKeyPem;
  final VerificationKey publicKey;
  final String workerToken;
  final String gateToken;

  Credentials(String privateKeyPem, String workerToken, String gateToken) {
    this.privateKeyPem = privateKeyPem;
    this.publicKey = SigningKey.ofPem(privateKeyPem).publicHalf();
    this.workerToken = workerToken;
    this.gateToken = gateToken;
  }

  static Credentials generate() {
    return new Credentials(SigningKey.generatePem(), Tokens.generate(), Tokens.generate());
  }
}
