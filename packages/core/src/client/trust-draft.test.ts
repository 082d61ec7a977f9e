import assert from "node:assert/strict";
import { test } from "node:test";
import { testWitness } from "../../test-kit/log.ts";
import type { NotaryStatus } from "./index.ts";
import { witnessFieldsOf } from "./trust-draft.ts";

const keyOf = (name: string): string => testWitness(name, 0).verifierKey.text;

/** A name's first letter says who runs the witness. */
function draftQuorum(present: readonly string[], former: readonly string[]): unknown {
  const witnesses = present.map((name) => ({ name, verifierKeys: [keyOf(name)] }));
  const status = { witnesses, formerWitnessKeys: former.map(keyOf) } as unknown as NotaryStatus;
  const byOrganization = Map.groupBy([...present, ...former], (name) => name.charAt(0));
  const runBy = [...byOrganization].map(([organization, signers]) => ({ organization, signers }));
  return witnessFieldsOf(status, runBy)["quorum"];
}

const oneOf = (...members: string[]) => ({ threshold: 1, members });

test("an organization's former names give it no further vote", () => {
  assert.deepEqual(draftQuorum(["b2", "c"], ["b1"]), { threshold: 2, members: [oneOf("b2", "b1"), "c"] });
  assert.deepEqual(draftQuorum(["b", "c"], ["d1", "d2"]), { threshold: 2, members: ["b", "c", oneOf("d1", "d2")] });
});

test("each present witness keeps its vote", () => {
  assert.deepEqual(draftQuorum(["b2", "b3"], ["b1"]), { threshold: 2, members: [oneOf("b2", "b1"), "b3"] });
});

test("the quorum stays a number where no vote can count twice", () => {
  assert.equal(draftQuorum(["b2"], ["b1"]), 1);
  assert.equal(draftQuorum(["b", "c"], ["b", "d"]), 2);
});
