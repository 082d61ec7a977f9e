// Loaded before every test file. Node's test runner tracks which test created each promise, only to know which test to
// fail on an uncaught error. That costs a tenth of all processor time. This file turns the tracking off, and fails the
// test that is running instead.
const hooks = require("node:async_hooks");

const { createHook, executionAsyncId } = hooks;

let blameRunningTest = () => {};

/**
 * Called once for each test file.
 * @param hook the runner's async hook; its `init` links an async id to the resource, if that resource is a test
 */
function followTestsOnly({ init }) {
  const tests = [];
  const isRunning = ({ parent, hookType, startTime, finished }) => parent && !hookType && startTime && !finished;
  const events = ["uncaughtException", "unhandledRejection"];
  for (const event of events) process.off(event, blameRunningTest);
  blameRunningTest = () => init(executionAsyncId(), "Test", -1, tests.findLast(isRunning));
  for (const event of events) process.prependListener(event, blameRunningTest);
  return createHook({
    trackPromises: false,
    init(id, type, trigger, resource) {
      if (type !== "Test") return;
      tests.push(resource);
      init(id, type, trigger, resource); // so that a suite gets the tests that its function declares
    },
  });
}

// The runner saves `createHook` when it is loaded, so the replacement is needed only during this `require`.
if (require("node:worker_threads").isMainThread) {
  hooks.createHook = followTestsOnly;
  require("node:test");
  hooks.createHook = createHook;
}
