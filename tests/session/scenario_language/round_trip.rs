//! Any scenario that can be built is parsed back unchanged after it has been printed.

use crate::support::sweep;
use proptest::collection::vec;
use proptest::option::of;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use quorarium_core::catalog::words;
use quorarium_core::scenario::command::CommandText;
use quorarium_core::scenario::condition::{Condition, Expr, Literal, Operator, Path, PathSegment};
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::phrase::*;
use quorarium_core::scenario::statement::{Line, Scenario, Statement};
use quorarium_core::scenario::word::{Mode, Switch, Word, check_name};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::COUNTER_MAX;
use quorarium_engine::sim::history::AnnotationKind;

fn name() -> impl Strategy<Value = Word> {
    "[A-Z][A-Za-z0-9]{0,3}"
        .prop_filter("reserved", |name| check_name(name).is_ok())
        .prop_map(Word::new)
}

fn plain() -> impl Strategy<Value = Word> {
    "[a-z]([a-z0-9._-]{0,7}[a-z0-9])?"
        .prop_filter("has a meaning", |word| {
            !["all", "and", "by", "clock", "as", "to", "until"].contains(&word.as_str())
        })
        .prop_map(Word::new)
}

/// An alias such as `zk` is read as the standard name, so it would not come back as it was.
fn protocol() -> impl Strategy<Value = Word> {
    plain().prop_filter("is an alias", |word| words::protocol(&word.text) == word.text)
}

/// A message type has no hyphen, which would make it a second link.
fn message_type() -> impl Strategy<Value = Word> {
    "[A-Z][a-z]{3,8}".prop_map(Word::new)
}

/// The value of an option. It is syntax, so only its standard spelling is read back unchanged.
fn setting() -> impl Strategy<Value = Word> {
    prop_oneof![plain(), "[0-9]{1,3}(ms|%|/s|ms\\.\\.2s)?".prop_map(Word::new)]
}

/// A word for a place where quotation marks are allowed: anything at all.
fn value() -> impl Strategy<Value = Word> {
    prop_oneof![
        plain(),
        "[a-z0-9:=.#|*%()\\[\\]/-]{1,10}".prop_map(Word::new),
        "(config|x=config|1:config)\\([A-C,)]{0,4}".prop_map(Word::new),
        "\\PC{0,12}".prop_map(Word::new)
    ]
}

fn micros() -> impl Strategy<Value = Micros> {
    (0..=10_000_000_u64).prop_map(Micros)
}

fn names() -> impl Strategy<Value = Vec<Word>> {
    vec(name(), 1..=9).prop_map(|mut names| {
        names.sort();
        names.dedup();
        names
    })
}

fn link() -> impl Strategy<Value = Link> {
    let end = || prop_oneof![Just(LinkEnd::Any), name().prop_map(LinkEnd::Node)];
    (end(), end(), any::<bool>()).prop_map(|(from, to, both_ways)| Link { from, to, both_ways })
}

fn selector() -> impl Strategy<Value = Selector> {
    prop_oneof![
        Just(Selector::All),
        (1..u64::MAX).prop_map(Selector::Number),
        (link(), of(message_type()), any::<bool>()).prop_map(|(link, kind, all)| Selector::Link {
            link,
            kind,
            all
        }),
    ]
}

fn command() -> impl Strategy<Value = CommandText> {
    let operation = prop_oneof![
        ("[a-z/]{1,6}", "[a-z0-9:]{1,6}").prop_map(|(key, value)| Operation::Put { key, value }),
        "[a-z/]{1,6}".prop_map(|key| Operation::Get { key }),
        "w[a-z]{1,6}".prop_map(Operation::Word),
        Just(Operation::Noop),
    ];
    let names = names().prop_map(|names| names.into_iter().map(|name| name.text).collect());
    prop_oneof![
        4 => operation.prop_map(CommandText::Operation),
        1 => names.prop_map(CommandText::Config),
    ]
}

fn path() -> impl Strategy<Value = Path> {
    let part = || {
        ("[a-zA-Z][a-zA-Z0-9_-]{0,6}", of("[a-zA-Z0-9./#_-]{1,5}"))
            .prop_map(|(name, index)| PathSegment { name, index })
    };
    let meant = ["and", "or", "not", "within", "cited", "none", "true", "false"];
    let path = (part(), vec(part(), 0..=2)).prop_map(|(head, tail)| Path { head, tail });
    path.prop_filter("has a meaning", move |path| !meant.contains(&path.head.name.as_str()))
}

fn literal() -> impl Strategy<Value = Literal> {
    let bare = prop_oneof![
        "-?[0-9]{1,5}(ms)?",
        "[0-9](\\.[A-Z0-9])?:[a-z]=[a-z0-9]",
        Just("none".to_string()),
        "1:config\\(A,B\\)"
    ];
    prop_oneof![
        bare.prop_map(|text| Literal { text, quoted: false }),
        "\\PC{0,8}".prop_map(|text| Literal { text, quoted: true }),
    ]
}

fn term(counted: Option<BoxedStrategy<Condition>>) -> BoxedStrategy<Expr> {
    let simple = prop_oneof![
        path().prop_map(Expr::Path),
        literal().prop_map(Expr::Literal),
        vec(literal(), 0..4).prop_map(Expr::List),
        "\\PC{0,8}".prop_map(Expr::Holds),
    ];
    match counted {
        Some(counted) => {
            prop_oneof![simple, counted.prop_map(|counted| Expr::Count(Box::new(counted)))].boxed()
        }
        None => simple.boxed(),
    }
}

fn condition_of(term: BoxedStrategy<Expr>) -> BoxedStrategy<Condition> {
    let comparison = (term.clone(), select(Operator::ALL), term)
        .prop_map(|(left, operator, right)| Condition::Compare { left, operator, right });
    let truth = prop_oneof![path().prop_map(Expr::Path), "\\PC{0,8}".prop_map(Expr::Holds)];
    let leaf = prop_oneof![
        comparison,
        truth.prop_map(Condition::Truth),
        plain().prop_map(Condition::Cited)
    ];
    leaf.prop_recursive(4, 16, 3, |inner| {
        prop_oneof![
            vec(inner.clone(), 2..=3).prop_map(Condition::And),
            vec(inner.clone(), 2..=3).prop_map(Condition::Or),
            inner.prop_map(|inner| Condition::Not(Box::new(inner))),
        ]
    })
    .boxed()
}

fn condition() -> BoxedStrategy<Condition> {
    condition_of(term(Some(condition_of(term(None)))))
}

fn set_up() -> impl Strategy<Value = Statement> {
    let given = prop_oneof![
        value().prop_map(GivenValue::Word),
        vec(value(), 0..4).prop_map(GivenValue::List)
    ];
    let values = vec((plain(), given), 1..4).prop_map(|mut values| {
        values.sort_by(|(left, _), (right, _)| left.cmp(right));
        values.dedup_by(|(left, _), (right, _)| left == right);
        values
    });
    prop_oneof![
        any::<u32>().prop_map(Statement::Seed),
        (name(), values).prop_map(|(node, values)| Statement::Given { node, values }),
    ]
}

/// Who runs it: an ordinary scenario's cluster, or what a comparison has instead.
fn runners() -> impl Strategy<Value = Vec<Statement>> {
    let options = vec((plain(), plain()), 0..3).prop_map(|options| {
        let mut options: Vec<(Word, Word)> = options;
        options.sort_by(|(left, _), (right, _)| left.cmp(right));
        options.dedup_by(|(left, _), (right, _)| left == right);
        options
    });
    let column = (cluster(), options)
        .prop_map(|(cluster, options)| Statement::Compare(ColumnSpec { cluster, options }));
    let watch = of(command().prop_map(Statement::Watch));
    let answer = of(proptest::sample::select(quorarium_core::scenario::phrase::Answer::ALL)
        .prop_map(Statement::Answer));
    let comparison = (watch, answer, vec(column, 0..4)).prop_map(|(watch, answer, columns)| {
        watch.into_iter().chain(answer).chain(columns).collect()
    });
    prop_oneof![
        of(cluster()).prop_map(|it| it.map(Statement::Cluster).into_iter().collect()),
        comparison
    ]
}

fn cluster() -> impl Strategy<Value = ClusterSpec> {
    let roles = (0_u8..=9, 0_u8..=9)
        .prop_map(|(a, b)| vec![(Word::new("proposers"), a), (Word::new("acceptors"), b)]);
    let members = prop_oneof![
        (1_u8..=9).prop_map(Members::Size),
        names().prop_map(Members::Names),
        roles.prop_map(Members::Roles)
    ];
    (protocol(), members).prop_map(|(protocol, members)| ClusterSpec { protocol, members })
}

/// Titles and notes take their line as it is.
fn is_free(statement: &Statement) -> bool {
    matches!(statement, Statement::Annotation(..))
}

fn free_text() -> impl Strategy<Value = String> {
    "[^\\s\\pC](\\PC{0,20}[^\\s\\pC])?"
}

fn settings() -> impl Strategy<Value = Statement> {
    let rate = (1..=1_000_000_u32)
        .prop_map(|rate| format!("{}.{:03}", rate / 1_000, rate % 1_000).parse().unwrap());
    prop_oneof![
        (plain(), setting()).prop_map(|(option, value)| Statement::Set { option, value }),
        (name(), rate).prop_map(|(node, rate)| Statement::SetClock { node, rate }),
        (name(), setting())
            .prop_map(|(node, value)| Statement::SetLocal(LocalOption::Disk(node), value)),
        select(Mode::ALL).prop_map(Statement::Timers),
        select(Mode::ALL).prop_map(Statement::Network),
        (select(Switch::ALL), plain()).prop_map(|(switch, rule)| Statement::Rule(switch, rule)),
        (proptest::sample::select(&AnnotationKind::ALL), free_text()).prop_map(|(kind, text)| {
            match kind {
                AnnotationKind::About => Statement::Annotation(kind, "entry 3".to_string()),
                AnnotationKind::Detour => Statement::Annotation(kind, String::new()),
                // These depend on the other lines, so other tests read them back.
                _ if kind.is_drawing() || kind == AnnotationKind::Invite => {
                    Statement::Annotation(AnnotationKind::Note, text)
                }
                _ => Statement::Annotation(kind, text),
            }
        }),
    ]
}

fn groups() -> impl Strategy<Value = Vec<Vec<Word>>> {
    (names(), any::<Index>()).prop_map(|(names, at)| {
        let (left, right) = names.split_at(at.index(names.len()));
        [left, right].into_iter().filter(|group| !group.is_empty()).map(<[Word]>::to_vec).collect()
    })
}

fn moves() -> impl Strategy<Value = Statement> {
    let branch = || "\\PC{1,8}".prop_map(Word::new);
    let acts = prop_oneof![
        (1..=u32::MAX).prop_map(Statement::Step),
        micros().prop_map(Statement::Run),
        (condition(), of(micros()))
            .prop_map(|(condition, within)| Statement::RunUntil { condition, within }),
        (select(MessageVerb::ALL), selector())
            .prop_map(|(verb, messages)| Statement::Message(verb, messages)),
        (selector(), micros()).prop_map(|(messages, by)| Statement::Delay { messages, by }),
        (selector(), plain(), value()).prop_map(|(messages, field, value)| Statement::Change {
            messages,
            field,
            value: GivenValue::Word(value)
        }),
        Just(Statement::Settle),
        (name(), of(plain())).prop_map(|(node, timer)| Statement::Timeout { node, timer }),
        (select(NodeVerb::ALL), name()).prop_map(|(verb, node)| Statement::Node(verb, node)),
        vec(link(), 1..4).prop_map(Statement::Cut),
        vec(link(), 0..3).prop_map(Statement::Heal),
    ];
    let words =
        prop_oneof![
            groups().prop_map(Statement::Partition),
            (command(), of(plain()), of(name()))
                .prop_map(|(command, client, to)| Statement::Request { command, client, to }),
            (name(), value(), of(0..=COUNTER_MAX))
                .prop_map(|(proposer, value, round)| Statement::Propose { proposer, value, round }),
            plain().prop_map(Statement::Retry),
            (name(), names())
                .prop_map(|(leader, followers)| Statement::Elect { leader, followers }),
            names().prop_map(Statement::Reconfigure),
            name().prop_map(Statement::Transfer),
            (
                prop_oneof![
                    name().prop_map(Statement::Transfer),
                    names().prop_map(Statement::Reconfigure)
                ],
                name()
            )
                .prop_map(|(request, to)| Statement::Addressed { request: Box::new(request), to }),
            (branch(), any::<u64>()).prop_map(|(name, at)| Statement::Branch { name, at }),
            (branch(), of(any::<u64>())).prop_map(|(name, at)| Statement::Switch { name, at }),
            (select(CheckVerb::ALL), condition())
                .prop_map(|(verb, condition)| Statement::Check(verb, condition)),
        ];
    prop_oneof![acts, words, settings()]
}

fn line(statement: Option<Statement>, comment: Option<String>) -> Line {
    let takes_all = matches!(statement, Some(Statement::Annotation(..)));
    Line { number: 0, statement, comment: comment.filter(|_| !takes_all) }
}

fn scenario() -> impl Strategy<Value = Scenario> {
    let comment = || of("( \\PC{0,10}[^\\s\\pC])?");
    let set_up = vec((of(prop_oneof![set_up(), settings()]), comment()), 0..4);
    let moves = vec((of(moves()), comment()), 0..8);
    let for_one = (any::<bool>(), protocol());
    (runners(), for_one, set_up, moves).prop_map(
        |(runners, (is_for_one, protocol), set_up, moves)| {
            let is_comparison = !runners.iter().any(|it| matches!(it, Statement::Cluster(_)));
            let lines =
                set_up.into_iter().chain(moves).map(|(statement, comment)| match statement {
                    Some(statement) if is_for_one && is_comparison && !is_free(&statement) => {
                        let (protocol, statement) = (protocol.clone(), Box::new(statement));
                        (Some(Statement::In { protocol, statement }), comment)
                    }
                    _ => (statement, comment),
                });
            let lines = lines.map(|(statement, comment)| line(statement, comment));
            let runners = runners.into_iter().map(|runner| line(Some(runner), None));
            Scenario { lines: runners.chain(lines).collect(), section: None }
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: sweep::scaled(1_000), failure_persistence: None, max_shrink_iters: 2_000, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "a sweep: cargo xtask sweep"]
    fn what_is_printed_is_read_back(scenario in scenario()) {
        let text = scenario.to_string();
        let read = parse(&text);
        prop_assert!(read.is_ok(), "{text}\n{read:?}");
        let read = read.unwrap();
        prop_assert_eq!(&read, &scenario, "{}", text);
        prop_assert_eq!(read.to_string(), text);
    }
}
