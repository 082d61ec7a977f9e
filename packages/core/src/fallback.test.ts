import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "./errors.ts";
import { fallbackIf, isMissing, isRefusal } from "./fallback.ts";

const systemError = (code: string): Error => Object.assign(new Error(code), { code });
const errors: Readonly<Record<string, unknown>> = {
  absent: systemError("ENOENT"),
  forbidden: systemError("EACCES"),
  broken: systemError("EIO"),
  notFound: new AttestryError("NOT_FOUND"),
  malformed: new AttestryError("MALFORMED_STATEMENT"),
  unreachable: new AttestryError("UNAVAILABLE_SERVER"),
  bug: new TypeError("x is undefined"),
  nothing: undefined,
};

for (const [isExpected, expected] of [
  [isMissing, ["absent", "notFound"]],
  [isRefusal, ["notFound", "malformed"]],
] as const) {
  test(`with ${isExpected.name}, only ${expected.join(" and ")} become the fallback; other errors pass unchanged`, async () => {
    for (const [name, error] of Object.entries(errors)) {
      const [result] = await Promise.allSettled([Promise.reject(error).catch(fallbackIf(isExpected, "none"))]);
      const isFallback = expected.some((one) => one === name);
      const wanted = isFallback ? { status: "fulfilled", value: "none" } : { status: "rejected", reason: error };
      assert.deepEqual(result, wanted, name);
    }
  });
}
