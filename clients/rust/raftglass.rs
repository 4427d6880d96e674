//! Reports what a Raft program does to Raftglass. Copy this file into yours.
//! It compiles with Rust 1.63 or later.
//!
//! No call waits, fails or panics: if lines come faster than they are written, or nobody listens,
//! they are dropped and counted.
//!
//! `reporter.message("S1", "S2", "request-vote", &[("term", Value::from(3))]);`

use std::fs::File;
use std::io::{stdout, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{sync_channel, Receiver, SyncSender};
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// A field of a message: a number, a truth value or a text, as JSON.
pub struct Value(String);

impl From<u64> for Value {
    fn from(number: u64) -> Self { Value(number.to_string()) }
}
impl From<bool> for Value {
    fn from(value: bool) -> Self { Value(value.to_string()) }
}
impl From<&str> for Value {
    fn from(text: &str) -> Self { Value(quoted(text)) }
}
/// The terms of new entries, for `entries` of append-entries.
impl From<&[u64]> for Value {
    fn from(terms: &[u64]) -> Self {
        Value::list(terms.iter().map(|term| format!("{{\"term\":{term}}}")))
    }
}

impl Value {
    /// For `members`.
    pub fn names(names: &[&str]) -> Self { Value::list(names.iter().map(|name| quoted(name))) }
    /// For `network`: all nodes, in groups that can reach each other.
    pub fn groups(groups: &[&[&str]]) -> Self {
        Value::list(groups.iter().map(|group| Value::names(group).0))
    }
    fn list(items: impl Iterator<Item = String>) -> Self {
        Value(format!("[{}]", items.collect::<Vec<_>>().join(",")))
    }
}

/// What a node says of itself. Report all of it at each change, under the node's lock.
pub struct State<'a> {
    /// follower, candidate, leader; down when it stops
    pub role: &'a str,
    pub term: u64,
    pub voted_for: &'a str,
    pub commit_index: u64,
    /// Counts from the first entry ever, which is 1.
    pub last_log_index: u64,
    pub last_log_term: u64,
}

/// Writes one JSON object a line.
pub struct Reporter {
    lines: Mutex<Option<SyncSender<String>>>,
    written: Mutex<Receiver<()>>,
    dropped: Arc<AtomicU64>,
}

impl Reporter {
    /// `target`: a file, "-" for stdout, or "tcp:127.0.0.1:PORT" for `raftglass --listen PORT`.
    pub fn open(target: &str) -> Self {
        let (lines, queue) = sync_channel(65_536);
        let (end, written) = sync_channel(1);
        let dropped = Arc::new(AtomicU64::new(0));
        let (target, count) = (target.to_string(), dropped.clone());
        std::thread::spawn(move || {
            write(&target, &queue, &count);
            let _ = end.send(());
        });
        Reporter { lines: Mutex::new(Some(lines)), written: Mutex::new(written), dropped }
    }

    /// Names all nodes. Call it whenever a process or a new cluster starts.
    pub fn members(&self, names: &[&str]) { self.test(&[("members", Value::names(names))]); }

    pub fn node(&self, name: &str, state: &State) {
        let (name, role, vote) = (quoted(name), quoted(state.role), quoted(state.voted_for));
        let State { term, commit_index, last_log_index, last_log_term, .. } = state;
        self.add(format!(
            "\"node\":{name},\"role\":{role},\"term\":{term},\"votedFor\":{vote},\
             \"commitIndex\":{commit_index},\"lastLogIndex\":{last_log_index},\
             \"lastLogTerm\":{last_log_term}"
        ));
    }

    /// Reports a message when it is sent. `kind`: request-vote, append-entries, or these with
    /// -reply. `fields`: those of the Raft paper; ("outcome", "dropped") if it did not arrive.
    pub fn message(&self, from: &str, to: &str, kind: &str, fields: &[(&str, Value)]) {
        let ends = [("from", from), ("to", to), ("kind", kind)].map(|(n, v)| (n, Value::from(v)));
        self.add(joined(fields.iter().chain(&ends)));
    }

    /// Reports that a node applied a command.
    pub fn applied(&self, name: &str, index: u64, command: impl Into<Value>) {
        self.test(&[("node", name.into()), ("applied", index.into()), ("command", command.into())]);
    }

    /// Reports what a test does: `&[("test", name.into()), ("members", Value::names(…))]`,
    /// `&[("stop", "S1".into())]`, and likewise start, network, step, failed and passed.
    pub fn test(&self, fields: &[(&str, Value)]) { self.add(joined(fields.iter())); }

    /// How many lines were dropped.
    pub fn dropped(&self) -> u64 { self.dropped.load(Ordering::Relaxed) }

    /// Writes what is left, for at most a second. Dropping the reporter does so, too.
    pub fn close(&self) {
        let was_open = self.lines.lock().map_or(false, |mut lines| lines.take().is_some());
        if !was_open { return; }
        if let Ok(written) = self.written.lock() {
            let _ = written.recv_timeout(Duration::from_secs(1));
        }
    }

    fn add(&self, fields: String) {
        let ts = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0.0, |t| t.as_secs_f64());
        let line = format!("{{{fields},\"ts\":{:.3}}}\n", ts * 1000.0);
        let lines = self.lines.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
        if lines.as_ref().map_or(true, |queue| queue.try_send(line).is_err()) {
            self.dropped.fetch_add(1, Ordering::Relaxed);
        }
    }
}

impl Drop for Reporter {
    fn drop(&mut self) { self.close(); }
}

fn write(target: &str, queue: &Receiver<String>, dropped: &AtomicU64) {
    let mut out = connect(target);
    while let Ok(line) = queue.recv() {
        while !out.as_mut().map_or(false, |o| o.write_all(line.as_bytes()).is_ok()) {
            if !target.starts_with("tcp:") {
                dropped.fetch_add(1, Ordering::Relaxed);
                break;
            }
            std::thread::sleep(Duration::from_secs(1));
            out = connect(target);
        }
    }
}

fn connect(target: &str) -> Option<Box<dyn Write>> {
    if target == "-" { return Some(Box::new(stdout())); }
    let address = match target.strip_prefix("tcp:") {
        Some(address) => address,
        None => return File::create(target).ok().map(|file| Box::new(file) as Box<dyn Write>),
    };
    let address = address.to_socket_addrs().ok()?.next()?;
    let stream = TcpStream::connect_timeout(&address, Duration::from_secs(1)).ok()?;
    Some(Box::new(stream))
}

fn joined<'a>(fields: impl Iterator<Item = &'a (&'a str, Value)>) -> String {
    fields.map(|(n, v)| format!("{}:{}", quoted(n), v.0)).collect::<Vec<_>>().join(",")
}

fn quoted(text: &str) -> String {
    let escaped = text.chars().map(|c| match c {
        '"' | '\\' => format!("\\{c}"),
        c if c < ' ' => format!("\\u{:04x}", c as u32),
        c => c.to_string(),
    });
    format!("\"{}\"", escaped.collect::<String>())
}
