//! Every action that the search finds. A new control that a reader may look for needs a row here.

use super::{Action, Needs};
use crate::web::site::STORY;
use quorarium_engine::translation::msg;

const PRESENTATION: &str = "#/lab/raft?scenario=lecture-elections&present=1";

/// The defaults of a row.
const IN_A_LAB: Action = Action {
    title: "",
    how: "",
    phrases: "",
    needs: Needs::Cluster,
    does: "",
    control: "",
    address: "#/lab/raft",
};

pub static ACTIONS: &[Action] = &[
    // Playback
    Action {
        title: msg!("Play or pause"),
        how: msg!("Click the round button in the bottom bar, or press Space."),
        phrases: "play the animation, pause the animation, pause the simulation, start the simulation, stop the simulation, \
            stop the animation, run the simulation, resume playback, play, pause playback, freeze the picture",
        needs: Needs::Playback,
        does: "play",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Slow down the animation"),
        how: msg!("Click the speed in the bottom bar and choose ½× or ¼×, or press the minus key."),
        phrases: "slow down, slower, slow motion, slow down playback, slow down the simulation, playback speed, change the \
            speed, reduce the speed, make it slower, too fast, animation is too fast, it moves too fast, it runs too \
            fast, I cannot keep up",
        needs: Needs::Playback,
        does: "slower",
        control: ".speed > span",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Speed up the animation"),
        how: msg!("Click the speed in the bottom bar and choose up to 16×, or press the plus key."),
        phrases: "speed up, faster, fast forward, speed up playback, speed up the simulation, increase the speed, make it \
            faster, animation is too slow, skip the waiting, it takes too long",
        needs: Needs::Playback,
        does: "faster",
        control: ".speed > span",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Step forward"),
        how: msg!("Click the button to the right of Play, or press the right arrow key."),
        phrases: "next step, step by step, single step, step through the run, advance one step, one step at a time, next \
            event",
        needs: Needs::Playback,
        does: "step",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Skip to the next key moment"),
        how: msg!("Click the second button to the right of Play."),
        phrases: "skip, skip ahead, next key moment, jump to the next decision",
        does: "skip",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Undo, or step back"),
        how: msg!(
            "Click the button to the left of Play, or press the left arrow key. You can also drag along the timeline."
        ),
        phrases: "undo, step back, go back, rewind, previous step, undo my last action, undo a crash, take back, revert, go \
            back in time, time travel, redo, ctrl z, one step back, cancel my mistake",
        needs: Needs::Playback,
        does: "back",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Go to the first step"),
        how: msg!("Press Home, or click the left end of the timeline."),
        phrases: "go to the beginning, rewind to the start, back to the start, replay from the start, watch again, jump to a \
            step, scrub the timeline",
        needs: Needs::Playback,
        does: "seek 0",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Go to the last step"),
        how: msg!("Press End, or click the right end of the timeline."),
        phrases: "go to the end, skip to the end, jump to the end",
        needs: Needs::Playback,
        does: "end",
        ..IN_A_LAB
    },
    // Nodes
    Action {
        title: msg!("Crash a node"),
        how: msg!(
            "Click Crash in the bottom bar to crash the leader. For another node, click it and press K."
        ),
        phrases: "crash the leader, crash a follower, kill a node, stop a node, shut down a node, turn off a node, power off \
            a node, take a node offline, take down a node, break a node, simulate a failure, inject a fault, knock out \
            a node, make a node fail, make the leader fail, terminate a process",
        does: "do crash {name}",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Restart a node"),
        how: msg!("Click Heal in the bottom bar, or click the crashed node and press K."),
        phrases: "revive a node, bring a node back, recover a crashed node, restart the leader, turn a node back on, \
            resurrect a node, bring a node online, wake up a node, start a dead node again",
        does: "sheet heal",
        control: ".sheet [data-do^='do restart']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Pause a node"),
        how: msg!(
            "Click the node, and then More and Pause. Its messages and timers wait until you resume it."
        ),
        phrases: "freeze a node, suspend a process, pause the leader, resume a node, hang a node, simulate a GC pause",
        does: "open {node}",
        control: ".target [data-do^='do pause']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Isolate a node"),
        how: msg!("Click the node and then Isolate, or press I."),
        phrases: "isolate the leader, cut off a node, unplug a node, cut off the leader",
        does: "open {node}",
        control: ".target [data-do^='do isolate']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Inspect a node"),
        how: msg!("Click the node, or press a key from 1 to 9 and then Enter."),
        phrases: "see a node's state, view variables, inspect the state, look inside a node, select a node, open the \
            inspector, see the log of a node",
        does: "open {node}",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Trigger a timeout"),
        how: msg!("Click a node and then the button of its timer, or press T."),
        phrases: "trigger an election, force an election, start an election, fire a timer, make a node a candidate, send a \
            heartbeat, expire a timer",
        does: "open {node}",
        control: ".target [data-do^='do timeout']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Make a node lie"),
        how: msg!(
            "Click the node, and then More and Make Byzantine. Then click one of its messages to change it."
        ),
        phrases: "make a node byzantine, make a node malicious, add a traitor, make a node equivocate, forge a message, tamper with a message",
        does: "open {node}",
        control: ".target [data-do^='do byzantine']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Wipe a node's disk"),
        how: msg!("Click the node, and then More and Wipe disk."),
        phrases: "erase a disk, delete a node's data, corrupt a disk, destroy a disk, clear the log, erase the stored data, \
            make a node forget",
        does: "open {node}",
        control: ".target [data-do^='do wipe']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change a node's clock speed"),
        how: msg!("Click the node and then More, and drag Clock speed."),
        phrases: "skew a clock, simulate clock drift, slow down a clock, speed up a clock",
        does: "open {node}",
        control: ".target [data-do^='do set clock']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Add a node to the running cluster"),
        how: msg!("Click the leader, and then More and Add."),
        phrases: "add a node, add a member, grow the cluster, promote a learner",
        needs: Needs::Operator,
        does: "open {leader}",
        control: ".target [data-do^='do add']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Remove a node"),
        how: msg!("Click the node, and then More and Remove."),
        phrases: "remove a member, delete a node, shrink the cluster, get rid of a node, kick out a node, take a node out of \
            the cluster",
        needs: Needs::Operator,
        does: "open {follower}",
        control: ".target [data-do^='do remove']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Make a node the leader"),
        how: msg!("Click a follower, and then More and Make leader."),
        phrases: "transfer leadership, change the leader, choose the leader myself, switch the leader, let another node \
            lead, hand over leadership, pick a different leader",
        needs: Needs::Operator,
        does: "open {follower}",
        control: ".target [data-do^='do transfer']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Take a snapshot"),
        how: msg!("Click the node, and then More and Take snapshot."),
        phrases: "compact the log, create a snapshot",
        needs: Needs::Operator,
        does: "open {leader}",
        control: ".target [data-do^='do snapshot']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Save or restore a backup"),
        how: msg!(
            "Click a node, and then More and Save backup. After that, Restore backup is in the same place."
        ),
        phrases: "back up a node, make a backup, restore a backup",
        needs: Needs::Operator,
        does: "open {leader}",
        control: ".target [data-do^='do backup']",
        ..IN_A_LAB
    },
    // Messages and links
    Action {
        title: msg!("Drop a message"),
        how: msg!(
            "Click the message and then Drop, or press X. You can also drag it away from its link."
        ),
        phrases: "lose a message, delete a message, discard a message, block a message, drop a packet, lose a packet, drop a \
            heartbeat, drop a vote, drop an RPC, kill a message, throw away a message, throw away a request, intercept \
            a message, drop a reply, make a message disappear",
        does: "open {message}",
        control: ".target [data-do^='do drop']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Delay a message"),
        how: msg!(
            "Click the message and then Delay, or press L. You can also drag it back toward its sender."
        ),
        phrases: "slow down a message, delay a packet, reorder messages, make a message arrive late",
        does: "open {message}",
        control: ".target [data-do^='do delay']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Hold or release a message"),
        how: msg!("Click the message and then Hold. It stays in flight until you click Release."),
        phrases: "hold a message, hold back a message, release a message, freeze a message, keep a message in flight",
        does: "open {message}",
        control: ".target :is([data-do^='do hold'], [data-do^='do release'])",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Duplicate a message"),
        how: msg!("Click the message and then Duplicate, or press U."),
        phrases: "send a message twice, copy a message, duplicate a packet",
        does: "open {message}",
        control: ".target [data-do^='do duplicate']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Deliver a message now"),
        how: msg!(
            "Click the message and then Deliver, or press D. You can also drag it to its receiver."
        ),
        phrases: "deliver a message, deliver a packet",
        does: "open {message}",
        control: ".target [data-do^='do deliver']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Inspect a message"),
        how: msg!("Click the message to see its fields. View lists all messages in flight."),
        phrases: "see a message's contents, look inside a message, view the fields of an RPC, list the messages in flight, \
            see the payload, show what an RPC contains",
        does: "open {message}",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Cut a link"),
        how: msg!(
            "Click the line between two nodes and choose a direction, or click Partition in the bottom bar."
        ),
        phrases: "break a link, cut a connection, break a connection, disconnect two nodes, sever a link, cut a wire, pull a \
            cable, block traffic, cut one direction, remove a link, stop the messages between two nodes, unplug a \
            network cable, make two nodes unable to talk",
        does: "sheet partition",
        control: ".sheet [data-do^='do cut']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Partition the network"),
        how: msg!("Click Partition in the bottom bar, or drag across the links in the picture."),
        phrases: "split the network, split the cluster, create a partition, make a partition, simulate a network partition, \
            partition the cluster, separate nodes, break the network",
        does: "sheet partition",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Heal the network"),
        how: msg!("Click Heal in the bottom bar."),
        phrases: "heal, heal a partition, repair the network, fix the network, restore a link, reconnect nodes, remove the \
            partition, undo a partition, end the partition, fix everything, join the two sides again, merge the \
            halves, bring the network back",
        does: "sheet heal",
        ..IN_A_LAB
    },
    // Requests
    Action {
        title: msg!("Send a request"),
        how: msg!(
            "Click Write in the bottom bar, which is Propose in Basic Paxos. To type your own command, click a node and press C."
        ),
        phrases: "write a value, send a write, read a value, send a read, propose a value, send a command, submit a client \
            request, put a key, set a key, add a log entry, add data, store a value in the cluster, put x=1, set x to \
            a value, insert data, query a key",
        does: "sheet request",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Open the console"),
        how: msg!(
            "In the etcd, Kubernetes and ZooKeeper labs, click Console in the bottom bar, and type help."
        ),
        phrases: "type a command, open a terminal, open a shell, run etcdctl, run kubectl, run zkCli, console",
        needs: Needs::Service,
        does: "sheet request",
        address: "#/lab/etcd-3",
        ..IN_A_LAB
    },
    // Settings
    Action {
        title: msg!("Change the number of nodes"),
        how: msg!("Click the lab's name in the header. A different size starts a new run."),
        phrases: "change the cluster size, resize the cluster, set the number of servers, more nodes, fewer nodes, \
            make a bigger cluster, make a smaller cluster, run 7 nodes, run 9 nodes, larger cluster, \
            use 3 nodes instead of 5",
        needs: Needs::Lab,
        does: "sheet cluster",
        control: ".sheet [data-do^='set-up cluster']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change the seed"),
        how: msg!(
            "Click the lab's name and then Settings. Another seed gives different random timing."
        ),
        phrases: "set the random seed, randomize the run, try a different run",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet [data-do^='set-up seed']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change the network's latency"),
        how: msg!("Click the lab's name and then Settings, and open Network."),
        phrases: "add latency, set the latency, increase the network delay, slow down the network, simulate a slow network, \
            add lag, add jitter",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet [data-do^='do set latency']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Lose messages at random"),
        how: msg!("Click the lab's name and then Settings, and open Network."),
        phrases: "set the packet loss, add packet loss, simulate message loss, drop random messages, make the network \
            unreliable, simulate a flaky network, make the network lossy",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet [data-do^='do set loss']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change the timeouts"),
        how: msg!("Click the lab's name and then Settings, and open Timers."),
        phrases: "change the election timeout, set the heartbeat interval, adjust the timers, configure timeouts, increase \
            the timeout, shorten the election timeout, lengthen the timeout, make timeouts longer, make timeouts \
            shorter",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet details:has([data-do^='do timers']) .field",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Deliver messages manually"),
        how: msg!(
            "Click the lab's name and then Settings, and open Network. Timers has the same switch."
        ),
        phrases: "manual mode, control the order of messages, trigger timers manually, deliver by hand",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet [data-do^='do network']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change the protocol's options"),
        how: msg!("Click the lab's name and then Settings."),
        phrases: "open the settings, settings, preferences, options, configure the protocol, change parameters, enable \
            PreVote, turn on CheckQuorum, change the disk speed, change the quorum size",
        needs: Needs::Lab,
        does: "sheet settings",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Turn off a rule in this run"),
        how: msg!("Click the lab's name and then Settings, and open a group under Rules."),
        phrases: "disable a rule, switch off a safety check, break the protocol",
        needs: Needs::Lab,
        does: "sheet settings",
        control: ".sheet [data-do^='do rule']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Start a new run"),
        how: msg!("Click the lab's name in the header, and then Reset."),
        phrases: "reset, reset the cluster, reset the simulation, start over, restart the simulation, clear everything, \
            start from scratch, start again, start fresh, new cluster",
        needs: Needs::Lab,
        does: "sheet cluster",
        control: ".sheet [data-do^='reset']",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Open a scenario"),
        how: msg!("Click the lab's name in the header, and then Scenarios."),
        phrases: "load a scenario, load an example, list the scenarios, scenarios, examples, presets, demos",
        needs: Needs::Lab,
        does: "sheet presets",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Create or switch branches"),
        how: msg!(
            "Step back and act, or press B, to start a branch. The lab's name opens the list of branches."
        ),
        phrases: "create a branch, switch branches, fork the run, compare branches, rename a branch, delete a branch, try an \
            alternative, branches",
        needs: Needs::Lab,
        does: "sheet branches",
        ..IN_A_LAB
    },
    // Looking at a run
    Action {
        title: msg!("Explain this step"),
        how: msg!(
            "Click Explain this step under Steps. Why? explains the headline, and a click on a log entry explains that entry."
        ),
        phrases: "explain the last event, see the reason, see the rule, view the source code, cite the paper",
        does: "why step",
        ..IN_A_LAB
    },
    Action {
        title: msg!("List the steps"),
        how: msg!("Open View in the header, and choose List of steps."),
        phrases: "see all events, event log, view the history, see the trace, hide heartbeats, filter events",
        does: "panel steps",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Show the space-time diagram"),
        how: msg!("Open View in the header and choose Space-time, or press V."),
        phrases: "sequence diagram, Lamport diagram, message sequence chart, switch the view, change the view, timeline view",
        does: "view space-time",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Show the clients' calls as bars"),
        how: msg!("Open View in the header, and choose Client history."),
        phrases: "show reads and writes as bars, draw the calls, show a valid order, check the order of reads and writes",
        needs: Needs::Clients,
        does: "client-history",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Show the state as tables"),
        how: msg!("Open View in the header and choose Tables, or press V twice."),
        phrases: "table view, text view, screen reader, accessibility",
        does: "view tables",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Check the invariants"),
        how: msg!("Click the number of invariants below the timeline."),
        phrases: "list the invariants, see the safety checks, check for violations",
        does: "sheet invariants",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Model checker: can this happen?"),
        how: msg!(
            "Open the menu at the right of the header and choose “Can this happen?” to search for a run that makes a condition true."
        ),
        phrases: "explorer, model check this run, explore every schedule, search for a state, check a condition, reachable \
            state",
        needs: Needs::Checker,
        does: "explore open",
        address: "#/lab/raft?ask=",
        ..IN_A_LAB
    },
    // Stories and sharing
    Action {
        title: msg!("Present"),
        how: msg!("Open Teach and choose Present, or press P."),
        phrases: "presenter mode, start a presentation, slideshow, full screen, fullscreen, projector, present this run, \
            make the text bigger",
        needs: Needs::Presenter,
        does: "present",
        address: PRESENTATION,
        ..IN_A_LAB
    },
    Action {
        title: msg!("Open the speaker notes"),
        how: msg!(
            "While you present, press W for the notes, B for a black screen, and Q for a QR code of the link."
        ),
        phrases: "speaker notes, presenter view, second screen, black out the screen, QR code, clicker, presentation remote",
        needs: Needs::Presenter,
        does: "present",
        address: PRESENTATION,
        ..IN_A_LAB
    },
    Action {
        title: msg!("Build a story"),
        how: msg!(
            "Open Teach and choose Story, or press N to add a stop at the current step. Each stop becomes a slide."
        ),
        phrases: "story, story editor, make slides, create slides, make a presentation, create my own lecture, add a stop, \
            add a caption, add a note, annotate a run, ask the class a question, record a demo, add comments to a run, \
            write a narration, make a walkthrough",
        needs: Needs::Lab,
        does: "story stops",
        address: STORY,
        ..IN_A_LAB
    },
    Action {
        title: msg!("Open a story in the lab"),
        how: msg!(
            "While you read a story, click Open in lab to get all of the lab's controls. The story does not change."
        ),
        phrases: "take over, leave the story, exit the story, interact with a story",
        needs: Needs::Control,
        control: ".to-lab",
        address: "#/teach",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Edit the run as text"),
        how: msg!("Open Teach and choose Story, and then As text."),
        phrases: "write my own scenario, create a scenario, edit the script, scenario editor, script a run",
        needs: Needs::Lab,
        does: "story text",
        address: "#/lab/raft?story=text",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Share a link"),
        how: msg!("Click Share in the header, or press S."),
        phrases: "share, copy the link, share this run, send to a friend, send to my students, permalink, copy the URL, \
            bookmark this step, send to a colleague, email this run, give me a URL, post a link",
        needs: Needs::Share,
        does: "sheet share",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Embed this run"),
        how: msg!("Click Share in the header, or press S, and choose Embed."),
        phrases: "embed the current run, copy the embed code",
        needs: Needs::Share,
        does: "sheet share",
        control: ".sheet.share .seg > :nth-child(2)",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Save an image"),
        how: msg!("Click Share in the header, or press S, and choose Image."),
        phrases: "export an image, save a picture, take a screenshot, screenshot, download a PNG, export SVG, copy the \
            diagram, export to Mermaid, print the picture, get a picture for my paper, get a figure for my report, \
            save the diagram",
        needs: Needs::Share,
        does: "sheet share",
        control: ".sheet.share .seg > :nth-last-child(2)",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Save or open a file"),
        how: msg!(
            "Click Share in the header, or press S, and choose Text. You can also drop a file on the page."
        ),
        phrases: "save my run, save my work, save, download the run, export the scenario, open a file, load a file, import a \
            run, upload a scenario",
        needs: Needs::Lab,
        does: "sheet share",
        control: ".sheet.share .seg > :last-child",
        ..IN_A_LAB
    },
    // Lessons, exercises and Multi-Raft
    Action {
        title: msg!("Get a hint"),
        how: msg!("In a lesson or an exercise, click Hint, or press H."),
        phrases: "hint, I am stuck, see the solution, give me the answer",
        needs: Needs::Control,
        control: "[data-do^='guide hint'],[data-do^='write hint']",
        address: "#/learn",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Restart this part of the lesson"),
        how: msg!("In a lesson, press R. N goes to the next part."),
        phrases: "redo the lesson, retry the part, reset the lesson, skip this part",
        needs: Needs::Control,
        control: "[data-do^='guide restart']",
        address: "#/learn",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Hand in a solution"),
        how: msg!(
            "Reach a goal in a lesson, or pass the tests of an exercise, and click Save solution."
        ),
        phrases: "submit my homework, submit my solution, save my solution, turn in an assignment",
        needs: Needs::Control,
        control: "[data-do^='guide save'],[data-do^='write save']",
        address: "#/teach/grading",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Test my code"),
        how: msg!("In Write a node, click Test, or press Ctrl+Enter."),
        phrases: "run the tests, run my code, check my implementation",
        needs: Needs::Control,
        control: "[data-do^='write test']",
        address: "#/write",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Crash a store"),
        how: msg!("In Multi-Raft, click a store and then Crash."),
        phrases: "kill a store, add a store, split a range, move a replica",
        needs: Needs::Control,
        control: ".floor canvas",
        address: "#/multi-raft",
        ..IN_A_LAB
    },
    // Every page
    Action {
        title: msg!("Toggle dark mode"),
        how: msg!("Open the menu at the right of the header, and choose Toggle dark mode."),
        phrases: "dark mode, light mode, night mode, dark theme, light theme, change the theme, switch to dark, change the \
            colors, too bright, dark background, white background, invert the colors",
        needs: Needs::Nothing,
        does: "theme",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Change the language"),
        how: msg!("Open the menu at the right of the header, and choose Language."),
        phrases: "language, switch language, translate, German, Deutsch, Spanish, español, English, Sprache, idioma, French, \
            Chinese, other languages, localization",
        needs: Needs::Nothing,
        does: "sheet language",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Keyboard shortcuts"),
        how: msg!("Press ?, or open the menu at the right of the header."),
        phrases: "shortcuts, hotkeys, key bindings, keyboard, controls, turn off shortcuts, list the keys, control without a \
            mouse",
        needs: Needs::Nothing,
        does: "sheet keys",
        ..IN_A_LAB
    },
    Action {
        title: msg!("Report a problem"),
        how: msg!("Open the menu at the right of the header, and choose Report a problem."),
        phrases: "report a bug, report an issue, give feedback, contact the maintainers",
        needs: Needs::Nothing,
        does: "sheet report",
        ..IN_A_LAB
    },
];
