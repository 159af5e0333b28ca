//! The README is run: its programs that end as tests of the documentation, the others here.

use std::process::{Command, Stdio};
use std::{env, fs};

use agwp::models::EnqueueJobRequest;
use agwp::testing::TestServer;
use serde_json::json;

use crate::support::{a_name, client};

#[test]
fn what_the_readme_does_not_run_is_a_file_that_is_run() {
    let files = [
        include_str!("../../examples/worker.rs"),
        include_str!("fan_out/example.rs"),
        include_str!("signals/example.rs"),
        include_str!("your_handler.rs"),
    ];
    let snippets: Vec<_> = include_str!("../../README.md").split("```").filter_map(|block| block.strip_prefix("rust,no_run\n")).collect();

    assert_eq!(snippets.len(), files.len());
    for (snippet, file) in snippets.into_iter().zip(files) {
        assert!(file.ends_with(snippet), "the README must have\n{file}");
    }
}

#[tokio::test]
async fn the_worker_of_the_readme_does_a_job_and_ends_at_ctrl_c() {
    let program = env::current_exe().unwrap().parent().unwrap().with_file_name("examples").join("worker");
    let job = client().enqueue_job(EnqueueJobRequest::new("validate").r#type("lines").payload(json!({"path": "rustfmt.toml"}))).await.unwrap();
    let mut worker = Command::new(program).spawn().unwrap();

    let job = client().get_job(job.job_id).wait_seconds(60).await;
    Command::new("kill").args(["-INT", &worker.id().to_string()]).status().unwrap();

    assert!(worker.wait().unwrap().success());
    assert_eq!(job.unwrap().summary.as_deref(), Some("2 lines"));
}

/// In a process of its own, since it is about the environment.
#[test]
fn without_a_server_the_test_kit_says_what_to_do() {
    for (jar, told) in
        [("", "set AGWP_SERVER_JAR to the path of agwp-server.jar, or put"), ("none.jar", "must be the path of agwp-server.jar, got none.jar")]
    {
        let mut test = Command::new(env::current_exe().unwrap());
        let ended = test.arg("your_handler::").env("AGWP_SERVER_JAR", jar).env("PATH", a_name()).stdin(Stdio::null()).output().unwrap();

        let output = String::from_utf8_lossy(&ended.stdout);
        assert!(output.contains(told), "{output}");
    }
}

#[test]
fn the_test_server_inherits_no_server_variables() {
    let home = env::temp_dir().join(a_name());
    let java = home.join("bin/java");
    fs::create_dir_all(home.join("bin")).unwrap();
    // A process that another test forks could keep a newly written script open, which prevents its execution. A child writes it instead.
    let write = r#"printf '#!/bin/sh\nenv >&2\n' > "$0" && chmod +x "$0""#;
    assert!(Command::new("sh").args(["-c", write]).arg(&java).status().unwrap().success());
    let variables = [("AGWP_CONFIG", "production.yaml"), ("OTEL_SERVICE_NAME", "production"), ("MY_AGWP_SETTING", "kept")];

    let ended = Command::new(env::current_exe().unwrap()).arg("your_handler::").env("JAVA_HOME", &home).envs(variables).output().unwrap();

    fs::remove_dir_all(home).unwrap();
    let output = String::from_utf8_lossy(&ended.stdout);
    assert!(output.contains("MY_AGWP_SETTING=kept") && output.contains("AGWP_STOP_WITH_PID="));
    assert!(!output.contains("AGWP_CONFIG=") && !output.contains("OTEL_SERVICE_NAME="));
}

#[tokio::test]
async fn a_server_that_does_not_start_is_quoted() {
    let error = TestServer::start_with(&["--no-such-option"]).await.unwrap_err().to_string();

    assert!(error.starts_with("agwp-server did not start; it said: ") && error.contains("--no-such-option"), "{error}");
}
