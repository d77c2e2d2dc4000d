// Runs the harness in QuickJS's wasm build and enforces the limits. The other side of this interface is
// `crates/core/src/catalog/own_node/quickjs/page.rs`. QuickJS gets no function of the host, so a node's code cannot reach the page.
import { SHOULD_INTERRUPT, evaluateFunction } from "./context.js";
import { metered } from "./metering.js";

/** An ordinary step takes a fraction of this many milliseconds. */
const SLOW_CALL = 20;

/**
 * Decides how long a call may take. A worker can be ended from outside, so it has only the limit for one call. The page does not
 * respond until its current task ends, so there the slow calls of one task also share twice that limit.
 * @param {number} milliseconds the limit of one call
 */
function timekeeper(milliseconds) {
  let spent = 0;
  let reason = "busy";
  return {
    /**
     * The limit of the next call, and the reason to give if it is exceeded.
     * @param {boolean} isShared false for a call that repeats an earlier one, and so must end in the same way
     */
    next(isShared) {
      const left = isShared ? Math.max(2 * milliseconds - spent, SLOW_CALL) : milliseconds;
      return left < milliseconds ? { limit: left, reason } : { limit: milliseconds, reason: "clock" };
    },

    /** @param {number} duration */
    record(duration) {
      if (duration < SLOW_CALL || !("document" in globalThis)) return;
      if (spent === 0) setTimeout(() => ([spent, reason] = [0, "busy"]));
      spent += duration;
      // The other nodes run the same code, and need not take as long to get stuck in it.
      if (duration > milliseconds) [spent, reason] = [Infinity, "clock"];
    },
  };
}

/**
 * Starts QuickJS and evaluates the harness.
 * @param {Response} response the wasm file
 * @param {string} harness
 * @param {number} memoryBytes
 * @param {number} milliseconds the limit of one call on the wall clock
 */
async function start(response, harness, memoryBytes, milliseconds) {
  const bytes = metered(new Uint8Array(await response.arrayBuffer()), SHOULD_INTERRUPT);
  // In a worker, WebKit sometimes never finishes an asynchronous compilation.
  const module = "document" in globalThis ? await WebAssembly.compile(bytes) : new WebAssembly.Module(bytes);

  const time = timekeeper(milliseconds);
  let pollsLeft = 0;
  let deadline = Infinity;
  let ifLate = "";
  let stop = "";
  // QuickJS polls with its runtime, and the metered loops with 0. Those cannot be asked to stop, so an exception unwinds them.
  const respond = evaluateFunction(module, harness, memoryBytes, runtime => {
    if (runtime) stop ||= --pollsLeft <= 0 ? "polls" : "";
    else if (performance.now() > deadline) throw new Error((stop ||= ifLate));
    return stop !== "";
  });

  /** @param {string} text */
  function callHarness(text) {
    const result = respond.call(text);
    // The harness catches every exception, unless it is interrupted or has no memory left to report one.
    if ("stack" in result) return `?${stop || "memory"}\n${result.stack}`;
    return stop ? `?${stop}\n` : respond.hasPendingJob() ? "?job\n" : result.reply || "?memory\n";
  }

  return {
    reset: respond.reset,

    /**
     * Returns the harness's reply, or `?` with the reason for stopping, a line break and a stack trace. After a stop, `reset`
     * must be called, so nothing has to be freed.
     * @param {string} text
     * @param {number} polls
     * @param {boolean} isRepeat true if the call repeats an earlier one
     */
    call(text, polls, isRepeat) {
      const { limit, reason } = time.next(!isRepeat);
      const started = performance.now();
      [pollsLeft, deadline, ifLate, stop] = [polls, started + limit, reason, ""];
      try {
        return callHarness(text);
      } catch (error) {
        // The browser's own stack can overflow before QuickJS's does, and QuickJS can trap when an allocation fails.
        return `?${stop || (error instanceof WebAssembly.RuntimeError ? "memory" : "stack")}\n`;
      } finally {
        time.record(performance.now() - started);
      }
    },
  };
}

// The build replaces the placeholder with the address of the wasm file.
Object.assign(globalThis, { quorariumQuickJs: { wasm: "{{wasm}}", start } });
