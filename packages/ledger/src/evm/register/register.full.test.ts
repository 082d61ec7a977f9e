/** Runs the registers' conformance suite against the contract on a real node. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import * as fc from "fast-check";
import { forgeries, tryForgery } from "../../../../core/test-kit/register-forgeries.ts";
import { anyMove, playMoves } from "../../../../core/test-kit/register-generated.ts";
import { histories } from "../../../../core/test-kit/register-histories.ts";
import { ledgerEngine } from "../../../../core/test-kit/register-ledger.ts";
import { firstDay, playHistory, rulesFor, Stage } from "../../../../core/test-kit/register-stage.ts";
import { type RegisterChain, startRegisterChain } from "../../../test-kit/register.ts";

const week = 7 * 86_400;
let started: RegisterChain;
let plays = 0;

before(async () => {
  started = await startRegisterChain(firstDay - week);
});
after(() => started.chain.close());

for (const { title, refused, ...forgery } of forgeries)
  test(`${title}: ${refused}`, async () => {
    const { chain, deploy, open } = started;
    const rules = rulesFor("land", { chainId: chain.chainId, contract: await deploy() });
    assert.equal(await tryForgery(await open(rules), rules, forgery, firstDay + 60 * week * plays++), refused);
  });

/** Creates a separate register in a later year, since a chain's clock never goes back. */
async function createStage(register?: Parameters<typeof rulesFor>[0]): Promise<Stage> {
  const { chain, deploy, open } = started;
  const rules = rulesFor(register, { chainId: chain.chainId, contract: await deploy() });
  return new Stage(ledgerEngine(await open(rules)), rules, firstDay + 60 * week * plays++);
}

for (const history of histories) {
  const { number, title, register } = history;
  test(`history ${number}: ${title}`, async () => playHistory(history, await createStage(register)));
}

test("a sale with four approvals takes at most 150,000 gas", async (t) => {
  const stage = await createStage();
  const answer = "registered";
  await stage.play({ step: "take-over", by: "keeper", change: ["open A 1/1"], answer });
  await stage.play({ step: "transfer", by: "A, B, officer", change: ["A gives B 1/1"], answer });
  await stage.play({ step: "transfer", by: "B, A, officer", change: ["B gives A 1/1"], answer });
  t.diagnostic(`${started.gasUsed} gas`);
  assert.ok(started.gasUsed <= 150_000, `${started.gasUsed} gas`);
});

test("the contract answers generated histories as the engine does, with the same reasons", async () => {
  const answers = new Set<string>();
  await fc.assert(
    fc.property(fc.array(anyMove, { minLength: 8, maxLength: 24 }), async (moves) =>
      playMoves(await createStage(), moves, ({ decision, event }) =>
        answers.add(decision.decision === "register" ? event.step : decision.reason),
      ),
    ),
    { seed: 17, numRuns: 10 },
  );
  const wanted = ["transfer", "charge", "split", "RESTRICTED", "APPROVALS", "EARLIER", "LAPSED"];
  assert.deepEqual(
    wanted.filter((answer) => !answers.has(answer)),
    [],
    "the histories say too little",
  );
});
