//! The in-toto Statement of a job, and DSSE signatures with Ed25519 and ECDSA P-256 keys.

mod canonical;
mod envelope;
mod keys;
mod statement;

pub use self::canonical::canonical_json;
pub(crate) use self::canonical::canonical_json_without_nulls;
pub use self::envelope::Envelope;
pub use self::keys::{SigningKey, VerificationKey};
pub use self::statement::JobStatement;

fn sha256_hex(bytes: &[u8]) -> String {
    ring::digest::digest(&ring::digest::SHA256, bytes).as_ref().iter().map(|byte| format!("{byte:02x}")).collect()
}
