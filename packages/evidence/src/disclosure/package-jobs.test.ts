// Long work that a client follows by repeating its request, and work in batches.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createPackageJobs } from "./package-jobs.ts";

/** Jobs that end when the test says so. */
function setUp(t: TestContext) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const jobs = createPackageJobs({ peers: undefined, secret: "a secret" });
  const started: (PromiseWithResolvers<void> & { readonly signal: AbortSignal })[] = [];
  /** The answer after a second: the progress, undefined, or the error. */
  async function follow(id: string): Promise<unknown> {
    let answer: unknown = "no answer";
    const keep = (value: unknown): void => {
      answer = value;
    };
    const following = jobs.startOrPoll(id, (progress, signal) => {
      const job = { ...Promise.withResolvers<void>(), signal };
      progress.size = started.push(job);
      return job.promise;
    });
    following.then(keep, keep);
    await nextTurn();
    t.mock.timers.tick(1000);
    await nextTurn();
    return answer;
  }
  return { jobs, started, follow };
}

test("a repeated request follows the running job, which is forgotten when it ends", async (t) => {
  const { jobs, started, follow } = setUp(t);
  const progress = { read: 0, size: 1 };
  assert.deepEqual([await follow("a"), await follow("a"), await jobs.has("a")], [progress, progress, true]);
  const last = follow("a");
  started[0]?.resolve();
  assert.deepEqual([await last, await jobs.has("a"), started.length], [undefined, false, 1]);
});

for (const end of ["resolve", "reject"] as const)
  test(`a fifth job is refused until one of four ends by "${end}"`, async (t) => {
    const { jobs, started, follow } = setUp(t);
    for (const id of "abcd") await follow(id);
    await assert.rejects(
      jobs.startOrPoll("e", async () => {}),
      { code: "PUSHBACK" },
    );
    assert.deepEqual([await jobs.has("e"), await follow("d")], [false, { read: 0, size: 4 }]);
    started[0]?.[end](undefined);
    await nextTurn();
    assert.deepEqual(await follow("e"), { read: 0, size: 5 });
  });

test("a failure is told to the next request, and the one after starts anew", async (t) => {
  const { jobs, started, follow } = setUp(t);
  await follow("a");
  started[0]?.reject("the disk is full");
  await nextTurn();
  assert.deepEqual([await follow("a"), await follow("a")], ["the disk is full", { read: 0, size: 2 }]);
  t.mock.timers.tick(60_000);
  assert.ok(await jobs.has("a"), "the new job is not forgotten with the old one");
});

test("a failure that nobody asks for is forgotten after a minute", async (t) => {
  const { jobs, started, follow } = setUp(t);
  await follow("a");
  started[0]?.reject("the disk is full");
  await nextTurn();
  t.mock.timers.tick(59_999);
  assert.ok(await jobs.has("a"));
  t.mock.timers.tick(1);
  assert.ok(!(await jobs.has("a")));
});

test("closing aborts the jobs, and waits for all of them", async (t) => {
  const { jobs, started, follow } = setUp(t);
  for (const id of "ab") await follow(id);
  const closed = jobs.close().then(() => "closed");
  for (const job of started) {
    assert.equal(job.signal.reason?.code, "UNAVAILABLE_STOPPING");
    assert.equal(await Promise.race([closed, nextTurn("open")]), "open");
    job.reject(job.signal.reason);
  }
  assert.equal(await Promise.race([closed, nextTurn("open")]), "closed");
});

test("another notary knows of a job before its work begins, and forgets it with its notary", async () => {
  const rows = new Map<string, unknown>();
  function startNotary(name: string) {
    let readOwn = (): unknown => undefined;
    let others: unknown[] = [];
    const peers = {
      publish(_topic: string, read: () => unknown) {
        readOwn = read;
      },
      readPublished: <T>() => others as T[],
      async sendHeartbeat() {
        others = [...rows].flatMap(([owner, row]) => (owner === name ? [] : [row]));
        rows.set(name, readOwn());
      },
    };
    return createPackageJobs({ peers, secret: "a secret" });
  }
  const [packer, leader] = [startNotary("packer"), startNotary("leader")];
  await packer.startOrPoll("a", async () => {
    assert.equal(await leader.has("a"), true);
    assert.equal(await leader.has("b"), false);
    rows.delete("packer");
    assert.equal(await leader.has("a"), false);
  });
});
