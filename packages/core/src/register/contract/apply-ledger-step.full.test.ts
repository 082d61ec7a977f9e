/**
 * Compares a ledger's decisions, made from its limited data, with the engine's. The contract passes the same tests
 * (packages/ledger).
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { forgeries, tryForgery } from "../../../test-kit/register-forgeries.ts";
import { anyMove, playMoves } from "../../../test-kit/register-generated.ts";
import { createTwin, ledgerEngine } from "../../../test-kit/register-ledger.ts";
import { rulesFor, Stage } from "../../../test-kit/register-stage.ts";

const ledger = { chainId: 1, contract: "5a".repeat(20) };

test("a ledger answers generated histories as the engine does, with the same reasons", async () => {
  const answers = new Map<string, number>();
  await fc.assert(
    fc.property(fc.array(anyMove, { minLength: 8, maxLength: 24 }), (moves) => {
      const stage = new Stage(ledgerEngine(createTwin()), rulesFor("land", ledger));
      return playMoves(stage, moves, ({ decision, event }) => {
        const answer = decision.decision === "register" ? event.step : decision.reason;
        answers.set(answer, (answers.get(answer) ?? 0) + 1);
      });
    }),
    { seed: 17, numRuns: 30 },
  );
  const wanted = ["transfer", "split", "merge", "postpone", "survive", "RESTRICTED", "APPROVALS", "EARLIER", "LAPSED"];
  assert.deepEqual(
    wanted.filter((answer) => (answers.get(answer) ?? 0) < 3),
    [],
    "the histories say too little",
  );
});

for (const { title, refused, ...forgery } of forgeries)
  test(`${title}: ${refused}`, async () => {
    assert.equal(await tryForgery(createTwin(), rulesFor("land", ledger), forgery), refused);
  });
