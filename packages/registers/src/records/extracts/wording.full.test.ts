// An extract must not lead its reader to a wrong conclusion.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { createRegisterDataClient } from "@attestry/core/client";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../../test-kit/county.ts";

const skip = spawnSync("pdftotext", ["-v"]).error !== undefined && "needs pdftotext: apt-get install poppler-utils";

test("a declared birth is not in force, and only a public register's extract names pending steps", {
  skip,
}, async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const textOf = async (register: string, number: string): Promise<string> => {
    const { pdf: input } = await county.admin.extract(register, number);
    return spawnSync("pdftotext", ["-", "-"], { input, encoding: "utf8" }).stdout.replaceAll(/\s+/g, " ");
  };
  await county.apply({ about: ["births", "B7", "declare"], change: [opening] }, people.mother, people.clerk);
  assert.match(await textOf("births", "B7"), /^(?!.*In force).*Provisional: declared, not registered/);
  const data = createRegisterDataClient({ url: server.url, token: server.token });
  await assert.rejects(data.credential("births", "B7"), { code: "POLICY_FORBIDDEN" });

  await county.apply({ about: ["births", "B1", "correct-identity"], set: { sex: "female" } }, people.clerk);
  assert.match(await textOf("births", "B1"), /^(?!.*Correction of date).*In force.*Pending Change: application/);
  const loan = { verb: "add", kind: "mortgage", party: people.buyer.party } as const;
  const { application } = await county.apply({ about: ["land", "1", "charge"], change: [loan] }, people.owner);
  assert.match(
    await textOf("land", "1"),
    new RegExp(`One application may still change.*Mortgage or easement: application ${application} of`),
  );
});
