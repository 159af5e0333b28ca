use std::{env, fs};

use agwp::{Client, Error};

use crate::support::Fault::Answer;
use crate::support::{Proxy, a_name, given};

fn tokens(proxy: &Proxy) -> Vec<String> {
    proxy
        .seen()
        .iter()
        .filter_map(|request| Some(request.head.lines().find_map(|line| line.strip_prefix("authorization: Bearer "))?.into()))
        .collect()
}

#[tokio::test]
async fn a_refused_token_is_not_sent_again_and_is_shown_nowhere() {
    let proxy = Proxy::with(&[Answer("401 Unauthorized")]);
    let builder = Client::builder(&proxy.url).token("secret");
    let client = builder.clone().build().unwrap();

    let error = client.list_queues().await.unwrap_err();

    assert!(matches!(error, Error::AccessRefused(_)));
    assert_eq!(tokens(&proxy), ["secret"]);
    let malformed = Client::builder(&proxy.url).token("a secret").build().unwrap_err();
    assert!(!format!("{builder:?} {client:?} {error:?} {malformed:?}").contains("secret"));
}

#[tokio::test]
async fn a_changed_token_file_is_used_from_the_next_request_on_and_one_that_is_being_replaced_fails_none() {
    let (proxy, file) = (Proxy::with(&[]), env::temp_dir().join(a_name()));
    let client = Client::builder(&proxy.url).token_file(&file).build().unwrap();

    let error = client.list_queues().await.unwrap_err();
    for token in ["first\n", "", "\u{feff}second\r\n"] {
        fs::write(&file, token).unwrap();
        client.list_queues().await.ok();
    }
    fs::remove_file(&file).unwrap();
    client.list_queues().await.ok();

    assert_eq!(tokens(&proxy), ["first", "first", "second", "second"]);
    assert!(error.to_string().contains(&format!("the token file {} cannot be read", file.display())), "{error}");
}

#[tokio::test]
async fn the_source_of_a_token_is_asked_and_its_failure_is_told_only_to_who_asks_for_it() {
    let proxy = Proxy::with(&[]);
    let giving = Client::builder(&proxy.url).token_source(|| async { Ok("given".into()) }).build().unwrap();
    let failing = Client::builder(&proxy.url).token_source(|| async { Err("the vault is sealed".into()) }).build().unwrap();

    giving.list_queues().await.ok();
    let error = failing.list_queues().await.unwrap_err();

    assert_eq!(tokens(&proxy), ["given"]);
    assert!(std::error::Error::source(&error).is_none(), "anyhow and its like print all sources");
    assert!(matches!(error, Error::NoAnswer(why) if why.token_source_error().unwrap().to_string() == "the vault is sealed"));
}

#[tokio::test]
async fn a_source_may_give_a_whole_line_of_a_file() {
    let proxy = Proxy::with(&[]);
    let client = Client::builder(&proxy.url).token_source(|| async { Ok("given\r\n".into()) }).build().unwrap();

    client.list_queues().await.ok();

    assert_eq!(tokens(&proxy), ["given"]);
}

#[tokio::test]
async fn a_source_of_a_token_that_panics_fails_its_call_alone() {
    let client = Client::builder(&Proxy::with(&[]).url).token_source(|| async { panic!("the vault is gone") }).build().unwrap();

    assert!(matches!(client.list_queues().await, Err(Error::NoAnswer(_))));
}

#[test]
fn a_token_goes_readable_to_another_machine_only_when_that_is_allowed() {
    let with_token = |server| Client::builder(server).token("t");

    assert!(with_token("http://jobs.example").build().unwrap_err().to_string().ends_with("use https, or insecure_token"));
    with_token("http://jobs.example").insecure_token(true).build().unwrap();
    for safe in ["https://jobs.example", "http://localhost:1", "http://127.0.0.1:1", "http://[::1]:1"] {
        with_token(safe).build().unwrap();
    }
}

#[tokio::test]
async fn a_server_of_an_authority_of_ones_own_is_trusted_only_with_its_file() {
    let builder = Client::builder(given("AGWP_TLS_SERVER"));

    let distrusted = builder.clone().build().unwrap().list_queues().await.unwrap_err();
    builder.clone().ca_file(given("AGWP_TLS_CA")).build().unwrap().list_queues().await.unwrap();

    assert!(distrusted.to_string().contains("configure the client with the CA file"), "{distrusted}");
    assert!(builder.ca_file("Cargo.toml").build().unwrap_err().to_string().contains("holds no certificate"));
}

#[tokio::test]
async fn https_to_a_server_without_tls_says_so() {
    let error = Client::new(given("AGWP_SERVER").replace("http:", "https:")).unwrap().list_queues().await.unwrap_err();

    assert!(error.to_string().contains("check whether the URL needs http or https"), "{error}");
}
