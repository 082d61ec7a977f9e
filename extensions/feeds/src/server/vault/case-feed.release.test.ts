// A camera vendor's nights: a table, and a folder of recordings with a JSON file for some.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createFeedClient, createVaultClient, type FeedSettings } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import type { FeedMapping } from "@attestry/intake/feed";
import { acceptLink } from "../../../../../packages/notary/test-kit/access/staff.ts";
import { tokenWith } from "../../../../../packages/registers/test-kit/register.ts";
import { findingsOf } from "../../../../../packages/server/test-kit/backup.ts";
import { postJson } from "../../../../../packages/server/test-kit/notary.ts";
import { countsOf, startFeedOffice, writeExport } from "../../../test-kit/server/feeds.ts";

const feed = "cases";
const fields = {
  case: "{ID}",
  title: "{Title}",
  officer: "{Owner}",
  recorded: "{Recorded On}",
  category: "{Category}",
};
const table = {
  file: "nightly-export.csv",
  number: "{File Name}",
  correction: "{Edited}",
  fields,
  files: ["videos/{File Name}.*"],
};
const mapping: FeedMapping = { scope: "full", tables: [table] };
const settings: FeedSettings = { target: "cases", folder: feed, mapping };

interface Row {
  readonly name: string;
  readonly case?: string;
  readonly title?: string;
  readonly recorded?: string;
  readonly category?: string;
  readonly isEdited?: boolean;
  /** Default: its name. */
  readonly content?: string;
  readonly sidecar?: string;
}

const route = JSON.stringify({ type: "Point", coordinates: [-97.2, 32.6] });
const hashOf = (content: string): string => encodeHex(sha256(encodeUtf8(content)));

function exportOf(rows: readonly Row[]): Record<string, string> {
  const lines = rows.map(
    ({ name, title = "Stop", recorded = "2026-12-30T15:05:00-08:00", category = "Arrest", ...row }) =>
      [name, row.case, title, "R. Diaz", recorded, category, row.isEdited ? "yes" : ""].join(),
  );
  const files = rows.flatMap(({ name, content = name, sidecar }) => [
    [`videos/${name}.mp4`, content],
    ...(sidecar === undefined ? [] : [[`videos/${name}.json`, sidecar]]),
  ]);
  const header = "File Name,ID,Title,Owner,Recorded On,Category,Edited";
  return { "nightly-export.csv": [header, ...lines].join("\r\n"), ...Object.fromEntries(files) };
}

async function startDepartment(t: TestContext) {
  const { server, root, admin, registrar } = await startFeedOffice(t);
  const { url } = server;
  const token = await tokenWith(server, "custodian");
  const custodian = createFeedClient({ url, token });
  const vault = createVaultClient({ url, token });
  let nightCount = 0;
  return {
    server,
    admin,
    registrar,
    custodian,
    vault,
    staff: createStaffClient({ url, token: server.token }),
    setUp: async () => custodian.approve(feed, (await admin.propose(feed, settings)).proposed?.proposal ?? ""),
    async deliver(rows: readonly Row[]) {
      writeExport(join(root, feed, `night-${String(++nightCount).padStart(2, "0")}`), exportOf(rows));
      let state = await admin.takeNow(feed);
      while (state.lastNight?.state === "running") state = await admin.takeNow(feed);
      return custodian.getNight(feed, state.lastNight?.id ?? "");
    },
    casesOf: async (content: string) => (await vault.object(hashOf(content))).cases?.map(({ number }) => number) ?? [],
    async findAlarm(number: string) {
      const alarm = (await custodian.listAlarms(feed, { state: "open" })).find((open) => open.number === number);
      return alarm ?? assert.fail(`${number} has no open alarm`);
    },
  };
}

test("a camera vendor's nights", async (t) => {
  const { server, admin, registrar, custodian, vault, setUp, deliver, casesOf, findAlarm } = await startDepartment(t);
  const owner = createVaultClient({ url: server.url, token: server.token });
  await owner.setRecordClass({ name: "felony", retention: "forever" });
  await setUp();
  const countObjects = async () => (await vault.find({ limit: 100 })).objects.length;
  const isLogged = async (content: string) =>
    (await server.notary.find({ digest: sha256(encodeUtf8(content)), limit: 1 })).entries.length > 0;
  const listNames = async (name: string) =>
    (await vault.find({ text: `${name}.mp4` })).objects.map(({ privateName }) => privateName);
  const interview = { name: "Interview_Jane_Roe", case: "26-2", category: "Felony", sidecar: route };
  const first: Row[] = [
    interview,
    { name: "mistagged", case: "26-1" },
    { name: "retagged", case: "26-1" },
    { name: "swapped", case: "26-1" },
    { name: "deleted", case: "26-1" },
    { name: "untagged" },
  ];
  const second: Row[] = [
    { ...interview, category: "Test", isEdited: true },
    { name: "mistagged", case: "26-3", category: "Felony", recorded: "12/20/2026 3:05 PM", isEdited: true },
    { name: "retagged", case: "26-4" },
    { name: "swapped", case: "26-1", content: "another video", sidecar: `${route}\n`, isEdited: true },
    { name: "untagged" },
    { name: "new", case: "26-1" },
    { name: "bad", case: "26-1", recorded: "13/45/2026" },
  ];

  await t.test("a row becomes an exhibit in its case, and its custody says where it came from", async () => {
    assert.deepEqual(countsOf(await deliver(first)), { added: 6 });
    const exhibit = await vault.object(hashOf(interview.name));
    assert.equal(exhibit.recordClass, "felony");
    assert.equal(exhibit.contentType, "video/mp4");
    assert.equal(exhibit.privateName, "feed-cases/Interview_Jane_Roe.mp4");
    assert.deepEqual(
      exhibit.parts?.map(({ role }) => role),
      ["sidecar"],
    );
    assert.deepEqual((await vault.label(exhibit.id)).notes, {
      title: "Stop",
      officer: "R. Diaz",
      recorded: "2026-12-30T23:05:00.000Z",
      category: "Felony",
    });
    assert.deepEqual(await casesOf(interview.name), ["26-2"]);
    assert.deepEqual(await casesOf("untagged"), []);
    const [stored] = (await vault.custody(exhibit.id)).events;
    assert.equal(stored?.who, "notary (feeds)");
    assert.equal(stored?.purpose, "taken from the office's own system (feed cases)");
    assert.match(exhibit.subject, /^feed-cases\/file-[0-9a-f]{16}\.mp4$/, "the public log has no name");
  });

  await t.test("a marked correction passes, and all else stays as it was and raises an alarm", async () => {
    const report = await deliver(second);
    assert.deepEqual(countsOf(report), { added: 1, corrected: 2, unchanged: 1, refused: 1, alarming: 3 });
    assert.equal(report.lines?.find(({ number }) => number === "bad")?.refusal?.field, "recorded");
    assert.deepEqual(await casesOf("mistagged"), ["26-3"]);
    assert.equal((await vault.object(hashOf("mistagged"))).recordClass, "felony");
    assert.equal((await vault.object(hashOf(interview.name))).recordClass, "felony", "retention is never shortened");
    const findByDay = async (day: string) => (await vault.find({ from: day, to: day })).objects.map(({ hash }) => hash);
    assert.deepEqual(await findByDay("2026-12-20"), [hashOf("mistagged")]);
    for (const name of ["retagged", "swapped", "deleted"]) assert.deepEqual(await casesOf(name), ["26-1"], name);
    assert.equal(await isLogged("swapped"), true);
    assert.equal(await isLogged("another video"), false, "so it does not verify");
    assert.deepEqual(await listNames("swapped"), ["unaccepted-cases/swapped.mp4", "feed-cases/swapped.mp4"]);
    assert.deepEqual((await findAlarm("retagged")).differences, [
      { part: "field", name: "case", before: "26-1", after: "26-4" },
    ]);
    assert.equal((await findAlarm("swapped")).kind, "file");
    assert.equal((await findAlarm("deleted")).kind, "vanished");
  });

  await t.test("only custodians learn which recordings differ, and decide", async () => {
    for (const client of [admin, registrar])
      assert.doesNotMatch(JSON.stringify(await client.listAlarms(feed)), /retagged|"26-1"/);
    const { id } = await findAlarm("retagged");
    await assert.rejects(registrar.decide(feed, id, "rejected", "no"), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("a repeated night changes nothing, even if the feed has lost its cache", async () => {
    const objectCount = await countObjects();
    rmSync(join(server.data, "feeds.cache"), { recursive: true });
    assert.deepEqual(countsOf(await deliver(second)), { unchanged: 4, refused: 1, alarming: 3 });
    assert.equal((await custodian.listAlarms(feed)).length, 3);
    assert.equal(await countObjects(), objectCount);
  });

  await t.test("accepted alarms move and add exhibits, and erase none", async () => {
    for (const name of ["retagged", "swapped", "deleted"])
      await custodian.decide(feed, (await findAlarm(name)).id, "accepted", "asked the officer");
    assert.deepEqual(await casesOf("retagged"), ["26-4"]);
    for (const content of ["swapped", "another video", "deleted"])
      assert.deepEqual(await casesOf(content), ["26-1"], content);
    assert.equal((await vault.label(hashOf("another video"))).notes?.officer, "R. Diaz");
    assert.deepEqual(await listNames("swapped"), ["feed-cases/swapped.mp4", "feed-cases/swapped.mp4"]);
    assert.match((await vault.custody(hashOf("retagged"))).events.at(-1)?.who ?? "", /\(token\)$/);
    const third = second.map((row) => (row.name === "bad" ? { name: "bad", case: "26-1" } : row));
    assert.deepEqual(countsOf(await deliver(third)), { added: 1, unchanged: 6 });
  });

  await t.test("the audit finds nothing", async () => {
    await server.close();
    assert.deepEqual(await findingsOf({ data: server.data }), []);
  });
});

test("what the vault guards holds against a feed", async (t) => {
  const { server, admin, custodian, vault, staff, setUp, deliver, casesOf, findAlarm } = await startDepartment(t);
  const { url } = server;

  await t.test("nothing is taken until a custodian who has not set the feed up approves those settings", async () => {
    const member = await acceptLink(url, (await staff.invite("A. Both", ["administrator", "custodian"])).link);
    const both = createFeedClient({ url, fetch: member.fetch });
    const proposal = (await both.propose(feed, settings)).proposed?.proposal ?? "";
    const { token } = await (
      await member.fetch(`${url}/v1/tokens`, postJson({ name: "mine", roles: ["custodian"] }))
    ).json();
    for (const client of [both, createFeedClient({ url, token }), admin])
      await assert.rejects(client.approve(feed, proposal), { code: "POLICY_FORBIDDEN" });
    await assert.rejects(admin.takeNow(feed), { code: "POLICY_FORBIDDEN" });
    await custodian.approve(feed, proposal);
    const changed = await admin.propose(feed, { ...settings, folder: "other" });
    assert.equal(changed.settings?.folder, feed);
    await assert.rejects(custodian.approve(feed, proposal), { code: "CONFLICT_EXISTS" });
    await admin.stop(feed);
    assert.equal((await admin.propose(feed, settings)).settings, undefined, "a stopped feed needs a new approval");
    await setUp();
  });

  await t.test("settings that do not fit cases are refused", async () => {
    const tables = [{ ...table, fields: { badge: "{Owner}" } }];
    await assert.rejects(admin.propose(feed, { ...settings, mapping: { ...mapping, tables } }), /the fields are case,/);
    await assert.rejects(admin.propose("instruments", settings), /a register's name/);
  });

  const moves = { held: "30", shown: "restricted 1", closed: "closed 1", unfiled: "" };
  let rows: Row[] = [...Object.keys(moves), "described"].map((name) => ({ name, case: "20" }));

  await t.test(
    "a mark does not move an exhibit that is held, into a restricted or closed case, or into none",
    async () => {
      await deliver(rows);
      await vault.hold(hashOf("held"), "suit 7", "discovery");
      await vault.setCase("closed 1");
      await vault.setCase("closed 1", { isOpen: false });
      await staff.invite("P. Vance", ["reader:restricted 1"]);
      await vault.setNotes(hashOf("described"), { title: "By staff" });
      const moved = Object.entries(moves).map(([name, number]) => ({ name, case: number, isEdited: true }));
      const report = await deliver([...moved, { name: "described", case: "20", title: "By vendor", isEdited: true }]);
      assert.deepEqual(countsOf(report), { corrected: 1, alarming: 4 });
      for (const name of Object.keys(moves)) assert.deepEqual(await casesOf(name), ["20"], name);
      assert.equal((await vault.label(hashOf("described"))).notes?.title, "By staff");
      await custodian.decide(feed, (await findAlarm("held")).id, "accepted", "checked");
      assert.deepEqual((await vault.object(hashOf("held"))).holds, ["suit 7"]);
      rows = [
        ...rows.slice(1, -1),
        { name: "held", case: "30" },
        { name: "described", case: "20", title: "By vendor" },
      ];
    },
  );

  await t.test("an erased exhibit does not come back, under its number or another", async () => {
    await deliver([...rows, { name: "expunged" }]);
    await deliver([...rows, { name: "expunged", title: "Changed" }]);
    await vault.erase(hashOf("expunged"), "order 9", "expungement");
    assert.equal((await findAlarm("expunged")).obstacle?.code, "erased");
    const report = await deliver([
      ...rows,
      { name: "expunged", case: "20", isEdited: true },
      { name: "renamed", content: "expunged" },
    ]);
    assert.deepEqual(countsOf(report), { unchanged: 6, refused: 1 });
    assert.equal(report.lines?.[0]?.refusal?.code, "erased");
    assert.equal((await vault.object(hashOf("expunged"))).state, "erased");
    assert.deepEqual(countsOf(await deliver([...rows, { name: "expunged", content: "converted" }])), {
      unchanged: 5,
      alarming: 1,
    });
    await assert.rejects(vault.object(hashOf("converted")), { code: "NOT_FOUND" });
    assert.deepEqual(countsOf(await deliver([...rows, { name: "last" }])), { added: 1, unchanged: 5 });
  });
});

test("six videos that were erased here may vanish from the export without an alarm", async (t) => {
  const { custodian, vault, setUp, deliver } = await startDepartment(t);
  const rows = Array.from({ length: 26 }, (_, index) => ({ name: `video ${index}` }));
  await setUp();
  await deliver(rows);

  for (const { name } of rows.slice(0, 6)) await vault.erase(hashOf(name), "order 9", "expungement");
  assert.deepEqual(countsOf(await deliver(rows.slice(6))), { unchanged: 20 });
  assert.deepEqual(await custodian.listAlarms(feed), []);
});
