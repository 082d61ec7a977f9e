import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { decodeBase64Url } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { parseStep, partyOf } from "@attestry/core/register";
import { signerOf, startTestServer } from "../../../server/test-kit/notary.ts";
import { runJson, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";
import { applyForStep } from "../library/register-calls.ts";
import { parseEntryEnd, parseOrderEnd } from "./parse-until.ts";

const seconds = (iso: string): number => Date.parse(iso) / 1000;

test("with a date alone, an order ends at the end of that day and an entry at its start; a time is exact", () => {
  assert.equal(parseOrderEnd("2030-12-31"), seconds("2030-12-31T23:59:59Z"));
  assert.equal(parseEntryEnd("2030-12-31"), seconds("2030-12-31T00:00:00Z"));
  for (const end of [parseOrderEnd, parseEntryEnd])
    for (const text of ["2030-12-31T10:30:00.250Z", "2030-12-31 10:30:00 UTC", "2030-12-31T05:30-05:00"])
      assert.equal(end(text), seconds("2030-12-31T10:30:00Z"), text);
});

test("an ambiguous or invalid date is refused", () => {
  for (const end of [parseOrderEnd, parseEntryEnd])
    for (const text of ["01.03.2027", "01/03/2027", "2027-02-30", "12", "2027-03-01T10:00"])
      assert.throws(() => end(text), { code: "USAGE", message: /^--until takes/ }, text);
});

test("a date alone is a day of the agency's time zone", () => {
  assert.equal(parseOrderEnd("2030-03-10", "America/Chicago"), seconds("2030-03-10T23:59:59-05:00"));
  assert.equal(parseEntryEnd("2030-03-10", "America/Chicago"), seconds("2030-03-10T00:00:00-06:00"));
  assert.equal(parseOrderEnd("2030-03-10", "Pacific/Guam"), seconds("2030-03-10T23:59:59+10:00"));
  assert.equal(parseEntryEnd("2030-03-10T00:00Z", "Pacific/Guam"), seconds("2030-03-10T00:00:00Z"));
});

test("the commands and the library sign the day in the notary's zone", async (t) => {
  const home = temporaryHome(t);
  const { url, token } = await startTestServer(t, { timeZone: "America/Chicago" });
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(join(home, "key.pem"), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  const key = signerOf(privateKey);
  const party = partyOf(key.publicKey);
  const registrar = createRegisterClient({ url, token });
  await registrar.proposeOfficials("land", { court: [party] });
  const holders = [{ name: "A. Moreau", key: party, share: [1, 1] as const }];
  await registrar.importRecords("land", { records: ["1", "2", "3"].map((number) => ({ number, holders })) });
  const [until, instrument] = ["2090-01-05", [import.meta.filename]];
  async function run(...args: string[]) {
    const options = ["--until", until, "--instrument", ...instrument, "--key", "key.pem", "--server", url];
    const { code, values, stdout } = await runJson(withYes(["register", ...args, ...options]), { home });
    assert.equal(code, 0, stdout);
    return values[0];
  }
  const order = await run("order", "land", "17/26", "--freeze", "1");
  assert.equal(seconds(order.until), seconds("2090-01-05T23:59:59-06:00"));
  for (const { step } of [
    await run("apply", "land", "2", "charge", "--add", "lease", "--for", party),
    await applyForStep(["land", "3", "charge"], {
      server: url,
      data: home,
      key,
      add: "lease",
      for: party,
      until,
      instrument,
    }),
  ])
    assert.partialDeepStrictEqual(parseStep(decodeBase64Url(step)).change, [
      { until: seconds("2090-01-05T00:00-06:00") },
    ]);
});
