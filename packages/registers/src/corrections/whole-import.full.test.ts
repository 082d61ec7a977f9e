// A mistaken import is canceled or corrected with one action, and approved with one action by each official.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient, createRegisterDataClient, type OldRecord } from "@attestry/core/client";
import { isCanceledRecord } from "@attestry/core/internal/register";
import { type ChangePart, openCorrectionOffice, people } from "../../test-kit/correction-office.ts";
import { noPdfText, textOf } from "../../test-kit/counter.ts";
import { caption, codeAddressOf, judgeAsOfficer, openCourt, register as orders } from "../../test-kit/court.ts";
import { type Person, tokenWith } from "../../test-kit/register.ts";

const { officer, senior, clerk, judge, owner, lender, stranger } = people;
const reason = "The wrong table.";
const whole = [1, 1] as const;

const title = (number: string, values: Partial<OldRecord> = {}): OldRecord => ({
  number,
  holders: [{ name: "Ana Varga", share: whole }],
  ...values,
});
const order = (number: string, values: Partial<OldRecord> = {}): OldRecord => ({
  number,
  holders: [],
  ...values,
  fields: { ...caption, ...values.fields },
});

test("a whole import", { skip: noPdfText }, async (t) => {
  const office = await openCorrectionOffice(t, ["land", "births", orders]);
  const { admin, server, recordAt } = office;
  const token = await tokenWith(server, "registrar");
  // This story does not test speed. In the release tier, it shares PostgreSQL and the processors with many others.
  const registrar = createRegisterClient({ url: server.url, token, timeout: 300_000 });
  let fileCount = 0;

  const newSource = (): string => String(++fileCount).padEnd(64, "f");
  async function importFile(register: string, ...records: OldRecord[]): Promise<void> {
    assert.deepEqual((await registrar.importRecords(register, { records, source: newSource() })).refused, []);
  }
  const correctFile = (register: string, records: OldRecord[], dryRun = false) =>
    registrar.importRecords(register, { records, source: newSource(), dryRun, correct: { reason } });
  const listSet = async (register: string, set = 0) => (await admin.applications(register, { with: set })).applications;
  const listReasons = async (set?: number) => (await listSet("land", set)).map((application) => application.reason);
  const faultsOf = ({ refused }: { refused: readonly { number: string; fault?: string }[] }) =>
    refused.map(({ number, fault }) => `${number} ${fault}`);
  const isCanceled = async (number: string) => isCanceledRecord((await admin.record("land", number)).steps);

  async function approveSet(register: string, set: number | undefined, signers?: Person[]): Promise<void> {
    for (const signer of signers ?? (register === orders ? [judge, clerk] : [officer, senior]))
      for (const { application } of await listSet(register, set))
        await office.approve(register, await admin.application(register, application), signer);
  }

  /** What a certified copy says of its order, and what its code answers, apart from the day of a correction. */
  async function readCopy(copy: Uint8Array) {
    const { standing } = await judgeAsOfficer(server, codeAddressOf(copy));
    const [heading = ""] = textOf(copy).split("Pages attached");
    return {
      standing: JSON.parse(JSON.stringify(standing, (key, value) => (key === "correctedOn" ? undefined : value))),
      words: heading.replace("twin-", "").split(/\s+/),
    };
  }

  /** Imports the right rows under other numbers, and compares. */
  async function assertAsImported(register: string, rows: readonly OldRecord[]): Promise<void> {
    const exporter = createRegisterDataClient({ url: server.url, token: server.token });
    await importFile(register, ...rows.map((row) => ({ ...row, number: `twin-${row.number}` })));
    const exported = (await exporter.exportRecords(register)).records;

    for (const { number } of rows) {
      const numbers = [number, `twin-${number}`];
      const [corrected, twin] = await Promise.all(numbers.map((each) => recordAt(register, each).describe()));
      assert.deepEqual(corrected, twin);

      const [row, twinRow] = numbers.map((each) => exported.find((one) => one.number === each));
      assert.deepEqual({ ...row, number: twinRow?.number }, twinRow);
    }
  }

  await t.test("canceling takes that file's records, except those that somebody has relied on", async () => {
    await importFile("land", title("A1"), title("A3"), title("A4", { holders: [{ key: owner.party, share: whole }] }));
    await importFile("land", title("A2"));
    const mortgage = { verb: "add", kind: "mortgage", party: lender.party, amount: 5, currency: "USD" } as const;
    await recordAt("land", "A4").take({ step: "charge", by: owner, change: [mortgage] });

    const dryRun = await registrar.cancelImport("land", "A3", { reason, dryRun: true });
    assert.deepEqual([dryRun.filed, dryRun.set, faultsOf(dryRun)], [2, undefined, ["A4 later_entry"]]);

    const { filed, set } = await registrar.cancelImport("land", "A3", { reason });
    const listed = (await listSet("land", set)).map((one) => `${one.record} ${one.set}`);
    assert.deepEqual([filed, listed], [2, [`A3 ${set}`, `A1 ${set}`]]);

    await approveSet("land", set, [officer]);
    assert.equal(await isCanceled("A1"), false);
    await approveSet("land", set, [senior]);
    assert.deepEqual(await listReasons(set), ["NOTICE", "NOTICE"]); // because of the mortgage, the import is in use
    await approveSet("land", set, [clerk]);
    assert.deepEqual(await Promise.all(["A1", "A2", "A3", "A4"].map(isCanceled)), [true, false, true, false]);
    assert.equal((await registrar.cancelImport("land", "A3", { reason })).filed, 0);
  });

  await t.test("two officials redo an unused import at once, but only as a whole", async () => {
    const numbers = ["N1", "N2", "N3"];
    const ownedBy = (name: string) => (number: string) => title(number, { holders: [{ name, share: whole }] });
    const listOwners = () =>
      Promise.all(numbers.map(async (one) => (await admin.record("land", one)).holders[0]?.name));
    const approveOne = async (number: string, set?: number) => {
      const { application = 0 } = (await listSet("land", set)).find(({ record }) => record === number) ?? {};
      await office.approve("land", await admin.application("land", application), officer, senior);
    };
    await importFile("land", ...numbers.map(ownedBy("Ana Varga")));

    const single = (await correctFile("land", [ownedBy("Mal Fox")("N2")])).corrections?.set;
    await approveSet("land", single);
    assert.deepEqual(await listReasons(single), ["NOTICE"]);
    await admin.refuse("land", single ?? 0, "Only one title.");

    const set = (await correctFile("land", numbers.map(ownedBy("Eli Stone")))).corrections?.set;
    for (const number of ["N1", "N3"]) await approveOne(number, set);
    assert.deepEqual(await listOwners(), ["Ana Varga", "Ana Varga", "Ana Varga"]);
    await approveOne("N2", set);
    assert.deepEqual(await listOwners(), ["Eli Stone", "Eli Stone", "Eli Stone"]);

    const records = [ownedBy("Mal Fox")("N2")];
    await registrar.importRecords("land", { records, source: newSource(), correct: { reason, with: set } });
    await approveSet("land", set);
    assert.deepEqual(await listReasons(set), ["NOTICE"], "a title has joined a finished set");
    for (const { application } of await listSet("land", set)) await admin.refuse("land", application, "Tried.");
  });

  await t.test(
    "a set is not whole if a correction that was approved is refused, or a title has an extract",
    async () => {
      for (const prefix of ["P", "Q"]) {
        await importFile("land", ...[1, 2, 3].map((index) => title(prefix + index)));
        const { set = 0 } = await registrar.cancelImport("land", `${prefix}1`, { reason });
        const approve = async (offset: number) =>
          office.approve("land", await admin.application("land", set + offset), officer, senior);

        await approve(0);
        await approve(1);
        await (prefix === "P" ? admin.refuse("land", set, "Not this one.") : admin.extract("land", "Q1"));
        assert.equal((await approve(2)).reason, "NOTICE");
        for (const { application } of await listSet("land", set)) await admin.refuse("land", application, "Tried.");
      }
    },
  );

  await t.test("a repeated request files only what is missing, in the same set", async () => {
    await importFile("land", title("B1"), title("B2"));
    const { set } = await registrar.cancelImport("land", "B1", { reason });
    await admin.refuse("land", set ?? 0, "Not this one.");

    const again = await registrar.cancelImport("land", "B2", { reason });
    assert.deepEqual([again, (await listSet("land", set)).length], [{ filed: 1, pending: 1, set, refused: [] }, 2]);
    assert.deepEqual(faultsOf(await correctFile("land", [title("B1", { fields: { note: "x" } })])), ["B1 pending"]);
  });

  await t.test("bad requests are refused as a whole", async () => {
    await admin.importRecords("land", { records: [title("C1")] });
    await assert.rejects(registrar.cancelImport("land", "C1", { reason }), /names no imported file/);
    await assert.rejects(registrar.cancelImport("land", "A2", { reason: " " }), /reason/);
    await assert.rejects(office.anybody.cancelImport("land", "A2", { reason }), { code: /^POLICY_/ });

    const [first] = (await admin.record("land", "C1")).steps;
    const single = await recordAt("land", "C1").file({ application: first?.application ?? 0, cancel: true });
    const correct = { reason, with: single.application };
    await assert.rejects(registrar.importRecords("land", { records: [], correct }), /does not begin such a set/);
  });

  await t.test("titles get the right table's holders, entries and fields", async () => {
    const loan = (name: string, amount: number) => ({ kind: "mortgage", name, amount, currency: "USD" });
    const couple = ["Ana Varga", "Bo Varga"].map((name) => ({ name, share: [1, 2] as const, joint: 1 }));
    await importFile(
      "land",
      title("D1", { holders: [{ name: "Zed Vraga", share: whole }], fields: { location: "Elm Street" } }),
      title("D2", { entries: [loan("First Bank", 5), loan("Second Bank", 7), loan("Paid Bank", 1)] }),
      title("D3"),
    );
    const rows = [
      title("D1", { holders: couple, fields: { place: "Elm Street" } }),
      title("D2", { entries: [loan("Second Bank", 7), loan("First Bank", 500)] }),
      title("D3"),
      title("D4"),
    ];
    assert.match(
      (await registrar.importRecords("land", { records: rows, dryRun: true })).refused[0]?.why ?? "",
      /--correct/,
    );
    assert.deepEqual((await correctFile("land", rows, true)).corrections, { filed: 2, pending: 0 });

    const { corrections, ...others } = await correctFile("land", rows);
    assert.deepEqual([corrections?.filed, others], [2, { imported: 1, unchanged: 1, refused: [] }]);
    assert.deepEqual((await correctFile("land", rows)).corrections, { filed: 0, pending: 2, set: corrections?.set });
    assert.deepEqual(faultsOf(await correctFile("land", [title("D1")])), ["D1 pending"]);

    await approveSet("land", corrections?.set, [clerk, officer, senior]); // D3 stays, so the import is not redone whole
    await assertAsImported("land", rows);
    assert.deepEqual(await admin.find("land", { holder: "Zed Vraga" }), []);
    assert.deepEqual((await admin.find("land", { holder: "Bo Varga" })).toSorted(), ["D1", "twin-D1"]);
    assert.equal((await correctFile("land", rows)).unchanged, 4);
  });

  await t.test("a title's only mortgage keeps the first rank when its amount is corrected", async () => {
    const rowWith = (amount: number) =>
      title("M1", { entries: [{ kind: "mortgage", name: "First Bank", amount, currency: "USD" }] });
    await importFile("land", rowWith(50));
    await approveSet("land", (await correctFile("land", [rowWith(5)])).corrections?.set);
    assert.partialDeepStrictEqual((await admin.record("land", "M1")).entries, [{ amount: 5, rank: 1 }]);
  });

  await t.test("a later change stays, and is never reverted to the table's value", async () => {
    const row = (number: string, area: number, place = "Elm") =>
      title(number, { parcels: [{ number: `P-${number}`, area }], fields: { place } });
    await importFile("land", row("E1", 1), row("E2", 1));
    for (const number of ["E1", "E2"]) {
      const [first] = (await admin.record("land", number)).steps;
      await recordAt("land", number).correct({ application: first?.application ?? 0, fields: { place: "Oak" } });
    }

    const answer = await correctFile("land", [row("E1", 400), row("E2", 400, "Ash")]);
    assert.deepEqual(faultsOf(answer), ["E2 later_entry"]);
    await approveSet("land", answer.corrections?.set);
    const { parcels, fields } = await admin.record("land", "E1");
    assert.deepEqual([parcels[0]?.area, fields.map(({ value }) => value)], [400, ["Oak"]]);
  });

  await t.test("no key is attached, and a holder with a key must consent", async () => {
    const keyed = (number: string, { party }: Person) => title(number, { holders: [{ key: party, share: whole }] });
    await importFile("land", title("F1"), keyed("F2", owner), title("F3"));
    const entries = [{ kind: "mortgage", key: stranger.party, amount: 5, currency: "USD" }];

    const answer = await correctFile("land", [keyed("F1", stranger), title("F2"), title("F3", { entries })]);
    assert.deepEqual(faultsOf(answer), ["F1 value", "F3 value"]);
    await approveSet("land", answer.corrections?.set);
    const [waiting] = await listSet("land", answer.corrections?.set);
    assert.deepEqual(
      waiting?.missing?.map(({ party }) => party),
      [owner.party],
    );
  });

  await t.test("the right table restores a canceled import, but not a record that was canceled by itself", async () => {
    await importFile("land", title("G1"), title("G2"), title("G3"));
    await recordAt("land", "G3").cancel((await admin.record("land", "G3")).steps[0]?.application ?? 0);
    await approveSet("land", (await registrar.cancelImport("land", "G1", { reason })).set);
    const rows = [title("G1", { holders: [{ name: "Cy Holm", share: whole }] }), title("G2")];
    assert.match(
      (await registrar.importRecords("land", { records: rows })).refused[1]?.why ?? "",
      /is canceled.*--correct/,
    );

    const answer = await correctFile("land", [...rows, title("G3")]);
    assert.deepEqual(faultsOf(answer), ["G3 canceled"]);
    await approveSet("land", answer.corrections?.set, [clerk, officer, senior]); // only one title gets another owner
    await assertAsImported("land", rows);
    assert.deepEqual(await Promise.all(["G1", "G2", "G3"].map(isCanceled)), [false, false, true]);

    await approveSet("land", (await registrar.cancelImport("land", "G1", { reason })).set);
    assert.equal(await isCanceled("G2"), true);
  });

  await t.test("a canceled title gets other parcels in a second round, as its refusal says", async () => {
    const rowWith = (area: number) => title("H1", { parcels: [{ number: "P-H1", area }] });
    await importFile("land", rowWith(1));
    await approveSet("land", (await registrar.cancelImport("land", "H1", { reason })).set);
    assert.match((await correctFile("land", [rowWith(400)])).refused[0]?.why ?? "", /Import the earlier table/);

    for (const area of [1, 400])
      await approveSet("land", (await correctFile("land", [rowWith(area)])).corrections?.set);
    const { state, parcels } = await admin.record("land", "H1");
    assert.deepEqual([state, parcels[0]?.area], ["open", 400]);
  });

  await t.test("orders that were imported as in force get their state and last day", async () => {
    const asText = (disposition: string, day: string) => ({ fields: { disposition, "expiration-date": day } });
    await importFile(
      orders,
      order("O1", asText("Dismissed", "2090-01-01")),
      order("O2", asText("Expired", "2020-01-01")),
      order("O3"),
      order("O4", { state: "ended" }),
    );
    const rows = [
      order("O1", { state: "ended", fields: { "last-day": "2090-01-01" } }),
      order("O2", { state: "expired", fields: { "last-day": "2020-01-01" } }),
      order("O3", { state: "stayed" }),
      order("O4", { fields: { respondent: "Dale Varga" } }),
    ];

    const { corrections, refused } = await correctFile(orders, rows);
    assert.deepEqual([corrections?.filed, refused], [4, []]);
    await approveSet(orders, corrections?.set);
    await assertAsImported(orders, rows);

    const court = await openCourt(server, { judge, clerk }, token);
    for (const { number } of rows) {
      const copies: Uint8Array[] = [];
      for (const each of [number, `twin-${number}`]) {
        await court.take(each, "file-order", {}, clerk);
        copies.push(await court.issueCopy(each));
      }
      const [corrected, twin] = await Promise.all(copies.map(readCopy));
      assert.deepEqual(corrected, twin);
      assert.equal(corrected?.standing.state, number === "O4" ? "in_force" : "ended");
    }
  });

  await t.test("a table unseals nothing", async () => {
    await importFile(orders, order("S1", { entries: [{ kind: "seal" }] }));
    assert.deepEqual(faultsOf(await correctFile(orders, [order("S1")])), ["S1 sealed"]);
  });

  await t.test("a record that a seal hides from the registrar is neither counted nor named", async () => {
    const birth = (number: string) => ({ number, holders: [], fields: { name: number } });
    await importFile("births", birth("K1"), birth("K2"));
    const hiddenLink: ChangePart = (_, draft) => ({
      verb: "link",
      kind: "replaced",
      digest: draft.hashValue("record", "K1"),
    });
    await recordAt("births", "K2").take({ step: "replace", change: [{ verb: "close" }, hiddenLink] });

    const answer = await registrar.cancelImport("births", "K1", { reason, dryRun: true });
    assert.deepEqual(answer, { filed: 1, pending: 0, refused: [] });
    await assert.rejects(registrar.cancelImport("births", "K2", { reason }), { code: "NOT_FOUND" });
  });

  await t.test("a set that is larger than a page is filed whole, and takes one line of a work queue", async () => {
    await importFile("land", ...Array.from({ length: 205 }, (_, index) => title(`L${index}`)));
    const { filed, set } = await registrar.cancelImport("land", "L7", { reason });
    assert.equal(filed, 205);

    for (const query of [{ state: "waiting" }, { party: senior.party }] as const) {
      const { applications } = await admin.applications("land", query);
      assert.deepEqual(
        [applications.filter((one) => one.record.startsWith("L")).map((one) => one.set), applications.at(-1)?.record],
        [[set], "B1"],
      );
    }
  });

  await t.test("an erased value does not come back", async () => {
    const row = title("I1", { fields: { note: "private" } });
    await importFile("land", row);
    const erasure = { order: newSource(), reason: "Ordered.", fields: ["note"] };
    await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "I1", erasure);
    assert.deepEqual(faultsOf(await correctFile("land", [row])), ["I1 sealed"]);
  });

  await t.test("the audit finds nothing", () => office.audit());
});

test("the right table publishes no name that a recorder protects", async (t) => {
  const { admin } = await openCorrectionOffice(t, ["instruments"]);
  const deed = (number: string, fields = {}, name = "OAK, BEN"): OldRecord => ({
    number,
    holders: [],
    entries: [{ kind: "grantor", name }],
    fields: { kind: "deed", ...fields },
  });
  const shielded = deed("3", {}, "ZORN, AL");
  await admin.importRecords("instruments", { records: [deed("1", { protected: "ZORN, AL" })] });
  await admin.importRecords("instruments", { records: [deed("2"), shielded] });

  const records = [deed("2", { book: "ZORN, AL" }), shielded];
  const { corrections, unchanged, refused } = await admin.importRecords("instruments", {
    records,
    correct: { reason },
  });
  assert.deepEqual([corrections?.filed, unchanged, refused.map(({ number }) => number)], [0, 1, ["2"]]);
});
