// Released verifiers refute no paper of orders that took today's steps, and accept the extract of a frozen title.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { countyAt, createPeople, opening, populate } from "../../../registers/test-kit/county.ts";
import { caption, openCourt, register } from "../../../registers/test-kit/court.ts";
import { hashOf } from "../../../registers/test-kit/register.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { installVerifier, safeReleases } from "../../test-kit/released-verifier.ts";

test("released verifiers call no paper of a court's order invalid", { skip: safeReleases.skip }, async (t) => {
  const home = temporaryHome(t);
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const { admin } = county;
  const court = await openCourt(server, people);
  const freeze = { verb: "link", kind: "freeze", record: "land/1" } as const;
  const set = { ...caption, "last-day": "2090-01-01" };
  const original = await court.take("PO-1", "enter", { change: [opening, freeze], set });
  await court.take("PO-1", "serve", { change: [{ verb: "add", kind: "service" }] }, court.clerk);
  await court.take("PO-1", "extend", { set: { "last-day": "2091-01-01" } });
  await court.take("PO-1", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
  const entry = (await admin.record(register, "PO-1")).entries.at(-1)?.id ?? "";
  await court.take("PO-1", "unseal-record", { change: [{ verb: "end", entry }] });
  await court.take("PO-1", "set-aside");
  assert.equal((await admin.record("land", "1")).steps.at(-1)?.name, "unfreeze");
  await admin.importRecords(register, { records: [{ number: "OLD-1", state: "stayed", holders: [], fields: set }] });
  await court.enter("PO-2", set);
  await court.take("PO-2", "serve", { change: [{ verb: "add", kind: "service" }] }, court.clerk);
  const service = (await admin.record(register, "PO-2")).steps.at(-1)?.application ?? 0;
  const filed = await admin.correctMistake(register, "PO-2", {
    application: service,
    cancel: true,
    reason: "Not served",
  });
  for (const { sign } of [court.judge, court.clerk])
    await county.anybody.approve(register, filed.application, await sign(hashOf(filed)));
  await court.take("PO-2", "set-aside");
  const reinstatement = await court.take("PO-2", "reinstate", { change: [freeze], set: { "last-day": "—" } });
  const papers = {
    "reinstated.pdf": (await admin.extract(register, "PO-2")).pdf,
    "reinstated-copy.pdf": await court.issueCopy("PO-2"),
    "reinstatement.pdf": reinstatement,
    "order.pdf": (await admin.extract(register, "PO-1")).pdf,
    "imported.pdf": (await admin.extract(register, "OLD-1")).pdf,
    "title.pdf": (await admin.extract("land", "1")).pdf,
    "copy.pdf": await court.issueCopy("PO-1"),
    "original.pdf": original,
  };
  for (const [name, bytes] of Object.entries(papers)) writeFileSync(join(home, name), bytes);
  const made = await run(["trust", "new", "--out", "trust.json", "--server", server.url, "--data", server.data], {
    home,
  });
  assert.equal(made.code, 0, made.stderr);
  const names = Object.keys(papers);
  // An order's extract hides its claims in a way that is too new for them.
  const extracts = ["reinstated.pdf", "order.pdf", "imported.pdf"];
  const expected = Object.fromEntries(names.map((name) => [name, extracts.includes(name) ? "incomplete" : "verified"]));
  for (const archive of safeReleases.list()) {
    const verdicts = await installVerifier(archive, home)(names, "--server", server.url);
    assert.deepEqual(verdicts, expected, basename(archive));
  }
});
