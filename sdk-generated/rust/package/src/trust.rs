use std::path::Path;
use std::sync::Arc;

use rustls::crypto::CryptoProvider;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{ClientConfig, RootCertStore};

use crate::Error;

/// The authorities of the system, or of the file that `SSL_CERT_FILE` names. Those that cannot be read are left out: the handshake tells.
pub(crate) fn of_the_system() -> RootCertStore {
    let mut authorities = RootCertStore::empty();
    authorities.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    authorities
}

pub(crate) fn in_file(path: &Path) -> Result<RootCertStore, Error> {
    let file = path.display();
    let pem = std::fs::read(path).map_err(|why| Error::Invalid(format!("the CA file cannot be read: {file}: {why}")))?;
    let mut authorities = RootCertStore::empty();
    authorities.add_parsable_certificates(CertificateDer::pem_slice_iter(&pem).map_while(Result::ok));
    if authorities.is_empty() {
        return Err(Error::Invalid(format!("{file} holds no certificate; it must hold PEM, BEGIN CERTIFICATE")));
    }
    Ok(authorities)
}

/// With the cryptography that the program has installed for rustls, else with ring's.
pub(crate) fn tls(authorities: RootCertStore) -> Result<ClientConfig, Error> {
    #[allow(deprecated, reason = "what rustls advises instead, aws-lc, is compiled for minutes; who wants it installs it (ADR-0054)")]
    let provider = CryptoProvider::get_default().cloned().unwrap_or_else(|| Arc::new(rustls::crypto::ring::default_provider()));
    let tls = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let tls = tls.map_err(|why| Error::Invalid(format!("the provider that is installed for rustls cannot speak TLS: {why}")))?;
    Ok(tls.with_root_certificates(authorities).with_no_client_auth())
}

/// Whether this is the refusal of a server's certificate, which the connector wraps in errors of I/O that do not give it as their source.
pub(crate) fn is_distrust(error: &(dyn std::error::Error + 'static)) -> bool {
    match error.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref) {
        Some(wrapped) => is_distrust(wrapped),
        None => matches!(error.downcast_ref(), Some(rustls::Error::InvalidCertificate(_))),
    }
}
