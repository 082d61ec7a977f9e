// A record's page and the day book hide the same things.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { decodeHex } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer, type TestServer } from "../../../../server/test-kit/notary.ts";
import { edit } from "../../../../server/test-kit/tampering.ts";
import { countyAt } from "../../../test-kit/county.ts";
import { openCourt } from "../../../test-kit/court.ts";
import { clientOf, passOf, tokenWith } from "../../../test-kit/register.ts";
import { daysAgo } from "../../../test-kit/vital.ts";

/** Gives audiences of the register other grants. */
async function setGrants(server: TestServer, register: string, audiences: object) {
  const { admin } = countyAt(server);
  const rules = JSON.parse((await admin.rules(register)).text);
  const visibility = { ...rules.visibility, ...audiences };
  await admin.proposeRules(register, JSON.stringify({ ...rules, visibility, version: rules.version + 1 }));
}

test("a registrar who sees sealed orders only through a judge's key reads none of their values", async (t) => {
  const server = await startTestServer(t);
  await setGrants(server, "court-orders", { officers: ["all"] });
  const token = await tokenWith(server, "registrar");
  const court = await openCourt(server, undefined, token);
  await court.enter("A");
  const both = createRegisterClient({ url: server.url, token, pass: () => passOf(server, court.judge) });
  const readDayBook = async () => JSON.stringify(await both.dayBook("court-orders", { from: daysAgo(2) }));
  assert.match(await readDayBook(), /Quenby/);

  await court.take("A", "seal-record", { change: [{ verb: "add", kind: "seal" }] });

  assert.doesNotMatch(JSON.stringify(await both.record("court-orders", "A")), /Quenby/);
  assert.match(await readDayBook(), /seal-record/);
  assert.doesNotMatch(await readDayBook(), /Quenby/);
});

test("an auditor who is granted names, but no values, reads none of a military discharge", async (t) => {
  const server = await startTestServer(t, { registers: ["instruments"] });
  await setGrants(server, "instruments", { auditors: ["all but values", "names"] });
  const records = ["Deed", "DD214"].map((oldKind) => ({
    number: oldKind,
    holders: [],
    entries: [{ kind: "grantor", name: "Al Roe" }],
    fields: { kind: "other", "old-kind": oldKind, recorded: "2026-01-05" },
  }));
  await countyAt(server).admin.importRecords("instruments", { records });

  const auditor = createRegisterClient({ url: server.url, token: await tokenWith(server, "auditor") });
  assert.match(JSON.stringify(await auditor.record("instruments", "Deed")), /Al Roe/);
  assert.doesNotMatch(JSON.stringify(await auditor.record("instruments", "DD214")), /Al Roe/);
});

test("a damaged value of a sealed order neither reveals the order nor stops the judge's day book", async (t) => {
  const server = await startTestServer(t);
  const { admin, anybody } = countyAt(server);
  const court = await openCourt(server);
  await court.enter("B", { confidential: "existence" });
  await court.take("B", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
  const { digest = "" } =
    (await admin.record("court-orders", "B")).fields.find(({ name }) => name === "confidential") ?? {};

  edit(join(server.data, "registers.db"), "DELETE FROM secrets WHERE digest = ?", decodeHex(digest));

  for (const number of ["B", "unused"])
    await assert.rejects(anybody.record("court-orders", number), { code: "NOT_FOUND" });
  const { lines } = await clientOf(server, court.judge).dayBook("court-orders", { from: daysAgo(2) });
  assert.equal(lines.length, 2);
});
