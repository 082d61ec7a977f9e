// What whoever can write an export must not achieve.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { findRecordedUnderName } from "../../../../packages/registers/src/alerts/name-alerts.ts";
import { anonymousViewer } from "../../../../packages/registers/src/records/audience/viewer.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import { browardExport, browardMapping, writeExport } from "../../test-kit/server/feeds.ts";
import { mappingWith, type Rows, register, startRecorder } from "../../test-kit/server/publishing-office.ts";
import { createRegisterTargets } from "./register/register-target.ts";

test("no mark hides a lien, and no deleted row ends a review", async (t) => {
  const { server, anybody, send, find, decideAll, listPublicImages, readPublicText } = await startRecorder(t);
  const changes = [
    { name: "OLDER, MONA" },
    { name: "BIRCH, TOM" },
    { name: "" },
    { parcel: "10-20-B" },
    { code: "DD214" },
    { day: "1/5/1926" },
    { refers: "1" },
  ];
  const marked: Rows = Object.fromEntries(changes.map((change, index) => [index + 1, { ...change, mark: "C" }]));
  const numbers = Object.keys(marked);
  await send(Object.fromEntries(numbers.map((number) => [number, {}])));
  assert.deepEqual(await send(marked), { corrected: 1, alarming: 6 });
  assert.deepEqual(await find("Mona Alder"), numbers);
  assert.doesNotMatch(
    JSON.stringify((await anybody.search(register, "Mona Alder")).find(({ number }) => number === "1")),
    /ALDER/,
  );
  assert.match(await readPublicText(["1"]), /feed-correction/);
  await decideAll("rejected");
  assert.deepEqual(await listPublicImages(), numbers);
  assert.deepEqual(await send({ ...marked, 1: { name: "OLDEN, MONA", mark: "C" } }), { rejected: 6, alarming: 1 });
  for (const table of ["feed_details", "feed_alarms"]) edit(join(server.data, "access.db"), `DELETE FROM ${table}`);
  assert.deepEqual(await listPublicImages(), numbers.slice(1));
});

test("with proofs only, no mark releases a lien, hides its file, or hides it from a later search", async (t) => {
  const { setUp, send } = await startRecorder(t);
  await setUp(register, mappingWith(), "proofs");
  await send({ 1: {}, 2: {}, 3: {}, 4: {} });
  const marked = {
    2: { code: "R", refers: "1", mark: "C" },
    3: { code: "DD214", mark: "C" },
    4: { name: "BIRCH, TOM", mark: "C" },
  };
  assert.deepEqual(await send({ 1: {}, ...marked }), { unchanged: 1, alarming: 3 });
});

test("a protected name that is added, or reached by a respelling, waits for a person", async (t) => {
  const { clerk, send, find } = await startRecorder(t);
  const judge = { name: "ELDER, MONA" };
  await send({ 1: judge, 2: {}, 3: { name: "" } });
  await clerk.shield("1", { version: 1, names: [judge.name] });
  const marked = { ...judge, mark: "C" };
  assert.deepEqual(await send({ 1: judge, 2: marked, 3: marked }), { unchanged: 1, alarming: 2 });
  assert.deepEqual(await find("Mona Alder"), ["2"]);
});

test("a mail that is sent after a respelling still reaches whoever follows the first spelling", async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { feeds, registers, vault } = await openFeedCounter(t, { feedsFolder });
  const { context } = registers.keeper;
  const mapping = { ...browardMapping, isFileOptional: true };
  await feeds.propose(localPrincipal, register, { target: "register", publishes: "records", folder: "a", mapping });
  const nights = [
    [],
    [{ number: "2", grantor: "ALDER,MONA" }],
    [{ number: "2", grantor: "OLDER,MONA", isCorrection: true }],
  ];
  for (const [night, documents] of nights.entries()) {
    writeExport(
      join(feedsFolder, "a", String(night)),
      browardExport([{ number: "1" }, ...documents].map((row) => ({ ...row, image: "" }))),
    );
    await feeds.takeNow(register);
  }
  const application = (await context.reader.readApplication(register, 2)) ?? assert.fail();
  assert.equal((await findRecordedUnderName(context, application, "Mona Alder"))?.name, "OLDER,MONA");

  await t.test("and padding a night does not silence a followed name", async (t) => {
    t.mock.method(context.followedNames, "findTargets", async (_: unknown, __: string, names: readonly string[]) =>
      names.filter((name) => name === "FOLLOWED"),
    );
    const targets = createRegisterTargets(registers, vault);
    t.after(targets.close);
    const items = ["PADDING", "FOLLOWED"].map((name) => ({
      record: { number: name, holders: [], entries: [{ kind: "grantor", name }], fields: { kind: "deed" } },
      files: [],
      isRemoved: false,
      fingerprint: "1".repeat(64),
    }));
    await targets.open(register).add(items, "large-night");
    const news = JSON.stringify(await registers.listNews(register, {}, "", anonymousViewer));
    assert.match(news, /FOLLOWED/);
    assert.doesNotMatch(news, /PADDING/);
  });
});
