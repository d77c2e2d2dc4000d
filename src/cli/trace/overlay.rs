//! Finds the lab's test harness, and makes copies of its files that call the recorder. Go's `-overlay` compiles these in place of
//! the originals. Every hook goes into an existing line, so the line numbers in a test's output stay right.

use std::fs;
use std::path::{Path, PathBuf};

const NETWORK: &str = "labrpc/labrpc.go";
const DAEMON_CLIENT: &str = "tester1/daemonclnt.go";

/// The files of the recorder, with their names in the network's package.
const RECORDER: [(&str, &str); 2] = [
    ("labrpc/quorarium_trace.go", include_str!("recorder/events.go")),
    ("labrpc/quorarium_crashes.go", include_str!("recorder/crashes.go")),
];
const RECORDER_OF_DAEMONS: (&str, &str) =
    ("labrpc/quorarium_processes.go", include_str!("recorder/processes.go"));

const BY_HAND: &str = "For another harness, write the trace yourself, with one line of JSON for each event:
  {\"trace\":1,\"servers\":3}
  {\"event\":\"send\",\"us\":980,\"id\":1,\"from\":1,\"to\":0,\"method\":\"RequestVote\",\"args\":{\"Term\":1}}
The page \"Debugging your own Raft\" of the manual has the format. Then run `quorarium trace FILE`.";

/// A text to look for, and what to do with each line that has it.
enum Hook {
    Replace(&'static str, &'static str),
    /// Adds a statement at the start of the block that the line opens.
    Enter(&'static str, &'static str),
    /// Announces the instance that the line creates.
    Make,
}

const OF_NETWORK: &[Hook] = &[
    Hook::Replace("*ClientEnd) Call(", "*ClientEnd) untracedCall("),
    Hook::Enter("*Service) dispatch(methname string", "methname, traceID := traceSplit(methname)"),
    Hook::Replace("function.Call(", "traceHandle(traceID, function, "),
];
const BEGIN: Hook =
    Hook::Replace("labrpc.MakeNetwork()", "labrpc.TraceBegin(t, n, labrpc.MakeNetwork())");
const APPLY: Hook = Hook::Enter("for m := range applyCh", "labrpc.TraceApply(applyCh, m)");

type Layout = &'static [(&'static str, &'static [Hook])];

/// The layouts from 2020 to 2024, and from 2025 on. The first file of each identifies it.
const LAYOUTS: [Layout; 2] = [
    &[(
        "raft/config.go",
        &[
            BEGIN,
            APPLY,
            Hook::Make,
            Hook::Enter("(cfg *config) crash1(i int", "labrpc.TraceCrash(cfg.net, i)"),
        ],
    )],
    &[
        ("raft1/server.go", &[APPLY, Hook::Make]),
        ("tester1/config.go", &[BEGIN]),
        (
            "tester1/group.go",
            &[
                Hook::Enter("(sg *ServerGrp) ShutdownServer(i int", "labrpc.TraceCrash(sg.net, i)"),
                Hook::Enter("(sg *ServerGrp) StartServer(i int", "labrpc.TraceRestart(sg.net, i)"),
            ],
        ),
    ],
];

/// True if a folder with this name holds the student's code in some layout.
pub fn is_students_package(folder: &str) -> bool {
    LAYOUTS.iter().any(|layout| Path::new(layout[0].0).parent() == Some(Path::new(folder)))
}

/// From 2026 on, each server is a process of its own, which must run a build of its program that has the recorder.
const OF_DAEMONS: &[Hook] =
    &[Hook::Replace("path(prog, cwd)", "labrpc.TraceProgram(prog, path(prog, cwd))")];

impl Hook {
    fn anchor(&self) -> &'static str {
        match self {
            Hook::Replace(anchor, _) | Hook::Enter(anchor, _) => anchor,
            Hook::Make => "= Make(",
        }
    }

    /// The new line, if the hook applies to this one.
    fn apply(&self, line: &str) -> Option<String> {
        let code = line.split("//").next()?.trim_end();
        let (before, after) = code.split_once(self.anchor())?;
        Some(match self {
            Hook::Replace(_, new) => format!("{before}{new}{after}"),
            Hook::Enter(_, statement) => format!("{}{{ {statement}", code.strip_suffix('{')?),
            Hook::Make => {
                let [ends, me, _, channel, ..] =
                    Vec::from_iter(after.strip_suffix(')')?.split(','))[..]
                else {
                    return None;
                };
                format!(
                    "traced := labrpc.TraceStart({ends},{me},{channel}); {code}; traced.Serves({})",
                    before.trim_end_matches(':').trim()
                )
            }
        })
    }
}

pub struct Overlay {
    /// The folder that has the lab's packages.
    pub root: PathBuf,
    /// Each file that Go should see, with its text.
    pub files: Vec<(PathBuf, String)>,
    pub has_daemons: bool,
    /// True for the lab of 2020, which builds only without modules.
    pub has_relative_imports: bool,
}

impl Overlay {
    /// The overlay for the lab that a folder belongs to.
    pub fn of(folder: &Path) -> Result<Overlay, String> {
        Overlay::find(folder).map_err(|why| {
            format!("this is not a known layout of MIT's Raft lab: {why}.\n{BY_HAND}")
        })
    }

    fn find(folder: &Path) -> Result<Overlay, String> {
        let mut roots = folder.ancestors().flat_map(|it| [it.to_path_buf(), it.join("src")]);
        let Some(root) = roots.find(|it| it.join(NETWORK).is_file()) else {
            return Err(format!(
                "there is no {NETWORK} or src/{NETWORK} in {} or above it",
                folder.display()
            ));
        };

        // A checkout can hold both layouts, and then the current folder decides.
        let present = LAYOUTS.into_iter().filter(|it| root.join(it[0].0).is_file());
        let Some(layout) = present.max_by_key(|it| root.join(it[0].0).parent() == Some(folder))
        else {
            return Err(format!(
                "{} has neither {} nor {}",
                root.display(),
                LAYOUTS[0][0].0,
                LAYOUTS[1][0].0
            ));
        };

        let has_daemons = layout.len() > 1 && root.join(DAEMON_CLIENT).is_file();
        let recorder = RECORDER.into_iter().chain(has_daemons.then_some(RECORDER_OF_DAEMONS));
        let mut files = Vec::from_iter(recorder.map(|(name, text)| (root.join(name), text.into())));
        let daemons = if has_daemons { &[(DAEMON_CLIENT, OF_DAEMONS)][..] } else { &[] };
        for (name, hooks) in [(NETWORK, OF_NETWORK)].iter().chain(layout).chain(daemons) {
            let path = root.join(name);
            let text = hooked(&path, hooks).map_err(|why| format!("{}: {why}", path.display()))?;
            files.push((path, text));
        }
        let has_relative_imports =
            files.iter().any(|(_, text): &(_, String)| text.contains("\"../labrpc\""));
        Ok(Overlay { root, files, has_daemons, has_relative_imports })
    }
}

fn hooked(path: &Path, hooks: &[Hook]) -> Result<String, String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    if let Some(missing) =
        hooks.iter().find(|hook| text.lines().all(|line| hook.apply(line).is_none()))
    {
        return Err(format!("no line has `{}`", missing.anchor()));
    }
    Ok(text
        .lines()
        .map(|line| {
            hooks.iter().find_map(|it| it.apply(line)).unwrap_or_else(|| line.to_string()) + "\n"
        })
        .collect())
}
