//! The harness and the limits around a learner's JavaScript. The tables in `tests/data/custom/` hold code with its expected fault.

use quorarium_core::catalog::own_node::quickjs::compile;
use quorarium_engine::protocol::code::Fault;
use serde_json::{Value, json};

const DECLARE: &str = r#"{"input":{"kind":"declare"}}"#;
const START: &str =
    r#"{"id":"A","peers":["B","C"],"state":null,"input":{"kind":"start","saved":null}}"#;

/// A node whose handler `start` has the given body, which begins on line 2.
fn node(body: &str) -> String {
    format!(
        "function start(node, saved) {{\n{body}\n}}\nconst messages = ['Ping'], timers = ['tick'];\n\
         function onTimer() {{}}\nfunction onMessage() {{}}\nfunction onRequest() {{}}\n"
    )
}

fn ask(source: &str, question: &str) -> Result<Value, Fault> {
    let code = compile(source)?;
    code.step(DECLARE)?;
    Ok(serde_json::from_str(&code.step(question)?).unwrap())
}

fn state_after(body: &str) -> Value {
    ask(&node(body), START).unwrap()["state"].take()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_mistake_is_reported_with_its_line() {
    let mut wrong = Vec::new();
    for case in include_str!("../../data/custom/mistakes.txt").split("\n\n").skip(1) {
        let (body, message) = case.trim_end().rsplit_once("\n=> ").unwrap();
        let line = (2..).zip(body.lines()).find(|(_, line)| line.ends_with("// here")).unwrap().0;
        let found = ask(&node(body), START);
        if !found.as_ref().is_err_and(|fault| {
            fault.message.starts_with(message) && fault.line == Some(line) && fault.is_repeatable
        }) {
            wrong.push(format!("{case}\nexpected line {line}, but got {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn a_declaration_that_is_missing_or_wrong_is_named() {
    let fault =
        |from: &str, to: &str| ask(&node("").replace(from, to), START).unwrap_err().to_string();
    for (from, to, expected) in [
        (
            "onTimer",
            "ontimer",
            "The handler onTimer is missing. Add: function onTimer(node, timer) {}",
        ),
        ("timers", "clocks", "The code does not declare its timers."),
        ("['Ping']", "'Ping'", "line 4: messages must be an array of strings"),
        (
            "function onTimer() {}",
            "const onTimer = 3;",
            "line 5: onTimer must be a function, but it is 3.",
        ),
        ("function onMessage", "async function onMessage", "line 6: onMessage cannot be async"),
        ("function onRequest", "function* onRequest", "line 7: onRequest cannot be a generator"),
        ("onRequest() {}", "onRequest() {", "line 7: SyntaxError: the code ends too early."),
        ("function onTimer", "const first = [][0].term;\nfunction onTimer", "line 5: TypeError"),
        ("function onTimer", "return;\nfunction onTimer", "line 5: SyntaxError"),
    ] {
        let found = fault(from, to);
        assert!(found.starts_with(expected), "{found}");
    }
    let long = compile(&node(&"// padding\n".repeat(7000))).err().unwrap();
    assert_eq!(long.message, "The code is 76 KB long, but the limit is 64 KB.");
}

#[test]
fn effects_are_copied_at_the_call_and_traced_to_their_lines() {
    let source = node(
        "const message = { type: 'Ping', log: [1] };\r\n\
         const ping = to => node.send(to, message);\r\
         ping('B');\n\
         node.save(message.log);\n\
         message.log.push(2);\n\
         node.setTimer('tick', 5);\n\
         node.cancelTimer('tick');\n\
         node.apply('x=1', { answer: true });\n\
         node.apply(null);\n\
         node.redirect('x=2');\n\
         console.log('<b>', node.id, new Set(node.peers));\n\
         node.state = message;",
    );
    let mut expected = json!({
        "state": { "type": "Ping", "log": [1, 2] },
        "effects": [
            { "do": "send", "to": "B", "message": { "type": "Ping", "log": [1] }, "lines": [3, 4] },
            { "do": "save", "value": [1], "lines": [5] },
            { "do": "setTimer", "timer": "tick", "min": 5, "max": 5, "lines": [7] },
            { "do": "cancelTimer", "timer": "tick", "lines": [8] },
            { "do": "apply", "command": "x=1", "answer": true, "lines": [9] },
            { "do": "apply", "command": null, "answer": false, "lines": [10] },
            { "do": "redirect", "command": "x=2", "leader": null, "lines": [11] },
            { "do": "note", "text": "<b> A [\"B\",\"C\"]", "lines": [12] },
        ],
        "handler": [1, 14],
    });
    assert_eq!(ask(&source, &START.replace("}}", "},\"trace\":true}")).unwrap(), expected);
    expected.as_object_mut().unwrap().remove("handler");
    for effect in expected["effects"].as_array_mut().unwrap() {
        effect.as_object_mut().unwrap().remove("lines");
    }
    assert_eq!(ask(&source, START).unwrap(), expected);
}

#[test]
fn ordinary_code_works_although_the_built_ins_are_frozen() {
    let state = state_after(
        "const entry = {};
         entry.toString = () => 'entry';
         class Stale extends Error { constructor() { super(); this.name = 'Stale'; this.message = 'old term'; } }
         function Old() {}
         Old.prototype = Object.create(Error.prototype);
         Old.prototype.constructor = Old;
         function* twice(x) { yield x; yield x; }
         const counts = {};
         counts.constructor = 1;
         const { note } = node;
         note(node);
         node.state.all = [`${entry}`, `${new Stale()}`, ...twice(1), counts, [3, 1, 2].toSorted().at(-1), new Set([1, 1]).size];",
    );
    assert_eq!(state["all"], json!(["entry", "Stale: old term", 1, 1, { "constructor": 1 }, 3, 1]));
}

#[test]
fn code_finds_nothing_of_its_host() {
    let names = "fetch document window self std os require process print localStorage indexedDB XMLHttpRequest WebAssembly \
                 WeakRef FinalizationRegistry SharedArrayBuffer Atomics queueMicrotask respond effects source evaluate";
    let types = names.split(' ').map(|name| format!("{name}: typeof {name}")).collect::<Vec<_>>();
    let state = state_after(&format!("node.state = {{ {} }};", types.join(", ")));
    for name in names.split(' ') {
        assert_eq!(state[name], "undefined", "{name}");
    }
}

#[test]
fn nothing_that_outlives_a_step_can_be_changed() {
    let source = node(include_str!("../../data/custom/hidden-state.txt"));
    let code = compile(&source).unwrap();
    let first: Value = serde_json::from_str(&code.step(START).unwrap()).unwrap();
    assert_eq!(first["state"]["changeable"], json!([]));
    assert!(first["state"]["visited"].as_u64().unwrap() > 500, "{first}");
    assert_eq!(serde_json::from_str::<Value>(&code.step(START).unwrap()).unwrap(), first);
}

#[test]
fn the_top_level_runs_again_for_every_step() {
    let source = node(
        "start.calls = (start.calls ?? 0) + 1; node.state = { steps: ++steps, calls: start.calls };",
    );
    let code = compile(&format!("let steps = 0; {source}")).unwrap();
    for _ in 0..2 {
        let answer: Value = serde_json::from_str(&code.step(START).unwrap()).unwrap();
        assert_eq!(answer["state"], json!({ "steps": 1, "calls": 1 }));
    }
}

#[test]
fn a_top_level_variable_is_named_if_a_step_changes_it() {
    for (top, body, expected) in [
        ("let votes = 0;", "votes++;", Some("votes")),
        ("var a = [1, 2],\n  leader", "leader = node.id;", Some("leader")),
        ("const seen = new Set()", "seen.add(node.id);", Some("seen")),
        ("const all = { votes: new Map() };", "all.votes.set(1, 2);", Some("all")),
        ("let state;", "state = node.state;", Some("state")),
        ("let votes = 0;", "let votes = 1; votes++;", None),
        ("const LIMITS = { batch: 8 }, f = x => x; let unused;", "f(LIMITS.batch);", None),
        ("const text = /[(]let if = /; // let votes", "node.note(text);", None),
        ("const table = new ArrayBuffer(2e7); let n = 0;", "node.note(n);", None),
        ("const text = / let if = /;", "node.note(text);", None),
    ] {
        let answer = ask(&format!("{top}\n{}", node(body)), START).unwrap();
        assert_eq!(answer["lost"].as_str(), expected, "{top} {body}");
    }
}

#[test]
fn what_the_console_prints_becomes_a_note() {
    let body = "console.assert(true, 'fine'); console.assert(0, 'term', 2); console.table([{ a: 1 }]);
                console.group('votes'); console.groupEnd(); console.dir(node.peers); console.time('step');";
    let answer = ask(&node(body), START).unwrap();
    let effects = answer["effects"].as_array().unwrap();
    assert_eq!(
        Vec::from_iter(effects.iter().map(|it| it["text"].as_str().unwrap())),
        [
            "Assertion failed: term 2",
            r#"[{"a":1}]"#,
            "votes",
            r#"["B","C"]"#,
            "console.time does nothing, because a node has no clock."
        ]
    );
}

/// The harness keeps the start of a long log between steps, except for code that has a `try`.
#[test]
fn a_long_log_gets_the_same_answers_whether_or_not_its_entries_are_kept() {
    let changes = [
        "",
        "log.push({ term: 9, command: 'new' }); node.save({ term: 1, log });",
        "log.length = 16;",
        "log.length = 0;",
        "log.splice(11, 1);",
        "log.reverse();",
        "log[20] = { term: 2 };",
        "log[3] = log[4]; node.save(log);",
        "node.state = { before: { log }, log: [...log], after: '\"log\":[0.5,' };",
        "node.state = { other: { log: [1] }, log };",
        "node.send('B', { type: 'Ping', log: log.slice(0, 30) });",
        "node.state.found = log.indexOf(log[17]);",
        "log[2].term++;",
        "log[2].acks.push('C');",
        "delete log[5];",
        "log.extra = 1;",
        "log.push(undefined);",
        "log.unshift(0.5);",
    ];
    let entry = |index: u32| json!({ "term": index / 20, "command": "\"é\"", "acks": ["B"] });
    for change in changes {
        let run = |comment: &str| {
            let source = node(&format!("const {{ log }} = node.state;\n{change} // {comment}"));
            let code = compile(&source).unwrap();
            [0..41, 0..41, 0..48, 0..17, 3..44, 0..41].map(|indexes| {
                let state = json!({ "log": Vec::from_iter(indexes.map(entry)), "term": 1 });
                code.step(&START.replacen("null", &state.to_string(), 1))
            })
        };
        assert_eq!(run(""), run("try {"), "{change}");
    }
}

/// The depths are those that the page's interpreter reaches.
#[test]
fn the_command_line_allows_every_recursion_that_the_page_allows() {
    let plain = "const down = n => (n ? down(n - 1) + 1 : 0); node.state.depth = down(740);";
    assert_eq!(state_after(plain)["depth"], 740);
    state_after("const down = n => n && [1].forEach(() => down(n - 1)); down(213);");
}

#[test]
fn a_limit_does_not_affect_later_steps_or_other_code() {
    let other = compile(&node("node.state.other = true;")).unwrap();
    let code = compile(&node(
        "if (saved === 'loop') for (;;);
         if (saved === 'stack') start(node, saved);
         if (saved === 'memory') for (const all = []; ; ) all.push(new ArrayBuffer(1e6));
         if (saved === 'long') for (let i = 0; i < 100000; i++);",
    ))
    .unwrap();
    let with = |saved: &str| code.step(&START.replace("null}", &format!("\"{saved}\"}}")));
    for (limit, line) in [("loop", 2), ("stack", 3), ("memory", 4)] {
        let fault = with(limit).unwrap_err();
        assert_eq!(fault.line, Some(line), "{fault}");
        assert!(with("nothing").is_ok() && with("long").is_ok());
        assert_eq!(with(limit), Err(fault));
        assert!(other.step(START).unwrap().contains("other"));
    }
}

#[test]
fn the_stack_limit_is_the_same_at_every_depth_of_the_caller() {
    fn deep_inside<T>(levels: u32, call: &dyn Fn() -> T) -> T {
        let frame = std::hint::black_box([0u8; 50_000]);
        let result = if levels == 0 { call() } else { deep_inside(levels - 1, call) };
        std::hint::black_box(&frame);
        result
    }
    let source = node("const down = n => (n ? down(n - 1) + 1 : 0); node.state.depth = down(300);");
    let code = deep_inside(6, &|| compile(&source).unwrap());
    for levels in [0, 6, 10, 0] {
        assert!(deep_inside(levels, &|| code.step(START)).unwrap().contains("300"));
    }
}

#[test]
#[ignore = "it waits for the limit on the wall clock: cargo xtask test --only find"]
fn a_loop_around_a_slow_built_in_is_unfinished() {
    let fault = ask(&node("const all = Array(500000).fill(0);\nfor (;;) all.indexOf(1);"), START)
        .unwrap_err();
    assert!(!fault.is_repeatable && fault.line.is_none(), "{fault}");
}
