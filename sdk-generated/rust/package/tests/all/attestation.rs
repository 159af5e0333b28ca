//! Statements, canonical JSON and signatures. The conformance suite checks them against the server and the other SDKs.

use std::fs;
use std::process::Command;

use agwp::attestation::{Envelope, JobStatement, SigningKey, VerificationKey, canonical_json};
use agwp::models::EnqueueJobRequest;
use agwp::testing::TestJob;
use agwp::{ClaimedJob, Object};
use serde_json::{Value, json};

const ED25519: &str = "-algorithm ed25519";
const P256: &str = "-algorithm ec -pkeyopt ec_paramgen_curve:P-256";

/// Returns the private and the public PEM of a new key.
fn openssl_key(options: &str) -> (String, String) {
    let script = format!(r#"key=$(openssl genpkey {options}); echo "$key"; echo "$key" | openssl pkey -pubout"#);
    let output = String::from_utf8(Command::new("sh").args(["-ec", &script]).output().unwrap().stdout).unwrap();
    let (private, public) = output.split_at(output.find("-----BEGIN PUBLIC").expect("openssl is installed"));
    (private.into(), public.into())
}

fn claimed(request: EnqueueJobRequest) -> ClaimedJob {
    TestJob::new(request).claimed()
}

fn parsed(statement: &JobStatement) -> Value {
    serde_json::from_str(&statement.to_json()).unwrap()
}

#[test]
fn canonical_json_and_payload_digests_match_the_shared_vectors() {
    let file: Value = serde_json::from_slice(&fs::read("../../../spec/canonical-json-vectors.json").unwrap()).unwrap();
    let vectors = file["vectors"].as_array().unwrap();

    assert!(!vectors.is_empty());
    for vector in vectors {
        let payload: Object = serde_json::from_str(vector["input"].as_str().unwrap()).unwrap();
        assert_eq!(canonical_json(&payload).unwrap(), vector["canonical"], "{}", vector["name"]);

        let statement = parsed(&JobStatement::passed(&claimed(EnqueueJobRequest::new("q").subject("sha256:ab").payload(payload))).unwrap());
        assert_eq!(format!("sha256:{}", statement["predicate"]["payload_digest"]["sha256"].as_str().unwrap()), vector["digest"]);
    }
}

#[test]
fn a_statement_names_the_subjects_claim_check_and_result() {
    let mut test = TestJob::new(EnqueueJobRequest::new("q").name("lint").subject("gitCommit:4b").subject_digest("sha256:ab"));
    (test.job.job_id, test.job.attempts, test.job.claimed_by) = ("j".into(), 3, Some("idp|ada|w1".into()));

    let statement = JobStatement::failed(&test.claimed()).unwrap().field("exit_code", 2).unwrap();

    let expected = json!({
        "_type": "https://in-toto.io/Statement/v1",
        "subject": [{"name": "j", "digest": {"gitCommit": "4b"}}, {"name": "j", "digest": {"sha256": "ab"}}],
        "predicateType": "https://agwp.dev/attestation/job/v1",
        "predicate": {
            "job_id": "j", "queue": "q", "fencing_token": 3, "principal": "idp|ada", "worker": "w1", "check": "lint",
            "result": "FAILED", "exit_code": 2,
            "payload_digest": {"sha256": "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a"},
        },
    });
    assert_eq!(parsed(&statement), expected);
    assert!(statement.field("result", "PASSED").unwrap_err().to_string().contains("result is reserved"));
}

#[test]
fn a_statement_has_the_job_type_and_exact_typed_fields() {
    #[derive(serde::Serialize)]
    struct Output {
        count: u128,
        ratio: f32,
    }
    let statement = JobStatement::passed(&claimed(EnqueueJobRequest::new("q").subject("sha256:ab").r#type("lint"))).unwrap();

    let statement = statement.typed_field("output", &Output { count: u128::MAX, ratio: 0.1 }).unwrap();

    assert_eq!(parsed(&statement)["predicate"]["job_type"], "lint");
    assert!(statement.to_json().contains(&format!(r#""output":{{"count":{},"ratio":0.1}}"#, u128::MAX)));
    assert_eq!(statement.field("job_type", "other").unwrap_err().to_string(), "the predicate field job_type is reserved or already set");
}

#[test]
fn a_statement_needs_a_subject_and_lists_equal_subjects_once() {
    let request = EnqueueJobRequest::new("q");

    assert!(JobStatement::passed(&claimed(request.clone())).unwrap_err().to_string().contains("enqueue it with subject or subject_digest"));
    let statement = JobStatement::passed(&claimed(request.subject("sha256:ab").subject_digest("sha256:ab"))).unwrap();
    assert_eq!(parsed(&statement)["subject"].as_array().unwrap().len(), 1);
}

#[test]
fn an_envelope_verifies_only_with_its_key_payload_and_type() {
    for options in [ED25519, P256] {
        let [(private, public), (_, other)] = [options; 2].map(openssl_key);
        let (key, public) = (SigningKey::from_pem(private).unwrap(), VerificationKey::from_pem(public).unwrap());
        let json = Envelope::sign("???", &key).to_json();
        let verifies = |json: &str, key| Envelope::from_json(json).unwrap().is_signed_by(key);
        let other = VerificationKey::from_pem(other).unwrap();

        assert_eq!(key.verification_key(), public);
        assert!(json.contains(r#""Pz8/""#) && json.contains(&public.id()), "{json}");
        assert!(verifies(&json, &public));
        assert!(verifies(&json.replace("Pz8/", "Pz8_"), &public), "the URL-safe alphabet");
        assert!(!verifies(&json, &other));
        assert!(!verifies(&json.replace("Pz8/", "Pz8+"), &public));
        assert!(!verifies(&json.replace("in-toto", "in-toto.other"), &public));
    }
}

#[test]
fn unsupported_keys_and_malformed_envelopes_are_rejected() {
    let (private, public) = openssl_key("-algorithm ec -pkeyopt ec_paramgen_curve:P-384");

    for (error, expected) in [
        (SigningKey::from_pem(&private).unwrap_err(), "must be Ed25519"),
        (VerificationKey::from_pem(&public).unwrap_err(), "must be Ed25519"),
        (SigningKey::from_pem(&public).unwrap_err(), "BEGIN PRIVATE KEY"),
        (VerificationKey::from_pem(&private).unwrap_err(), "BEGIN PUBLIC KEY"),
        (VerificationKey::from_pem(public.repeat(2)).unwrap_err(), "exactly one"),
        (Envelope::from_json("{}").unwrap_err(), "not a DSSE envelope"),
        (Envelope::from_json(r#"{"payloadType": "text/plain", "payload": "", "signatures": []}"#).unwrap_err(), "payloadType must be"),
    ] {
        assert!(error.to_string().contains(expected), "{error}");
    }
}
