//! The interpreter on the command line: QuickJS, compiled into the program by `rquickjs`.
// The wall clock only ends a step with a fault that is marked as not repeatable.
#![expect(clippy::disallowed_types)]

use super::{HARNESS, MEMORY_BYTES_MAX, MILLISECONDS_MAX, Stop, Stopped, line_in};
use rquickjs::context::EvalOptions;
use rquickjs::{Context, Ctx, Function, Persistent, Runtime};
use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

/// Native stack frames are larger than those in wasm, so this much is needed to allow every recursion that the page's 128 KB allow.
const STACK_BYTES_MAX: usize = 512 * 1024;

pub(super) fn absence() -> Option<&'static str> {
    None
}

/// The interpreter is part of the program, so there is nothing to download.
pub(super) fn load() -> impl Future<Output = Result<(), String>> {
    std::future::ready(Ok(()))
}

/// What the current call may still use.
#[derive(Clone, Copy)]
struct Budget {
    polls: u32,
    started: Instant,
    stop: Option<Stop>,
}

impl Budget {
    fn new(polls: u32) -> Budget {
        Budget { polls, started: Instant::now(), stop: None }
    }

    fn after_poll(self) -> Budget {
        let polls = self.polls.saturating_sub(1);
        let is_late = self.started.elapsed() > Duration::from_millis(MILLISECONDS_MAX.into());
        let stop =
            self.stop.or((polls == 0).then_some(Stop::Polls)).or(is_late.then_some(Stop::Clock));
        Budget { polls, stop, ..self }
    }
}

pub(super) struct Interpreter {
    /// This field comes first because it must be dropped before its runtime.
    respond: Persistent<Function<'static>>,
    context: Context,
    budget: Rc<Cell<Budget>>,
    /// The address from which QuickJS measures the stack.
    stack_top: usize,
}

/// An address near the top of the caller's stack.
fn stack_position() -> usize {
    let marker = 0u8;
    std::ptr::from_ref(std::hint::black_box(&marker)).addr()
}

impl Interpreter {
    pub(super) fn new() -> Result<Interpreter, String> {
        Interpreter::start().map_err(|error| format!("QuickJS could not start: {error}"))
    }

    fn start() -> rquickjs::Result<Interpreter> {
        let stack_top = stack_position();
        let runtime = Runtime::new()?;
        runtime.set_memory_limit(MEMORY_BYTES_MAX as usize);
        let context = Context::full(&runtime)?;
        let respond = context.with(|ctx| {
            let mut options = EvalOptions::default();
            options.filename = Some("harness".into());
            let respond: Function = ctx.eval_with_options(HARNESS, options)?;
            rquickjs::Result::Ok(Persistent::save(&ctx, respond))
        })?;
        let budget = Rc::new(Cell::new(Budget::new(0)));
        let polled = budget.clone();
        runtime.set_interrupt_handler(Some(Box::new(move || {
            polled.set(polled.get().after_poll());
            polled.get().stop.is_some()
        })));
        Ok(Interpreter { respond, context, budget, stack_top })
    }

    pub(super) fn call(&mut self, text: &str, polls: u32) -> Result<String, Stopped> {
        // QuickJS measures the stack from where its runtime was created, but a step may be called from any depth. If the caller is
        // too far above that point, the step is tried again in a new interpreter.
        let stack = (self.stack_top + STACK_BYTES_MAX).saturating_sub(stack_position());
        if stack < STACK_BYTES_MAX / 2 {
            return Err((Stop::Stack, None));
        }
        let runtime = self.context.runtime();
        runtime.set_max_stack_size(stack);
        self.budget.set(Budget::new(polls));
        let reply = self.context.with(|ctx| {
            let reply =
                self.respond.clone().restore(&ctx).and_then(|it| it.call::<_, String>((text,)));
            reply.map_err(|_| line_of_exception(&ctx))
        });
        match (reply, self.budget.get().stop) {
            (reply, Some(stop)) => Err((stop, reply.err().flatten())),
            // The harness catches every exception, unless it has no memory left to report one.
            (Err(line), None) => Err((Stop::Memory, line)),
            (Ok(_), None) if runtime.is_job_pending() => Err((Stop::Job, None)),
            (Ok(reply), None) => Ok(reply),
        }
    }
}

fn line_of_exception(ctx: &Ctx) -> Option<u32> {
    line_in(&ctx.catch().as_exception()?.stack()?)
}
