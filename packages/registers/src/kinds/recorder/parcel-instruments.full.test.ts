// An office that keeps both a land register and a recorder's index.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { createRegisterClient, type IndexCorrection, type NewInstrument } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { noPdfText, officeAt, startInstruments, textOf } from "../../../test-kit/counter.ts";

test("a parcel and the instruments that name it", { skip: noPdfText }, async (t) => {
  const server = await startVaultServer(t);
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const parcels = { 1: ["P-1003", "12 Hill Road"], 2: ["P-77", "5 Mill Lane"], 3: ["77", "6 Mill Lane"] };
  const records = Object.entries(parcels).map(([number, [parcel = "", place = ""]]) => ({
    number,
    holders: [{ name: `Ida Owner${"abc"[Number(number) - 1]}`, share: [1, 1] as const }],
    parcels: [{ number: parcel }],
    fields: { place },
  }));
  await admin.importRecords("land", { records });
  const extractOf = async (number: string) => (await admin.extract("land", number)).pdf;
  assert.match(textOf(await extractOf("1")), /restrictions and notices\s+There are none/);

  const office = officeAt(server.url, await startInstruments(server));
  let count = 0;
  async function record(kind: string, parcel: string, more: Partial<NewInstrument> = {}): Promise<string> {
    const lines = [
      { role: "grantor", name: kind === "release" ? "FIRST BANK" : "WREN, OTTO" },
      { role: "grantee", name: kind === "release" ? "WREN, OTTO" : "FIRST BANK" },
      ...(parcel === "" ? [] : [{ role: "parcel", name: parcel }]),
    ];
    return (await office.record(testPdf(`Paper ${++count}`), kind, "", "", { lines, ...more })).number;
  }
  const instrumentsOf = async (number: string) =>
    (await office.anybody.parcelInstruments("land", number)).indexes.flatMap(({ instruments }) => instruments);
  const search = async (register: string, text: string) =>
    (await office.anybody.search(register, text)).map(({ number }) => number).sort();
  async function standingOf(file: Uint8Array) {
    const connection = await reachNotary({ url: server.url });
    const trust = await server.notary.ownTrust();
    const context = { trust, pins: { list: () => [], add() {} }, reach: async () => connection };
    return (await judgeContent({ digest: sha256(file), content: contentOf(file) }, context)).standing;
  }
  async function changesSince(extract: Uint8Array) {
    const standing = await standingOf(extract);
    assert.ok(standing.state === "ended");
    return standing.changedInstruments?.map(({ kindLabel, number }) => `${kindLabel?.en} ${number}`);
  }

  const cleanExtract = await extractOf("1");
  await t.test("an extract without instruments does not say that there are none, and is in force", async () => {
    assert.doesNotMatch(textOf(cleanExtract), /restrictions and notices\s+There are none/);
    assert.match(textOf(cleanExtract), /found no public document/);
    assert.equal((await standingOf(cleanExtract)).state, "in_force");
  });

  await t.test("a withheld kind, a shielded parcel and a corrected line leave no trace", async () => {
    await record("military-discharge", "1003");
    await record("lien", "", { lines: [{ role: "parcel", name: "P-1003", isProtected: true }] });
    const misread = await record("lien", "1003", { publicNames: ["1003"] });
    const { entries } = await office.staff.record("instruments", misread);
    const ended = entries.flatMap(({ kind, id }) => (kind === "parcel" ? id : []));
    await office.clerk.correct(misread, { version: 1, note: "Misread", ended });
    assert.deepEqual(await instrumentsOf("1"), []);
    assert.deepEqual(await search("instruments", "12 Hill Road"), []);
    assert.equal((await standingOf(cleanExtract)).state, "in_force");
  });

  const publicNames = ["1003", "p 01003", "P-1003"];
  const lien = await record("lien", "1003", { publicNames });
  const mortgage = await record("mortgage", "p 01003", { publicNames });
  await t.test("a later instrument replaces the extract, and the next extract lists it", async () => {
    const standing = await standingOf(cleanExtract);
    assert.equal(standing.state === "ended" && standing.reason, "replaced");
    assert.deepEqual(await changesSince(cleanExtract), [`Lien ${lien}`, `Mortgage ${mortgage}`]);
    const extract = await extractOf("1");
    assert.match(textOf(extract), new RegExp(`${lien} +Lien`));
    assert.doesNotMatch(textOf(extract), /WREN/);
    assert.equal((await standingOf(extract)).state, "in_force");
  });

  await t.test("a release shows on its mortgage although it names no parcel, and a partial one does not", async () => {
    await record("partial-release", "900", { refers: [lien] });
    const extract = await extractOf("1");
    const release = await record("release", "", { refers: [mortgage] });
    const standings = (await instrumentsOf("1")).map(({ number, standing, endedBy }) => ({
      number,
      standing,
      endedBy,
    }));
    assert.deepEqual(standings, [
      { number: lien, standing: "recorded", endedBy: undefined },
      { number: mortgage, standing: "released", endedBy: release },
    ]);
    assert.deepEqual(await changesSince(extract), [`Mortgage ${mortgage}`]);
  });

  await t.test("an extract is current exactly while its list is", async (t) => {
    const correct = async (number: string, change: Partial<IndexCorrection>) => {
      const { version } = await office.staff.record("instruments", number);
      await office.clerk.correct(number, { version, note: "Misread", ...change });
    };
    async function assertAfter(expected: string, printed: RegExp, change: () => Promise<unknown>): Promise<void> {
      const extract = await extractOf("2");
      assert.match(textOf(extract), printed);
      assert.equal((await standingOf(extract)).state, "in_force");
      await change();
      assert.equal((await standingOf(extract)).state, expected);
    }
    const loan = await record("mortgage", "P-77");
    const release = await record("release", "", { refers: [loan] });
    await t.test("a name that it does not print", () =>
      assertAfter("in_force", /RELEASED/, () => correct(loan, { lines: [{ role: "grantor", name: "WREN, IDA" }] })),
    );
    await t.test("a corrected release", () =>
      assertAfter("ended", /RELEASED/, () => correct(release, { wrongRefers: [loan] })),
    );
    await correct(release, { refers: [loan] });
    await t.test("a struck release", () =>
      assertAfter("ended", /RELEASED/, () => correct(release, { voidedBy: "77", refersOutside: true })),
    );
    await record("other", "900", { refers: [loan] });
    const { entries } = await office.staff.record("instruments", loan);
    const ended = entries.flatMap(({ kind, id }) => (kind === "parcel" ? id : []));
    const listingLoan = await extractOf("2");
    await t.test("a corrected parcel", () => assertAfter("ended", /READ THE LATER/, () => correct(loan, { ended })));
    assert.deepEqual(await changesSince(listingLoan), [], "an instrument that has left the list is not named");
  });

  await t.test(
    "one search by address or parcel finds the land and its instruments, and one by owner does not",
    async () => {
      for (const text of ["12 Hill Road", "12 hill rd", "P-1003", "1003", "Parcel 01003"]) {
        assert.deepEqual(await search("land", text), ["1"], text);
        const found = await search("instruments", text);
        assert.ok(found.includes(lien) && found.includes(mortgage), text);
      }
      assert.deepEqual(await search("instruments", "Ida Ownera 12"), []);
    },
  );

  await t.test("a number that is another parcel's own is not merged", async () => {
    const number = await record("lien", "77");
    assert.deepEqual(await instrumentsOf("2"), []);
    assert.equal((await instrumentsOf("3"))[0]?.number, number);
  });
});
