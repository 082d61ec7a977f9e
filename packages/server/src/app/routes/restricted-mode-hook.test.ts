import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import Fastify from "fastify";
import type {
  RestrictedModeReason,
  RestrictedModeWatch,
} from "../../../../notary/src/notary/restricted-mode/restricted-mode.ts";
import { addRestrictedModeHook } from "./restricted-mode-hook.ts";

/** The pass that reaches the handler of a route that a closed copy serves. */
async function findPassInHandler(reason: RestrictedModeReason | undefined): Promise<string> {
  const restrictedMode = reason && { reason, since: 0, error: new AttestryError("UNAVAILABLE_STOPPING") };
  await using app = Fastify();
  addRestrictedModeHook(app, { check: async () => restrictedMode } as RestrictedModeWatch, {
    keepOldLog: async () => {},
  });
  app.get("/", { config: { whileClosed: "served" } }, async ({ headers }) => headers["x-attestry-pass"] ?? "none");
  return (await app.inject({ url: "/", headers: { "x-attestry-pass": "a pass" } })).body;
}

for (const reason of ["behind", "restored", "acts-to-repeat"] as const)
  test(`a copy that is closed as "${reason}" ignores a pass, whose key may have lost its right`, async () => {
    assert.equal(await findPassInHandler(reason), "none");
  });

test("an open copy leaves a pass to the route", async () => {
  assert.equal(await findPassInHandler(undefined), "a pass");
});
