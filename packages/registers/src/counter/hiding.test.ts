// Hiding fails safe: what is newly protected withholds the image, warns when it comes again, and cannot be lost to a repeat.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import type { NewInstrument } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const stranger = { register, viewer: anonymousViewer, accountName: undefined };
const area = { page: 1, left: 0.1, top: 0.1, width: 0.5, height: 0.1 };
const otherArea = { ...area, top: 0.5 };
const refused = (fault: string) => ({ code: "MALFORMED_REQUEST", data: { fault } });
const conflict = { code: "CONFLICT_EXISTS" };
const line = (name: string, isProtected = false) => ({ role: "grantee", name, isProtected });

test("hiding at the counter", async (t) => {
  const { counter, registers, notary, fieldsOf, publicText } = await openCounter(t);
  let count = 0;
  async function prepare(name: string, change: Partial<NewInstrument> = {}): Promise<NewInstrument> {
    const { scan } = await counter.uploadScan(clerk, testPdf(`Deed ${++count}`));
    return { scan, values: { kind: "deed" }, lines: [line("OAK, BEN"), line(name)], ...change };
  }
  const send = (instrument: NewInstrument) => counter.recordInstrument(clerk, instrument);
  const record = async (name: string, change?: Partial<NewInstrument>) =>
    (await send(await prepare(name, change))).number;
  const copyOf = async (number: string) => (await fieldsOf(number))["copy"];
  async function assertRefused(request: () => Promise<unknown>, error: object | ((error: never) => boolean)) {
    const { size } = notary.status.head;
    await assert.rejects(request(), error);
    assert.equal(notary.status.head.size, size);
  }
  const assertFault = (request: () => Promise<unknown>, fault: string) =>
    assertRefused(request, ({ data }: { data: { fault?: string } }) => data.fault === fault);

  const mortgage = await record("MC DONALD, RONA A", { hidden: [area] });

  await t.test("a search result gives each name its role, and leaves out a protected one", async () => {
    const number = await record("", {
      lines: [{ role: "grantor", name: "YEW, IVO" }, line("QUILL, UNA", true)],
      hidden: [area],
    });
    const { records } = await registers.search(register, "yew", anonymousViewer);
    assert.deepEqual(records.find((found) => found.number === number)?.lines, [{ role: "grantor", name: "YEW, IVO" }]);
  });

  await t.test("the public's picture of a page has the black areas, and is withheld with the image", async () => {
    const number = await record("FIR, ODA");
    const isBlackAtArea = async (picture: Promise<Uint8Array>): Promise<boolean> => {
      const png = Buffer.from(await picture);
      const [columns, rows] = [png.readUInt32BE(16), png.readUInt32BE(20)];
      const pixels = inflateSync(png.subarray(41, 41 + png.readUInt32BE(33)));
      return pixels[Math.round(0.55 * rows) * (columns + 1) + Math.round(0.3 * columns)] === 0;
    };
    const publicPage = (page = 1) => counter.renderPublicPage(stranger, number, page);
    assert.equal(await isBlackAtArea(publicPage()), false);
    await assert.rejects(publicPage(2), { code: "NOT_FOUND" });
    await counter.shieldNames(clerk, number, { version: 1, hidden: [otherArea] });
    assert.equal(await isBlackAtArea(publicPage()), true);
    await counter.shieldNames(clerk, number, { version: 2, names: ["FIR, ODA"] });
    await assert.rejects(publicPage(), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("a newly protected name withholds the image, whatever is blacked out", async () => {
    for (const _ of [1, 2])
      await counter.shieldNames(clerk, mortgage, { version: 1, names: ["MC DONALD, RONA A"], hidden: [area] });
    await assert.rejects(counter.renderPaper(stranger, mortgage, "certified", "en"), { code: "POLICY_FORBIDDEN" });
    await counter.shieldNames(clerk, mortgage, { version: 2, hidden: [area, otherArea] });
    assert.equal(await copyOf(mortgage), "withheld");
  });

  await t.test("an area that covers nothing is refused", async () => {
    for (const empty of [{ width: 0 }, { height: 0 }, { left: 1 }, { top: 1 }]) {
      const hidden = [{ ...area, ...empty }];
      await assertRefused(() => counter.shieldNames(clerk, mortgage, { version: 3, hidden }), refused("area"));
      await assertRefused(() => counter.releaseImage(clerk, mortgage, { version: 3, hidden }), refused("area"));
    }
  });

  await t.test("a release needs a black area, and the version that the clerk has seen", async () => {
    await assertRefused(() => counter.releaseImage(clerk, mortgage, { version: 3, hidden: [] }), refused("uncovered"));
    await assertRefused(() => counter.releaseImage(clerk, mortgage, { version: 2 }), conflict);
    for (const _ of [1, 2]) await counter.releaseImage(clerk, mortgage, { version: 3 });
    assert.equal(await copyOf(mortgage), "redacted");
  });

  await t.test("a released image stays public while areas are added, and not when one is taken away", async () => {
    await counter.shieldNames(clerk, mortgage, { version: 4, hidden: [otherArea, area, { ...area, top: 0.8 }] });
    assert.equal(await copyOf(mortgage), "redacted");
    await counter.shieldNames(clerk, mortgage, { version: 5, hidden: [area] });
    assert.equal(await copyOf(mortgage), "withheld");
  });

  await t.test("a request without areas keeps them, and an old release does not undo it", async () => {
    const number = await record("ELM, JO", { hidden: [area] });
    await counter.shieldNames(clerk, number, { version: 1, names: ["ELM, JO"] });
    await assertRefused(() => counter.releaseImage(clerk, number, { version: 1 }), conflict);
    assert.partialDeepStrictEqual(await fieldsOf(number), {
      copy: "withheld",
      "counter-hidden": JSON.stringify([area]),
    });
  });

  await t.test("a copy that was being drawn while a name was shielded is not handed out", async (t) => {
    const number = await record("FIR, IDA");
    const { signPdf } = notary;
    const signing = t.mock.method(notary, "signPdf", async (pdf: Uint8Array) => {
      signing.mock.restore();
      await counter.shieldNames(clerk, number, { version: 1, names: ["FIR, IDA"] });
      return signPdf(pdf);
    });
    await assert.rejects(counter.renderPaper(stranger, number, "certified", "en"), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("a protected name is recorded again only shielded, or with the clerk's word", async () => {
    const name = "Rona McDonald";
    const again = await prepare(name);
    await assertRefused(() => send(again), { data: { fault: "protected_name", names: [name], numbers: [mortgage] } });
    await assertFault(() => send({ ...again, publicNames: ["OAK, BEN"] }), "protected_name");
    await assertFault(
      () => send({ ...again, lines: [line("A")], values: { kind: "deed", book: name } }),
      "protected_name",
    );
    assert.match(await publicText((await send({ ...again, publicNames: [name] })).number), /McDonald/);
    assert.equal(await copyOf(await record("", { lines: [line(name, true)], hidden: [area] })), "withheld");
  });

  await t.test(
    "a correction warns too, and what it makes public again withholds the image when it is shielded",
    async () => {
      const number = await record("", { lines: [line("YEW, KIM", true)], hidden: [area] });
      await counter.releaseImage(clerk, number, { version: 1 });
      const correction = { version: 2, note: "Order lifted", lines: [line("YEW, KIM")] };
      await assertFault(() => counter.correctIndex(clerk, number, correction), "protected_name");
      await counter.correctIndex(clerk, number, { ...correction, publicNames: ["YEW, KIM"] });
      await counter.shieldNames(clerk, number, { version: 3, names: ["YEW, KIM"] });
      assert.equal(await copyOf(number), "withheld");
    },
  );

  await t.test("a correction adds a protected name without ever showing it", async () => {
    const number = await record("ASH, LI", { hidden: [area] });
    await counter.correctIndex(clerk, number, { version: 1, note: "Missed", lines: [line("YEW, KIM", true)] });
    assert.partialDeepStrictEqual(await fieldsOf(number), { copy: "withheld", protected: "YEW, KIM", note: "Missed" });
    assert.doesNotMatch(await publicText(number), /YEW, KIM/);
  });

  await t.test("a typed field is shielded, before or after recording", async () => {
    const values = { kind: "deed", book: "14 Quince Street | rear" };
    const later = await record("ASH, LI", { values });
    assert.match(await publicText(later), /Quince/);
    for (const _ of [1, 2]) await counter.shieldNames(clerk, later, { version: 1, names: [values.book] });
    const atOnce = await record("ASH, LI", { values, protectedFields: ["book"] });
    for (const number of [later, atOnce]) {
      assert.doesNotMatch(await publicText(number), /Quince/);
      assert.partialDeepStrictEqual(await fieldsOf(number), { copy: "withheld", protected: "14 Quince Street / rear" });
    }
    assert.doesNotMatch(JSON.stringify(await registers.search(register, "quince", anonymousViewer)), /\d-0000/);
    assert.match(JSON.stringify(await registers.search(register, "quince", registrarViewer)), new RegExp(later));
    const misnamed = await prepare("ASH, LI", { protectedFields: ["book"] });
    await assertRefused(() => send(misnamed), refused("field"));
  });

  await t.test("the reason of a rejection is shielded", async () => {
    const reason = "Judge Larch did not sign";
    const { number } = await counter.reject(clerk, { reason, request: "larch" });
    await counter.shieldNames(clerk, number, { version: 1, names: [reason] });
    assert.doesNotMatch(await publicText(number), /Larch/);
  });

  await t.test("a scan that is sent again with other details is a conflict", async () => {
    const instrument = await prepare("PINE, MAX", { refers: [mortgage] });
    const { number } = await send(instrument);
    const changes: Partial<NewInstrument>[] = [
      { lines: [line("OAK, BEN"), line("PINE, MAX", true)] },
      { lines: [line("OAK, BEN"), line("PINE, MAY")] },
      { lines: [line("OAK, BEN"), { role: "grantor", name: "PINE, MAX" }] },
      { lines: [line("OAK, BEN")] },
      { values: { kind: "lien" } },
      { values: { kind: "deed", book: "7" } },
      { hidden: [area] },
      { refers: [] },
    ];
    async function checkRepeats(): Promise<void> {
      for (const change of changes)
        await assertRefused(() => send({ ...instrument, ...change }), { ...conflict, message: new RegExp(number) });
      assert.deepEqual(await send(instrument), { number, isRepeated: true });
    }
    await checkRepeats();
    await counter.shieldNames(clerk, number, { version: 1, names: ["PINE, MAX"] });
    await checkRepeats();
  });
});
