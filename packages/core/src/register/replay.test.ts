import assert from "node:assert/strict";
import { test } from "node:test";
import { type Played, playMoves } from "../../test-kit/register-generated.ts";
import { recording } from "../../test-kit/register-recording.ts";
import { Stage } from "../../test-kit/register-stage.ts";
import { createReplay, type Replay } from "./replay.ts";

async function replayed(stage: Stage, steps: readonly Uint8Array[]): Promise<Replay> {
  const replay = createReplay([stage.rules]);
  for (const step of steps) await replay.add(step);
  return replay;
}

test("replaying the registered steps gives the same records, whichever steps had to wait", async () => {
  const { engine, steps } = recording();
  let last: Played | undefined;
  const moves = Array.from({ length: 60 }, (_, at) => ({
    what: at * 7,
    who: [at * 3, at * 5 + 1, at * 11] as const,
    share: [1, 2] as const,
    record: at,
    signing: 3,
    days: at % 4 === 0 ? 16 : 0,
  }));
  await playMoves(new Stage(engine), moves, (played) => {
    last = played;
  });
  assert.ok(last !== undefined && steps.length > 10, `${steps.length} steps`);
  assert.deepEqual((await replayed(last.stage, steps)).records, new Map(last.after));
});

test("a sale that waited for a freeze to end is replayed after it", async () => {
  const { engine, steps } = recording();
  const stage = new Stage(engine);
  const answer = "";
  await stage.play({ step: "take-over", by: "keeper", change: ["open A 1/1"], answer });
  const sale = stage.position;
  await stage.play({ step: "transfer", by: "A, officer", change: ["A gives B 1/1"], answer });
  await stage.play({ step: "freeze", by: "X, officer", change: ["add freeze court"], order: "in force", answer });
  await stage.play({ again: sale, by: "B", answer });
  await stage.play({ step: "unfreeze", by: "X, officer", change: ["end freeze court"], order: "in force", answer });
  await stage.play({ again: sale, answer });
  assert.equal(stage.holders(), "B 1/1");
  assert.deepEqual((await replayed(stage, steps)).records, stage.records);
  const [first, second, ...rest] = steps as [Uint8Array, Uint8Array];
  await assert.rejects(replayed(stage, [first, ...rest]), { code: "VERIFY_REGISTER" }, "a step is missing");
  await assert.rejects(replayed(stage, [first, second, second]), { code: "VERIFY_REGISTER" }, "a step comes twice");
});
