import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { openBareFeatures } from "../../../server/test-kit/bare-features.ts";
import { createRequestKeyGuard, type KeyedRequest } from "./request-keys.ts";

const conflict = { code: "CONFLICT_EXISTS" };

test("keys of repeated requests", async (t) => {
  const { access } = await openBareFeatures(t);
  let now = 1_000_000;
  /** Each call has a guard of its own, like another notary of the database, or one that has restarted. */
  const send = (request: Partial<KeyedRequest>, act = async () => "done") =>
    createRequestKeyGuard(access, () => now)(
      { owner: "A", key: "1", route: "/a", body: { x: 1, y: 2 }, ...request },
      act,
    );
  await send({});

  await t.test("are refused with another body or route, before anything is done", async () => {
    for (const change of [{ body: { x: 1, y: 3 } }, { route: "/b" }])
      await assert.rejects(
        send(change, () => assert.fail()),
        conflict,
      );
  });

  await t.test("are accepted with the members in another order, and from another owner", async () => {
    assert.deepEqual([await send({ body: { y: 2, x: 1 } }), await send({ owner: "B", body: {} })], ["done", "done"]);
  });

  await t.test("are free again only if their first request was refused", async () => {
    const fail = (key: string, code: "POLICY_AUTHORITY" | "UNAVAILABLE_LOG") =>
      assert.rejects(
        send({ key }, () => Promise.reject(new AttestryError(code))),
        { code },
      );
    await fail("1", "POLICY_AUTHORITY");
    await fail("2", "UNAVAILABLE_LOG");
    await fail("3", "POLICY_AUTHORITY");
    for (const key of ["1", "2"]) await assert.rejects(send({ key, body: {} }), conflict);
    assert.equal(await send({ key: "3", body: {} }), "done");
  });

  await t.test("are kept for 30 days", async () => {
    now += 30 * 86_400 - 1;
    await assert.rejects(send({ body: {} }), conflict);
    now += 1;
    assert.equal(await send({ body: {} }), "done");
  });
});
