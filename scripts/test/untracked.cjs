// Loaded before every test file. Node's test runner follows each promise to its test, only to know which test to fail
// on an uncaught error. That costs a tenth of all processor time. Here it follows none, and fails the running test.
const hooks = require("node:async_hooks");

const { createHook, executionAsyncId } = hooks;

let blameRunningTest = () => {};

/**
 * Called once for each test file.
 * @param hook the runner's hook; its `init` assigns the given id to a test if the resource is one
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

// The runner keeps the function that it finds when it is loaded.
if (require("node:worker_threads").isMainThread) {
  hooks.createHook = followTestsOnly;
  require("node:test");
  hooks.createHook = createHook;
}
