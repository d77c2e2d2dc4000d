//! Reads the lines of a trace, and joins the events of each call.

use super::deaths::Death;
use super::fields::{Dialect, Names};
use super::races::Race;
use super::telling::plain;
use super::{At, Call, Event, Trace, What};
use flate2::bufread::MultiGzDecoder;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, ErrorKind, Read};

const VERSION: u64 = 1;
const SERVERS_MAX: usize = 64;

/// A line is held in memory, so it may take only this share of the limit on a trace, or this many bytes if that is more.
const LINE_SHARE: u64 = 8;
const LINE_BYTES: u64 = 250_000_000;

const GZIP: &[u8] = &[0x1f, 0x8b];
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
const HEADER: &str =
    r#"a trace is UTF-8 text that begins with a line such as {"trace":1,"servers":5}"#;

/// True if a file that begins with these bytes can only be meant as a trace.
pub fn is_trace(start: &[u8]) -> bool {
    let text = start.trim_prefix(BYTE_ORDER_MARK).trim_ascii_start();
    start.starts_with(GZIP)
        || (text.starts_with(b"{") && text.windows(7).any(|it| it == b"\"trace\""))
}

/// Reads a trace, which may be gzipped. It fails with `too_large` as soon as the text exceeds `most` bytes.
pub fn read(
    source: &mut dyn BufRead,
    names: &Names,
    (most, too_large): (u64, &str),
) -> Result<Trace, String> {
    let is_gzip = source.fill_buf().map_err(|error| error.to_string())?.starts_with(GZIP);
    let source: Box<dyn BufRead> = if is_gzip {
        Box::new(BufReader::new(MultiGzDecoder::new(source)))
    } else {
        Box::new(source)
    };
    let mut source = source.take(most.saturating_add(1));

    let trace = Trace { dialect: Dialect::new(names), ..Trace::default() };
    let mut reader = TraceReader { trace, ids: BTreeMap::new(), lives: Vec::new() };
    let longest = (most / LINE_SHARE).max(LINE_BYTES);
    let mut bytes = Vec::new();
    for number in 1.. {
        bytes.clear();
        let mut is_cut = match source.by_ref().take(longest + 1).read_until(b'\n', &mut bytes) {
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => true,
            Err(error) => return Err(format!("line {number}: {error}")),
            Ok(_) => false,
        };
        if source.limit() == 0 {
            return Err(too_large.to_string());
        }
        if bytes.len() as u64 > longest {
            return Err(format!(
                "line {number}: this line is longer than the limit of {longest} bytes: write one JSON object on each line, or raise --max-file-size"
            ));
        }

        let text = bytes.trim_prefix(BYTE_ORDER_MARK).trim_ascii();
        if !text.is_empty()
            && let Err(why) = reader.add(number, text)
        {
            let is_unfinished =
                serde_json::from_slice::<IgnoredAny>(text).is_err_and(|error| error.is_eof());
            is_cut = is_unfinished
                && reader.trace.servers > 0
                && source.fill_buf().unwrap_or_default().is_empty();
            if !is_cut {
                return Err(format!("line {number}: {why}"));
            }
        }
        if is_cut {
            reader.trace.notes.push(format!("Line {number} was cut off, and is ignored."));
        }
        if is_cut || !bytes.ends_with(b"\n") {
            break;
        }
    }

    if reader.trace.servers == 0 {
        return Err(format!("the file is empty: {HEADER}"));
    }
    reader.trace.decode_verdicts();
    reader.trace.renumber();
    Ok(reader.trace)
}

#[derive(Deserialize)]
struct Header {
    trace: u64,
    servers: usize,
    test: Option<String>,
}

/// The fields stay unparsed, because an unknown event may use the same names for other types.
#[derive(Deserialize)]
struct Line<'a> {
    event: String,
    #[serde(borrow)]
    us: Option<&'a RawValue>,
    id: Option<&'a RawValue>,
    server: Option<&'a RawValue>,
    life: Option<&'a RawValue>,
    from: Option<&'a RawValue>,
    to: Option<&'a RawValue>,
    method: Option<&'a RawValue>,
    args: Option<&'a RawValue>,
    reply: Option<&'a RawValue>,
    ok: Option<&'a RawValue>,
    index: Option<&'a RawValue>,
    command: Option<&'a RawValue>,
    result: Option<&'a RawValue>,
    passed: Option<&'a RawValue>,
}

fn json(value: Option<&RawValue>) -> &str {
    value.map_or("null", RawValue::get)
}

fn field<T: DeserializeOwned>(
    name: &str,
    value: Option<&RawValue>,
    wanted: &str,
) -> Result<T, String> {
    serde_json::from_str(json(value)).map_err(|_| {
        format!(
            "\"{name}\" must be {wanted}, but it is {}",
            plain(value.map_or("missing", RawValue::get), 40)
        )
    })
}

fn number<T: DeserializeOwned>(name: &str, value: Option<&RawValue>) -> Result<T, String> {
    field(name, value, "a whole number")
}

struct TraceReader {
    trace: Trace,
    /// The index of each call, by its id.
    ids: BTreeMap<u64, usize>,
    /// The life of each server that is running, and the event with which it began.
    lives: Vec<Option<(u64, At)>>,
}

impl TraceReader {
    fn add(&mut self, line_number: u64, text: &[u8]) -> Result<(), String> {
        if self.trace.servers == 0 {
            return self.begin(text);
        }
        let line: Line = serde_json::from_slice(text).map_err(|error| {
            let why = error.to_string().replace(" at line 1 column", " at column");
            format!(
                "this is not an event ({}): write one JSON object on each line",
                plain(&why, 120)
            )
        })?;

        let (server, what) = match line.event.as_str() {
            "start" => (self.server("server", line.server)?, What::Start),
            "crash" => (self.server("server", line.server)?, What::Crash),
            "apply" => {
                let command = self.trace.dialect.command(json(line.command));
                (
                    self.server("server", line.server)?,
                    What::Apply(number("index", line.index)?, command),
                )
            }
            "snapshot" => {
                (self.server("server", line.server)?, What::Snapshot(number("index", line.index)?))
            }
            "send" => self.send(&line)?,
            "arrive" | "reply" | "return" => self.follow(&line)?,
            "end" => {
                let result =
                    json(line.result.or(line.passed).or(line.ok)).trim_matches('"').to_lowercase();
                self.trace.passed = match result.as_str() {
                    "pass" | "passed" | "ok" | "true" => Some(true),
                    "null" => None,
                    _ => Some(false),
                };
                self.trace.end_us = number("us", line.us).unwrap_or(self.trace.end_us);
                // The harness has stopped its servers, so whatever they still do is no evidence.
                self.lives.fill(None);
                return Ok(());
            }
            "tick" => {
                self.trace.end_us = number("us", line.us).unwrap_or(self.trace.end_us);
                return Ok(());
            }
            // Other harnesses may use these two names for events of their own, which are ignored like any unknown one.
            "exit" => {
                let death = serde_json::from_slice::<Death>(text).ok();
                if let Some(death) = death.filter(|death| death.server < Some(self.trace.servers)) {
                    self.trace.add_death(death, number("us", line.us).ok());
                }
                return Ok(());
            }
            "race" => {
                if let Ok(mut race) = serde_json::from_slice::<Race>(text) {
                    race.line = line_number;
                    self.trace.races.push(race);
                }
                return Ok(());
            }
            _ => return Ok(()),
        };

        let life = number::<Option<u64>>("life", line.life)?;
        let is_live = self.track_life(server, life, &what);
        self.trace.end_us = number("us", line.us)?;
        self.trace.events.push(Event {
            line: line_number,
            us: self.trace.end_us,
            server,
            is_live,
            what,
        });
        Ok(())
    }

    fn begin(&mut self, text: &[u8]) -> Result<(), String> {
        let Ok(Header { trace, servers, test }) = serde_json::from_slice(text) else {
            return Err(format!("this is not a header: {HEADER}"));
        };
        if trace != VERSION {
            return Err(format!(
                "this trace has version {trace}, but this program reads version {VERSION}: update Quorarium"
            ));
        }
        if !(1..=SERVERS_MAX).contains(&servers) {
            return Err(format!(
                "\"servers\" must be from 1 to {SERVERS_MAX}, but it is {servers}"
            ));
        }

        self.trace.servers = servers;
        self.trace.test = plain(&test.unwrap_or_default(), 80);
        self.lives = vec![Some((0, 0)); servers];
        Ok(())
    }

    fn server(&self, name: &str, value: Option<&RawValue>) -> Result<usize, String> {
        let server = number(name, value)?;
        if server >= self.trace.servers {
            return Err(format!(
                "there is no server {server}: the servers are numbered from 0 to {}",
                self.trace.servers - 1
            ));
        }
        Ok(server)
    }

    fn send(&mut self, line: &Line) -> Result<(usize, What), String> {
        let (id, index) = (number("id", line.id)?, self.trace.calls.len());
        if self.ids.insert(id, index).is_some() {
            return Err(format!(
                "call {id} has already been sent: give each call an id of its own"
            ));
        }

        let (from, to) = (self.server("from", line.from)?, self.server("to", line.to)?);
        let method: String = field("method", line.method, "a string")?;
        let call = self.trace.dialect.request(&method, json(line.args));
        self.trace.calls.push(Call { from, to, sent: self.trace.events.len(), ..call });
        Ok((from, What::Send(index)))
    }

    /// Reads a later event of a call.
    fn follow(&mut self, line: &Line) -> Result<(usize, What), String> {
        let id = number("id", line.id)?;
        let Some(&index) = self.ids.get(&id) else {
            return Err(format!("call {id} has not been sent: its \"send\" must come first"));
        };
        let (call, at) = (&mut self.trace.calls[index], self.trace.events.len());

        Ok(match line.event.as_str() {
            "arrive" => {
                call.arrived.get_or_insert(at);
                (call.to, What::Arrive(index))
            }
            "reply" if call.replied.is_some() => {
                return Err(format!(
                    "call {id} already has a reply: send a duplicate under an id of its own"
                ));
            }
            "reply" => {
                call.replied = Some(at);
                self.trace.dialect.reply(call, json(line.reply));
                (call.to, What::Reply(index))
            }
            _ if field("ok", line.ok, "true or false")? => {
                call.returned.get_or_insert(at);
                (call.from, What::Return(index))
            }
            _ => (call.from, What::Lose(index)),
        })
    }

    /// Follows crashes and restarts. Returns true if the event belongs to the server's running instance.
    fn track_life(&mut self, server: usize, life: Option<u64>, what: &What) -> bool {
        let Trace { events, calls, .. } = &self.trace;
        let running = self.lives[server];
        let continues = |earlier: At| {
            events[earlier].is_live && running.is_some_and(|(_, start)| start <= earlier)
        };
        match *what {
            What::Start => self.lives[server] = Some((life.unwrap_or(0), events.len())),
            What::Crash if life.zip(running).is_some_and(|(own, running)| own < running.0) => {
                return false;
            }
            What::Crash => self.lives[server] = None,
            What::Reply(call) if let Some(arrived) = calls[call].arrived => {
                return continues(arrived);
            }
            What::Return(call) | What::Lose(call) => return continues(calls[call].sent),
            _ => return running.is_some_and(|it| it.0 == life.unwrap_or(0)),
        }
        true
    }
}
