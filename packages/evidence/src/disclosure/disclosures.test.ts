// The states of a disclosure: what each step sends, records and removes, also after a failure.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { eventually, override } from "../../../server/test-kit/bare-features.ts";
import { custodian, openDisclosureFixture, sampleArchive } from "../../test-kit/disclosure-fixture.ts";
import type { Disclosure } from "./disclosure-collections.ts";
import { createDisclosures } from "./disclosures.ts";
import { createArchiveStore } from "./package/archive-store.ts";

const [ana, ben] = [custodian("Ana"), custodian("Ben")];
const openStates = ["packed", "delivered", "confirmed", "received"];
const closedByNotary = "closed by notary (disclosure)";
const fail = () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE"));

test("a disclosure", async (t) => {
  const { deps, clock, logLines, mailsTo, store, custody, newRow, addRow } = await openDisclosureFixture(t);
  const { access, notary, vault, mail } = deps;
  const shelf = createArchiveStore(deps);
  const disclosures = createDisclosures(deps, shelf);
  const sweep = () => disclosures.sweep(async () => false);
  const withObject = async (members: Partial<Disclosure>) => ({ objects: (await store()).id, ...members });
  const pack = ({ id, expires_at }: Disclosure) => shelf.put("disclosure", sampleArchive(id), expires_at);
  const begin = (row: Disclosure) => disclosures.create(ana, row, () => pack(row));
  async function stateOf({ id }: Disclosure): Promise<string> {
    const row = await disclosures.read(id);
    return [row?.state, row?.ending].filter(Boolean).join(": ");
  }
  const shared = (await store()).id;

  await t.test("is open only from its packing until its end", () => {
    const states = ["packing", ...openStates, "ending", "closed"];
    assert.deepEqual(
      states.filter((state) => disclosures.isActive(newRow({ state }))),
      openStates,
    );
  });

  await t.test("is open until the second of its expiry", () => {
    const isOpenFor = (seconds: number) => disclosures.isActive(newRow({ expires_at: clock.now + seconds }));
    assert.deepEqual([isOpenFor(1), isOpenFor(0)], [true, false]);
  });

  await t.test("is not open under a new key of the notary, or at a successor log", () => {
    const notaryIssuer = override(access.notaryIssuer, { name: "a new key" });
    for (const change of [
      { access: { ...access, notaryIssuer } },
      { notary: override(notary, { origin: "successor" }) },
    ])
      assert.equal(createDisclosures({ ...deps, ...change }, shelf).isActive(newRow()), false);
  });

  await t.test("is in the custody of each object before it is packed, and is mailed only after", async () => {
    const ids = [(await store()).id, (await store()).id];
    const row = newRow({ state: "packing", objects: ids.join(" ") });
    await disclosures.create(ana, row, async () => {
      for (const id of ids) assert.deepEqual(await custody(id), ["disclosed by Ana"]);
      assert.deepEqual(mailsTo(row.address), []);
    });
    assert.deepEqual([await stateOf(row), mailsTo(row.address).length], ["delivered", 1]);
    await disclosures.confirm(row.id);
    await disclosures.withdraw(ben, row.id);
    for (const id of ids) {
      const steps = ["disclosed by Ana", "delivered by Ana", "received by D. Counsel", "closed by Ben"];
      assert.deepEqual(await custody(id), steps);
    }
  });

  await t.test("has its own custody events, which name its recipient and why it ended", async (t) => {
    const send = t.mock.method(mail, "send");
    const members = await withObject({ state: "packing" });
    const [mailed, handed] = [newRow(members), newRow({ ...members, address: null })];
    for (const row of [mailed, handed]) await begin(row);
    await disclosures.withdraw(ben, handed.id);
    const events = (await vault.readCustodyEvents(members.objects)).flatMap(({ event }) =>
      "recipient" in event ? [[event.action, event.order, event.recipient, event.purpose]] : [],
    );
    assert.deepEqual(events, [
      ["disclosed", `Disclosure ${mailed.id}`, `D. Counsel <${mailed.address}>`, "Discovery"],
      ["delivered", `Disclosure ${mailed.id}`, `D. Counsel <${mailed.address}>`, "Discovery"],
      ["disclosed", `Disclosure ${handed.id}`, "D. Counsel", "Discovery"],
      ["delivered", `Disclosure ${handed.id}`, "D. Counsel", "Discovery"],
      ["closed", `Disclosure ${handed.id}`, "D. Counsel", "withdrawn"],
    ]);
    assert.equal(send.mock.callCount(), 1);
  });

  await t.test("is not made again once it exists", async () => {
    const row = await addRow({ state: "closed", ending: "withdrawn", objects: shared });
    await begin({ ...row, state: "packing", ending: null });
    assert.deepEqual([await stateOf(row), mailsTo(row.address)], ["closed: withdrawn", []]);
  });

  await t.test("ends without a mail if its packing fails", async () => {
    const row = newRow(await withObject({ state: "packing" }));
    await assert.rejects(disclosures.create(ana, row, fail), { code: "UNAVAILABLE_STORAGE" });
    assert.deepEqual([await stateOf(row), mailsTo(row.address)], ["closed: interrupted", []]);
    assert.deepEqual(await custody(row.objects), ["disclosed by Ana", closedByNotary]);
  });

  await t.test("does not leave if it is withdrawn during its packing", async () => {
    const row = newRow({ state: "packing", objects: shared });
    const begun = disclosures.create(ana, row, async () => {
      await createDisclosures(deps, shelf).withdraw(ben, row.id);
      await pack(row);
    });
    await assert.rejects(begun, { code: "CONFLICT_EXISTS" });
    assert.deepEqual([await stateOf(row), mailsTo(row.address)], ["closed: withdrawn", []]);
  });

  await t.test("is not called delivered while its mail fails, and is mailed by the next sweep", async (t) => {
    t.mock.method(mail, "send", fail, { times: 1 });
    const row = newRow(await withObject({ state: "packing" }));
    await begin(row);
    assert.deepEqual([await stateOf(row), await custody(row.objects)], ["packed", ["disclosed by Ana"]]);
    assert.ok(logLines.some((line) => line.includes(row.id) && line.includes("step failed")));
    await sweep();
    await sweep();
    assert.deepEqual([await stateOf(row), mailsTo(row.address).length], ["delivered", 1]);
  });

  await t.test("is withdrawn at once while the mail server hangs", async (t) => {
    const row = newRow({ state: "packing", objects: shared });
    let withdrawal: Promise<void> | undefined;
    t.mock.method(mail, "send", async () => {
      withdrawal = disclosures.withdraw(ben, row.id);
      await eventually("the link has ended", async () => (await stateOf(row)) === "ending: withdrawn");
    });
    await begin(row);
    await withdrawal;
    assert.equal(await stateOf(row), "closed: withdrawn");
    assert.ok(!logLines.some((line) => line.includes(row.id)));
  });

  for (const state of ["packing", ...openStates])
    await t.test(`that is ${state} can be withdrawn, which removes its package`, async () => {
      const row = await addRow({ state, objects: shared });
      await pack(row);
      const changes = disclosures.changeCount();
      await disclosures.withdraw(ben, row.id);
      assert.deepEqual([await stateOf(row), await shelf.get("disclosure", row.id)], ["closed: withdrawn", undefined]);
      assert.ok(disclosures.changeCount() > changes);
    });

  for (const state of ["ending", "closed"])
    await t.test(`that is ${state} keeps the reason of its end`, async () => {
      const row = await addRow({ state, ending: "expired", objects: shared });
      await disclosures.withdraw(ben, row.id);
      assert.equal(await stateOf(row), "closed: expired");
    });

  await t.test("takes a receipt only once, and only while it is open", async () => {
    for (const state of ["packing", "confirmed", "received", "ending", "closed"]) {
      const row = await addRow({ state, objects: shared, received_at: 1 });
      await disclosures.confirm(row.id);
      assert.deepEqual({ ...(await disclosures.read(row.id)) }, row);
    }
  });

  await t.test("records its delivery too if the receipt comes first", async () => {
    const row = await addRow(await withObject({ state: "packed" }));
    await disclosures.confirm(row.id);
    assert.deepEqual([await stateOf(row), (await disclosures.read(row.id))?.received_at], ["received", clock.now]);
    assert.deepEqual(await custody(row.objects), ["delivered by Ana", "received by D. Counsel"]);
  });

  await t.test("records a receipt that a crash interrupted, even if it is withdrawn first", async () => {
    const confirmed = await addRow(await withObject({ state: "confirmed", received_at: 1 }));
    const withdrawn = await addRow(await withObject({ state: "confirmed", received_at: 1 }));
    await disclosures.withdraw(ben, withdrawn.id);
    await sweep();
    for (const row of [confirmed, withdrawn])
      assert.deepEqual((await custody(row.objects)).slice(0, 2), ["delivered by Ana", "received by D. Counsel"]);
    assert.deepEqual([await stateOf(confirmed), await stateOf(withdrawn)], ["received", "closed: withdrawn"]);
  });

  await t.test("is ended by the sweep if it has expired, has an old key, or was left half done", async () => {
    const cases: [Partial<Disclosure>, string][] = [
      [{ expires_at: clock.now + 1 }, "delivered"],
      [{ expires_at: clock.now }, "closed: expired"],
      [{ expires_at: clock.now, state: "packed" }, "closed: expired"],
      [{ own_key: "an old key" }, "closed: interrupted"],
      [{ state: "packing" }, "closed: interrupted"],
      [{ state: "ending", ending: "withdrawn" }, "closed: withdrawn"],
      [{ state: "closed", ending: "withdrawn", expires_at: clock.now }, "closed: withdrawn"],
    ];
    const rows = await Array.fromAsync(cases, ([members]) => addRow({ objects: shared, ...members }));
    await sweep();
    assert.deepEqual(
      await Array.fromAsync(rows, stateOf),
      cases.map(([, state]) => state),
    );
    assert.deepEqual(
      rows.flatMap(({ address }) => mailsTo(address)),
      [],
    );
  });

  await t.test("is left alone while a notary packs it, however long that takes, and no longer", async () => {
    const packedFor = (seconds: number) => addRow({ state: "packing", objects: shared, made_at: clock.now - seconds });
    const rows = [await packedFor(9999), await packedFor(0)];
    await disclosures.sweep(async (id) => id === rows[0]?.id);
    assert.deepEqual(await Array.fromAsync(rows, stateOf), ["packing", "closed: interrupted"]);
  });

  await t.test("is not reopened by a receipt that races another notary's withdrawal", async () => {
    const row = await addRow({ objects: shared });
    const { notaryState } = access.sources;
    const factStore: typeof notaryState.factStore = (secret) =>
      override(notaryState.factStore(secret), {
        read: (names) => disclosures.withdraw(ben, row.id).then(() => notaryState.factStore(secret).read(names)),
      });
    const sources = override(access.sources, { notaryState: override(notaryState, { factStore }) });
    await createDisclosures({ ...deps, access: { ...access, sources } }, shelf).confirm(row.id);
    assert.deepEqual([await stateOf(row), (await disclosures.read(row.id))?.received_at], ["closed: withdrawn", null]);
  });

  for (const [code, times, state] of [
    ["CONFLICT_EXISTS", 10, "closed: withdrawn"],
    ["CONFLICT_EXISTS", 11, "delivered"],
    ["UNAVAILABLE_STORAGE", 1, "delivered"],
  ] as const)
    await t.test(`is "${state}" if its withdrawal meets ${times} × ${code}, and the sender is told`, async (t) => {
      const row = await addRow({ objects: shared });
      t.mock.method(access.actions, "perform", () => Promise.reject(new AttestryError(code)), { times });
      const withdrawal = disclosures.withdraw(ben, row.id);
      await (state === "delivered" ? assert.rejects(withdrawal, { code }) : withdrawal);
      assert.equal(await stateOf(row), state);
    });

  await t.test("is listed for each of its exhibits and for no other, newest first", async () => {
    const [first, second] = [await addRow({ exhibits: "x y" }), await addRow({ exhibits: "z" })];
    const idsOf = async (...exhibits: string[]) => (await disclosures.listByExhibits(exhibits)).map(({ id }) => id);
    assert.deepEqual(
      [await idsOf("y"), await idsOf("x", "z"), await idsOf("w")],
      [[first.id], [second.id, first.id], []],
    );
  });

  await t.test("is never left out of a list because its action is lost", async () => {
    const known = await access.sources.readHistory();
    const sources = override(access.sources, {
      readHistory: async () => override(known, { writtenRows: new Map(), lostEntries: [1] }),
    });
    const listed = createDisclosures({ ...deps, access: { ...access, sources } }, shelf).listByExhibits(["x"]);
    await assert.rejects(listed, { code: "UNAVAILABLE_MISMATCH" });
  });
});
