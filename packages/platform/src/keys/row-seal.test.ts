import assert from "node:assert/strict";
import { test } from "node:test";
import { createIssuer } from "../../../server/test-kit/notary.ts";
import { createSeal, createSealCheck, createSealer } from "./row-seal.ts";

test("a seal that was just made or checked passes for no other content, and under no other keys", async () => {
  const [own, other] = [createIssuer().signer, createIssuer().signer];
  const sealer = createSealer(own, [own.publicKey]);
  const seal = await sealer.seal(["row", 1]);
  const foreignSeal = await createSeal(other, ["row", 1]);
  for (const isSealed of [sealer.isSealed, createSealCheck([own.publicKey])])
    for (const _ of ["first", "second"]) {
      assert.equal(await isSealed(["row", 1], seal), true);
      assert.equal(await isSealed(["row", 2], seal), false);
      assert.equal(await isSealed(["row", 1], foreignSeal), false);
    }
  assert.equal(await createSealCheck([other.publicKey])(["row", 1], seal), false);
});
