//! Tests of your handlers and producers: [`TestJob`] and [`RecordingClient`] need no server, and [`TestServer`] starts a real one.

mod recording;

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{env, thread};

use tokio::sync::oneshot;

pub use self::recording::RecordingClient;
use crate::message::request_id;
use crate::models::{EnqueueJobRequest, Job};
pub use crate::worker::test_job::{TestJob, TestRun, TestSleep};
use crate::{BoxError, ClaimedJob, Client, Error, Outcome, Worker};

const JAR: &str = "AGWP_SERVER_JAR";
const START_WITHIN: Duration = Duration::from_secs(120);

const NO_SERVER: &str = "no server to test with: set AGWP_SERVER_JAR to the path of agwp-server.jar, or put agwp-server on the PATH";
const NO_JAVA: &str = "AGWP_SERVER_JAR needs Java 17 or later: set JAVA_HOME to its folder, or unset that and put java on the PATH";

/// `agwp-server` on a free port of this machine, with an empty SQLite file. Both are gone when this is dropped, which one in a `static`
/// never is: then the server stops by itself after the tests, and its folder stays.
#[derive(Debug)]
pub struct TestServer {
    url: String,
    client: Client,
    _process: Process,
    // After the process, which has its files open.
    _folder: Folder,
}

#[derive(Debug)]
struct Process(Child);

#[derive(Debug)]
struct Folder(PathBuf);

impl TestServer {
    /// Starts the jar that the environment variable `AGWP_SERVER_JAR` names, with the Java of `JAVA_HOME` or the `PATH`; else `agwp-server` of the
    /// `PATH` (a script there must `exec` it). That takes seconds. The server inherits no `AGWP_*` or `OTEL_*` variable.
    ///
    /// # Errors
    ///
    /// When there is neither, or the server does not listen within 2 minutes. The text says what to do, or what the server said.
    pub async fn start() -> io::Result<Self> {
        Self::start_with(&[]).await
    }

    /// As [`start`](Self::start), with more options of `agwp-server serve`, for example `--require-fencing`.
    ///
    /// # Errors
    ///
    /// Those of [`start`](Self::start).
    pub async fn start_with(options: &[&str]) -> io::Result<Self> {
        let folder = Folder::new()?;
        let log = folder.0.join("server.log");
        let mut process = Process::start(options, &folder.0, &log)?;
        let Ok(Ok(url)) = tokio::time::timeout(START_WITHIN, process.url()).await else {
            return Err(io::Error::other(format!("agwp-server did not start; it said: {}", fs::read_to_string(log)?.trim())));
        };
        let client = Client::new(&url).map_err(io::Error::other)?;
        Ok(Self { url, client, _process: process, _folder: folder })
    }

    /// Where it listens, for example `http://127.0.0.1:39211`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// A client of it.
    #[must_use]
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// Enqueues a job, lets a worker run the handler for one attempt, and answers the job as the server has it then. The job must be due, and the
    /// only one of its queue that is.
    ///
    /// # Errors
    ///
    /// When the server refuses the job, and [`Error::Invalid`] when another ran in its place. A handler that fails is no error here: see the job's
    /// `last_error`.
    pub async fn attempt<F, E>(&self, request: EnqueueJobRequest, handler: impl Fn(ClaimedJob) -> F + Send + Sync + 'static) -> Result<Job, Error>
    where
        F: Future<Output = Result<Outcome, E>> + Send + 'static,
        E: Into<BoxError>,
    {
        let job = self.client.enqueue_job(request).await?;
        Worker::builder(&self.client, "test", [job.queue]).one_job_only().build()?.run(handler).await?;
        let after = self.client.get_job(job.job_id).await?;
        if after.attempts == job.attempts {
            return Err(Error::Invalid(format!("another job of {} ran in place of this one; give each attempt a queue of its own", after.queue)));
        }
        Ok(after)
    }
}

impl Process {
    fn start(options: &[&str], folder: &Path, log: &Path) -> io::Result<Self> {
        let (mut command, if_missing) = match variable(JAR) {
            Some(jar) => (java(&jar, folder)?, NO_JAVA),
            None => (Command::new("agwp-server"), NO_SERVER),
        };
        command.args(["serve", "--port", "0", "--db"]).arg(format!("jdbc:sqlite:{}", folder.join("agwp.db").display())).args(options);
        // These variables configure a real server, whose files and collector a test must not use.
        for (name, _) in env::vars_os().filter(|(name, _)| name.to_str().is_some_and(|name| name.starts_with("AGWP_") || name.starts_with("OTEL_"))) {
            command.env_remove(name);
        }
        command.env("AGWP_STOP_WITH_PID", std::process::id().to_string());
        let started = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(File::create(log)?).spawn();
        started.map(Self).map_err(|why| if why.kind() == ErrorKind::NotFound { io::Error::new(why.kind(), if_missing) } else { why })
    }

    /// The first address that the server prints. What it prints later is read too, so that it never waits for that.
    fn url(&mut self) -> oneshot::Receiver<String> {
        let (tell, url) = oneshot::channel();
        let mut lines = BufReader::new(self.0.stdout.take().expect("it was piped")).lines().map_while(Result::ok);
        thread::spawn(move || {
            if let Some(url) = lines.find_map(|line| line.split_whitespace().find(|word| word.starts_with("http://")).map(str::to_owned)) {
                tell.send(url).ok();
            }
            lines.for_each(drop);
        });
        url
    }
}

fn java(jar: &Path, folder: &Path) -> io::Result<Command> {
    if !jar.is_file() {
        return Err(io::Error::new(ErrorKind::NotFound, format!("{JAR} must be the path of agwp-server.jar, got {}", jar.display())));
    }
    let mut java = Command::new(variable("JAVA_HOME").map_or("java".into(), |home| home.join("bin").join("java")));
    // The first two make a short life cheap. The third has what the server unpacks removed with the folder.
    java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", &format!("-Djava.io.tmpdir={}", folder.display()), "-jar"]).arg(jar);
    Ok(java)
}

fn variable(name: &str) -> Option<PathBuf> {
    env::var_os(name).filter(|path| !path.is_empty()).map(PathBuf::from)
}

impl Drop for Process {
    fn drop(&mut self) {
        self.0.kill().and_then(|()| self.0.wait()).ok();
    }
}

impl Folder {
    fn new() -> io::Result<Self> {
        let path = env::temp_dir().join(format!("agwp-test-{}", request_id()));
        fs::create_dir(&path).map(|()| Self(path))
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0).ok();
    }
}
