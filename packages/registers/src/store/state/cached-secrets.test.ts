import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { Secrets } from "../secrets/secrets.ts";
import { batchAndCacheReads } from "./cached-secrets.ts";

/** Each hash stands for its own text in capitals, except "erased" and "damaged". */
function startReading(): { open: Secrets["decryptAll"]; asked: string[][] } {
  const asked: string[][] = [];
  const open = batchAndCacheReads(async (digests) => {
    asked.push([...digests]);
    if (asked.at(-1)?.includes("damaged")) throw new AttestryError("UNAVAILABLE_MISMATCH", "A value is damaged.");
    return (hash) =>
      hash === "erased" ? undefined : { salt: new Uint8Array(), field: "name", value: hash.toUpperCase() };
  });
  return { open, asked };
}

test("simultaneous reads become one, and each gets only the values that it asked for", async () => {
  const { open, asked } = startReading();
  const [first, second] = await Promise.all([open(["ana"]), open(["ben", "erased"])]);
  assert.deepEqual(asked, [["ana", "ben", "erased"]]);
  assert.deepEqual([first("ana")?.value, first("ben"), second("ben")?.value], ["ANA", undefined, "BEN"]);
});

test("a value is decrypted once, but an absent one is checked again, since another record may require it", async () => {
  const { open, asked } = startReading();
  await open(["ana", "erased"]);
  assert.equal((await open(["ana", "erased"]))("ana")?.value, "ANA");
  assert.deepEqual(asked, [["ana", "erased"], ["erased"]]);
});

test("a damaged value fails only the read that asked for it", async () => {
  const { open } = startReading();
  const [intact, damaged] = [open(["ana"]), open(["ben", "damaged"])];
  await assert.rejects(damaged, { code: "UNAVAILABLE_MISMATCH" });
  assert.equal((await intact)("ana")?.value, "ANA");
});
