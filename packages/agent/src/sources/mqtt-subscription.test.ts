import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { createMessageSorter, subscribeOnlyTo } from "./mqtt-subscription.ts";

type Step = "own" | "old" | "a pause";

/** Delivers one value several times, and returns the deliveries that are recorded. */
async function listWanted(t: TestContext, steps: readonly Step[], topic = "bus/9/gps"): Promise<Step[]> {
  let [nowMs, ownProperties] = [0, {}];
  t.mock.method(performance, "now", () => nowMs);
  const client = {
    subscribeAsync: async (_topic: string, { properties = {} }) => (ownProperties = properties),
    unsubscribeAsync: async () => {},
  };
  await subscribeOnlyTo("bus/9/#", client, { hasIdentifiers: true, memoryPath: join(temporaryFolder(t), "bus.json") });

  const sorter = createMessageSorter("bus/9/#");
  return steps.filter((step) => {
    nowMs += step === "a pause" ? 5000 : 1;
    if (step === "a pause") return false;
    const message = { topic, payload: "21", properties: step === "own" ? ownProperties : {} };
    const kind = sorter.sort(message);
    sorter.noteHandled(message);
    return kind === "wanted";
  });
}

test("a value that was queued before an upgrade does not hide the same value afterward", async (t) => {
  assert.deepEqual(await listWanted(t, ["old", "old", "a pause", "own"]), ["old", "old", "own"]);
});

test("a backlog of a steady value does not hide as many new messages with that value", async (t) => {
  const recorded = await listWanted(t, ["old", "old", "old", "own", "own", "own"]);
  assert.deepEqual(recorded, ["old", "old", "old", "own", "own"]); // the first "own" looks like a copy
});

test("two subscriptions without an identifier add no copies once the recorder's own has delivered", async (t) => {
  const published = ["old", "old", "own"] as const;
  assert.equal((await listWanted(t, ["own", "a pause", ...published, ...published])).length, 3);
});

test("a topic that the broker has rewritten is recorded if the recorder's own subscription delivers it", async (t) => {
  assert.deepEqual(await listWanted(t, ["old", "own"], "depot/bus/9/gps"), ["own"]);
});
