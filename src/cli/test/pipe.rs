//! A running process that is sent a line and replies with a line. Nothing that it does can block its caller for long.

use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, PipeReader, PipeWriter, Read, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

/// How long a process may take to reply.
pub const PATIENCE: Duration = Duration::from_secs(5);

/// The longest reply. The limits on states and effects keep a valid answer well below this.
pub const LINE_BYTES_MAX: usize = 16 << 20;

/// How much of the end of standard error is kept.
const STDERR_BYTES_MAX: usize = 4096;

/// We write this into the process's standard error ourselves. It comes out after everything that the process wrote earlier,
/// which is how that text is matched with a question without a race.
const MARK: &[u8] = b"\0quorarium\0";

/// Why there is no reply.
pub enum NoReply {
    Ended,
    TooLong,
    Silent,
}

pub struct Pipe {
    child: Child,
    _group: Group,
    /// Dropping this closes the process's standard input.
    questions: Option<Sender<String>>,
    replies: Receiver<Result<Vec<u8>, NoReply>>,
    marks: PipeWriter,
    stderr: Receiver<Vec<u8>>,
}

impl Pipe {
    pub fn start(program: &OsString, arguments: &[OsString]) -> io::Result<Pipe> {
        let (stderr_reader, marks) = io::pipe()?;
        let mut command = Command::new(program);
        command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped());
        let group = Group::around(command.stderr(marks.try_clone()?));
        let mut child = command.spawn()?;
        let (input, output) =
            child.stdin.take().zip(child.stdout.take()).expect("both streams are piped above");
        let (questions, asked) = mpsc::channel();
        let (replied, replies) = mpsc::channel();
        let (written, stderr) = mpsc::channel();
        thread::spawn(move || converse(input, output, &asked, &replied));
        thread::spawn(move || split_at_marks(stderr_reader, &written));
        Ok(Pipe { child, _group: group, questions: Some(questions), replies, marks, stderr })
    }

    pub fn ask(&self, question: &str) -> Result<Vec<u8>, NoReply> {
        let sent = self.questions.as_ref().and_then(|it| it.send(format!("{question}\n")).ok());
        sent.ok_or(NoReply::Ended)?;
        match self.replies.recv_timeout(PATIENCE) {
            Ok(reply) => reply,
            Err(RecvTimeoutError::Timeout) => Err(NoReply::Silent),
            Err(RecvTimeoutError::Disconnected) => Err(NoReply::Ended),
        }
    }

    /// The end of what the process has written to standard error since the last call.
    pub fn take_stderr(&self) -> String {
        let marked = (&self.marks).write_all(MARK).ok();
        let bytes = marked.and_then(|()| self.stderr.recv_timeout(PATIENCE).ok());
        String::from_utf8_lossy_owned(bytes.unwrap_or_default())
    }

    /// Closes the process's standard input, and gives it half a second to exit. Returns its status if it does.
    pub fn close(&mut self) -> Option<std::process::ExitStatus> {
        self.questions = None;
        (0..100).find_map(|_| {
            thread::sleep(Duration::from_millis(5));
            self.child.try_wait().ok().flatten()
        })
    }
}

impl Drop for Pipe {
    fn drop(&mut self) {
        if self.close().is_none() && self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
    }
}

/// Writing can block as well as reading, so both happen on this thread, while the caller waits with a timeout.
fn converse(
    mut input: ChildStdin,
    output: ChildStdout,
    asked: &Receiver<String>,
    replied: &Sender<Result<Vec<u8>, NoReply>>,
) {
    let mut output = BufReader::new(output);
    for question in asked {
        // If the process has already ended, what it printed explains more than the failed write does.
        let _ = input.write_all(question.as_bytes());
        let mut line = Vec::new();
        let reply = match (&mut output).take(LINE_BYTES_MAX as u64).read_until(b'\n', &mut line) {
            Ok(0) | Err(_) => Err(NoReply::Ended),
            Ok(LINE_BYTES_MAX) => Err(NoReply::TooLong),
            Ok(_) => Ok(line),
        };
        if replied.send(reply).is_err() {
            return;
        }
    }
}

/// Keeps reading standard error, so that the process never blocks on it, and passes on the text before each [`MARK`].
fn split_at_marks(stderr: PipeReader, written: &Sender<Vec<u8>>) {
    let (mut stderr, mut kept) = (BufReader::new(stderr), Vec::new());
    while let Ok(1..) = (&mut stderr).take(STDERR_BYTES_MAX as u64).read_until(0, &mut kept) {
        kept.drain(..kept.len().saturating_sub(STDERR_BYTES_MAX));
        if let Some(text) = kept.strip_suffix(MARK) {
            let _ = written.send(text.to_vec());
            kept.clear();
        }
    }
}

/// A process group for a command and whatever it starts, since commands such as `go run` leave the work to a child.
///
/// The group's leader is a shell that kills the group once its standard input closes. That also happens if this program is
/// interrupted or killed. Without a shell there is no group, and only the command's own process is ended.
struct Group(Option<Child>);

impl Group {
    #[cfg(unix)]
    fn around(command: &mut Command) -> Group {
        use std::os::unix::process::CommandExt;
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "read line; kill -s KILL -- -$$"]).process_group(0);
        let leader =
            shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().ok();
        if let Some(id) = leader.as_ref().and_then(|it| i32::try_from(it.id()).ok()) {
            command.process_group(id);
        }
        Group(leader)
    }

    #[cfg(not(unix))]
    fn around(_: &mut Command) -> Group {
        Group(None)
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        if let Some(leader) = &mut self.0 {
            // `wait` closes the leader's standard input first.
            let _ = leader.wait();
        }
    }
}
