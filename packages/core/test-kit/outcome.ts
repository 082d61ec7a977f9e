/** For tests: the outcome of an appraisal or a check, as one word. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { isAttestryError } from "../src/index.ts";

/** The error's code, or `accepted`. Any other error is a bug. */
export function codeOf(action: Promise<unknown>): Promise<string> {
  return action.then(
    () => "accepted",
    (error) => (isAttestryError(error) ? error.code : Promise.reject(error)),
  );
}

/** Runs the cases in order, and compares each outcome with its expected code. */
export async function assertOutcomes(cases: Record<string, readonly [string, () => Promise<unknown>]>): Promise<void> {
  for (const [name, [expected, action]] of Object.entries(cases)) assert.equal(await codeOf(action()), expected, name);
}

/** The same bytes with one bit changed. */
export function withChangedByte(bytes: Uint8Array, offset: number): Uint8Array {
  const copy = Uint8Array.from(bytes);
  copy[offset] = (copy[offset] ?? 0) ^ 1;
  return copy;
}

/** Makes WebCrypto unavailable for the rest of the test, as it is on a browser page that is not served over https. */
export function disableWebCrypto(t: TestContext): void {
  t.mock.method(crypto.subtle, "importKey", () => Promise.reject(new Error("WebCrypto is not available.")));
}

/** Expects the error that means "cannot be checked here", which a verdict does not count as a forgery. */
export async function assertUnsupported(action: Promise<unknown>, message: RegExp): Promise<void> {
  await assert.rejects(action, (error) => {
    assert.ok(isAttestryError(error), String(error));
    assert.match(error.message, message);
    assert.equal(error.data["reason"], "unsupported_algorithm");
    return true;
  });
}
