// What an office says of an instrument to which later ones refer, and what its counter asks.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { NewInstrument } from "@attestry/core/client";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { officeAt, startInstruments } from "../../../test-kit/counter.ts";

const register = "instruments";

test("later instruments", async (t) => {
  const server = await startVaultServer(t);
  const office = officeAt(server.url, await startInstruments(server));
  const { anybody, staff, clerk } = office;
  let count = 0;
  const record = async (kind: string, grantor: string, grantee: string, more: Partial<NewInstrument> = {}) =>
    (await office.record(testPdf(`Paper ${++count}`), kind, grantor, grantee, more)).number;
  const numbersAt = async (number: string, client = anybody) =>
    (await client.standing(register, number)).laterInstruments?.map((later) => later.number);

  await t.test("are listed with kind, day and parties, in the standing and in a search", async () => {
    const power = await record("other", "WREN, OTTO", "LARK, IDA");
    const revocation = await record("other", "WREN, OTTO", "LARK, IDA", { refers: [power] });
    const { laterInstruments = [], ...standing } = await anybody.standing(register, power);
    assert.deepEqual(standing, { record: power, isUnclear: true, incomplete: true });
    const parties = [
      { role: "grantor", name: "WREN, OTTO" },
      { role: "grantee", name: "LARK, IDA" },
    ];
    assert.partialDeepStrictEqual(laterInstruments, [{ number: revocation, kind: "other", parties }]);
    assert.match(laterInstruments[0]?.day ?? "", /^\d{4}-\d\d-\d\d$/);
    assert.deepEqual((await anybody.search(register, power))[0]?.laterInstruments, laterInstruments);
  });

  await t.test("include what refers to a release, until that reference is corrected", async () => {
    const mortgage = await record("mortgage", "OAK, BEN", "FIRST BANK");
    const release = await record("release", "FIRST BANK", "OAK, BEN", { refers: [mortgage] });
    const rescission = await record("other", "FIRST BANK", "OAK, BEN", { refers: [release] });
    const { ended, laterInstruments } = await anybody.standing(register, mortgage);
    assert.equal(ended, undefined);
    assert.partialDeepStrictEqual(laterInstruments, [{ number: release }, { number: rescission, through: release }]);
    await clerk.correct(rescission, { version: 1, note: "Wrong number", wrongRefers: [release] });
    assert.equal((await anybody.standing(register, mortgage)).ended?.instrument, release);
  });

  await t.test("leave out the release of another mortgage that shares an assignment", async () => {
    const [open, paid] = [
      await record("mortgage", "ASH, AL", "ELM BANK"),
      await record("mortgage", "FIR, JO", "ELM BANK"),
    ];
    const assignment = await record("assignment", "ELM BANK", "YEW BANK", { refers: [open, paid] });
    await record("release", "YEW BANK", "FIR, JO", { refers: [paid, assignment] });
    assert.deepEqual(await numbersAt(open), [assignment]);
    assert.equal((await anybody.standing(register, open)).incomplete, undefined);
    assert.equal((await anybody.standing(register, paid)).ended?.reason, "released");
  });

  await t.test("never include a restricted one, which only withholds green", async () => {
    const deed = await record("deed", "PINE, JO", "REED, SAM");
    const discharge = await record("military-discharge", "ARMY", "REED, SAM", { refers: [deed] });
    assert.deepEqual(await anybody.standing(register, deed), { record: deed, incomplete: true });
    assert.deepEqual((await anybody.linkedFrom(register, deed)).linkedFrom, []);
    assert.equal((await anybody.search(register, deed))[0]?.laterInstruments, undefined);
    assert.deepEqual(await numbersAt(deed, staff), [discharge]);
  });

  await t.test("name nobody if a party of the instrument is shielded", async () => {
    const mortgage = await record("mortgage", "QUILL, UNA", "FIRST BANK");
    const assignment = await record("assignment", "FIRST BANK", "QUILL, UNA", { refers: [mortgage] });
    await clerk.shield(mortgage, { version: 1, names: ["QUILL, UNA"] });
    assert.deepEqual(await numbersAt(mortgage), [assignment]);
    assert.doesNotMatch(JSON.stringify(await anybody.standing(register, mortgage)), /QUILL/);
  });

  await t.test("do not tie a person to the parcel that is shielded in her deed", async () => {
    const holders = [{ name: "Sy Teal", share: [1, 1] as const }];
    await staff.importRecords("land", { records: [{ number: "1", holders, parcels: [{ number: "P-7" }] }] });
    const linesOf = (grantee: string) =>
      Object.entries({ grantee, parcel: "P-7" }).map(([role, name]) => ({ role, name }));
    const former = await record("deed", "", "", { lines: linesOf("TEAL, SY") });
    const hers = await record("deed", "", "", { lines: linesOf("IBIS, MAY"), refers: [former] });
    await clerk.shield(hers, { version: 1, names: ["P-7"] });
    assert.doesNotMatch(JSON.stringify(await anybody.standing(register, former)), /IBIS/);
    const [listed] = (await anybody.parcelInstruments("land", "1")).indexes[0]?.instruments ?? [];
    const entryIndex = (await anybody.record(register, former)).steps[0]?.entryIndex;
    assert.partialDeepStrictEqual(listed, { number: former, standing: "unknown", lastChange: { entryIndex } });
    assert.equal(listed?.laterInstruments, undefined);
  });

  await t.test("make the counter ask, if they share neither a party nor a parcel", async () => {
    const parcel = (name: string) => ({ role: "parcel", name });
    const lines = [{ role: "grantor", name: "VOSS, EVA M" }, { role: "grantee", name: "MOSS, KIT", isProtected: true }, parcel("P-12")]; // biome-ignore format: one list
    const mortgage = await record("mortgage", "", "", { lines });
    const asked = { refers: [mortgage], refersMustMatch: true };
    const unrelated = { data: { fault: "unrelated", numbers: [mortgage], status: 400 } };
    await assert.rejects(record("release", "NORTH BANK", "DALE, TOM", asked), unrelated);
    await record("other", "Eva Voss", "DALE, TOM", asked);
    await record("other", "", "", { ...asked, lines: [parcel("12")] });
    await record("other", "", "", { ...asked, lines: [{ role: "grantor", name: "MOSS, KIT", isProtected: true }] });
    await record("release", "NORTH BANK", "DALE, TOM", { refers: [mortgage] });

    const correction = { version: 1, note: "Number left out", ...asked };
    await assert.rejects(clerk.correct(await record("other", "NORTH BANK", "DALE, TOM"), correction), unrelated);
    await clerk.correct(await record("other", "VOSS, EVA", "DALE, TOM"), correction);
  });
});
