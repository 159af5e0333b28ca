/** Signs and verifies attestations. */
module dev.agwp.attestation {
  requires transitive com.fasterxml.jackson.databind;

  exports dev.agwp.attestation;
}
