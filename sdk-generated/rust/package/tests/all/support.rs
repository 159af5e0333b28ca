use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Condvar, Mutex};
use std::time::{Duration, Instant};
use std::{env, io, thread};

use agwp::models::{EnqueueJobRequest, Job};
use agwp::{Client, Timestamp};

pub(crate) const WITHIN: Duration = Duration::from_secs(60);

pub(crate) fn given(name: &str) -> String {
    env::var(name).unwrap_or_else(|_| panic!("{name} must be set, as SdkPackagesTest does"))
}

pub(crate) fn client() -> Client {
    Client::new(given("AGWP_SERVER")).unwrap()
}

/// One that no other test has.
pub(crate) fn a_name() -> String {
    static NAMES: AtomicU32 = AtomicU32::new(0);
    format!("rust-{}-{}", Timestamp::now().as_microsecond(), NAMES.fetch_add(1, Ordering::Relaxed))
}

pub(crate) async fn a_job() -> Job {
    client().enqueue_job(EnqueueJobRequest::new(a_name())).await.unwrap()
}

pub(crate) async fn within<T>(work: impl IntoFuture<Output = T>) -> T {
    tokio::time::timeout(WITHIN, work).await.expect("it ends in time")
}

/// What the network does to a request.
#[derive(Clone, Copy)]
pub(crate) enum Fault {
    Pass,
    LoseAnswer,
    /// Neither passes it on nor answers, until the client gives up.
    Swallow,
    /// Answers for the server: the status, and any headers on lines after it.
    Answer(&'static str),
    /// Answers for the server with status 200 and this body.
    Says(&'static str),
    /// Responds for the server with this status and headers, as in `Answer`, and this body.
    Responds(&'static str, &'static str),
}

#[derive(Clone)]
pub(crate) struct Seen {
    pub(crate) head: String,
    pub(crate) body: String,
    pub(crate) at: Instant,
}

/// Stands before the real server, on threads of its own, and has a fault for each of the first requests.
#[derive(Clone)]
pub(crate) struct Proxy {
    pub(crate) url: String,
    seen: Arc<(Mutex<Vec<Seen>>, Condvar)>,
}

impl Proxy {
    pub(crate) fn with(faults: &'static [Fault]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let proxy = Self { url: format!("http://{}", listener.local_addr().unwrap()), seen: Arc::default() };
        let serving = proxy.clone();
        thread::spawn(move || {
            for connection in listener.incoming().map_while(Result::ok) {
                let proxy = serving.clone();
                thread::spawn(move || proxy.serve(&connection, faults));
            }
        });
        proxy
    }

    pub(crate) fn client(&self) -> Client {
        Client::new(&self.url).unwrap()
    }

    pub(crate) fn seen(&self) -> Vec<Seen> {
        self.seen.0.lock().unwrap().clone()
    }

    /// Blocks until so many have come in all.
    pub(crate) fn await_requests(&self, count: usize) {
        let waited = self.seen.1.wait_timeout_while(self.seen.0.lock().unwrap(), WITHIN, |seen| seen.len() < count).unwrap().1;
        assert!(!waited.timed_out(), "fewer than {count} requests have come");
    }

    /// Blocks until so many more heartbeats have come.
    pub(crate) fn await_heartbeats(&self, more: usize) {
        let heartbeats = |seen: &[Seen]| seen.iter().filter(|request| request.head.contains("/heartbeat ")).count();
        let seen = self.seen.0.lock().unwrap();
        let enough = heartbeats(&seen) + more;
        let timed_out = self.seen.1.wait_timeout_while(seen, WITHIN, |seen| heartbeats(seen) < enough).unwrap().1.timed_out();
        assert!(!timed_out, "the heartbeats have stopped");
    }

    fn serve(&self, mut caller: &TcpStream, faults: &[Fault]) -> io::Result<u64> {
        let request = read(caller)?;
        let passed_on = format!("{}connection: close\r\n\r\n{}", request.head, request.body);
        let fault = {
            let mut seen = self.seen.0.lock().unwrap();
            seen.push(request);
            faults.get(seen.len() - 1)
        };
        self.seen.1.notify_all();
        let server = || {
            let mut server = TcpStream::connect(given("AGWP_SERVER").trim_start_matches("http://").trim_end_matches('/'))?;
            server.write_all(passed_on.as_bytes()).map(|()| server)
        };
        match fault {
            None | Some(Fault::Pass) => io::copy(&mut server()?, &mut caller),
            Some(Fault::LoseAnswer) => io::copy(&mut server()?, &mut io::sink()),
            Some(Fault::Swallow) => io::copy(&mut caller, &mut io::sink()),
            Some(Fault::Answer(head)) => write!(caller, "HTTP/1.1 {head}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n").map(|()| 0),
            Some(Fault::Says(body)) => write!(caller, "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}").map(|()| 0),
            Some(Fault::Responds(head, body)) => write!(caller, "HTTP/1.1 {head}\r\nconnection: close\r\n\r\n{body}").map(|()| 0),
        }
    }
}

fn read(caller: &TcpStream) -> io::Result<Seen> {
    let mut request = BufReader::new(caller);
    let head: String = request.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty()).map(|line| line + "\r\n").collect();
    if head.is_empty() {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok()).unwrap_or(0);
    Ok(Seen { head, body: io::read_to_string(request.take(length))?, at: Instant::now() })
}
