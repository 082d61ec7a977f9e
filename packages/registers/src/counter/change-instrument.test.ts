// Correcting the index of an instrument, and shielding. The instruments are imported, so that no scan has to be read.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { IndexCorrection, Shielding } from "@attestry/core/client";
import { counterFields } from "@attestry/core/internal/register";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import type { Viewer } from "../model/viewer.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const area = { page: 2, left: 0.1, top: 0.1, width: 0.5, height: 0.1 };
const scanFields = { "counter-scan": "5".repeat(64), pages: "2", copy: "whole", "counter-hidden": "[]" };
const refused = (fault: string) => ({ code: "MALFORMED_REQUEST", data: { fault } });
const grantee = (name: string) => ({ role: "grantee", name });

test("changes at the counter", async (t) => {
  const { counter, registers, notary, fieldsOf, publicText } = await openCounter(t);
  const recordOf = (number: string) => registers.getRecord(register, number, registrarViewer);
  const namesOf = async (number: string) => (await recordOf(number)).entries.map(({ name }) => name);
  let count = 0;

  /** An instrument at version 1, from OAK, BEN to ZORN, AL. */
  async function addInstrument(fields: Record<string, string> = scanFields, refers: string[] = []): Promise<string> {
    const number = `OLD-${++count}`;
    const entries = [
      { kind: "grantor", name: "OAK, BEN" },
      { kind: "grantee", name: "ZORN, AL" },
    ];
    const record = { number, holders: [], entries, fields: { kind: "deed", ...fields }, refers };
    assert.deepEqual((await registers.importRecords(register, { records: [record] })).refused, []);
    return number;
  }

  async function assertNothingLogged(act: () => Promise<unknown>): Promise<void> {
    const { size } = notary.status.head;
    await act();
    assert.equal(notary.status.head.size, size);
  }

  const [earlier, other] = [await addInstrument(), await addInstrument()];
  const { number: rejected } = await counter.reject(clerk, { reason: "Not signed", request: "1" });
  const correct = (number: string, version: number, change: Partial<IndexCorrection>): Promise<void> =>
    counter.correctIndex(clerk, number, { version, note: "Misread", ...change });
  const shield = (number: string, shielding: Shielding): Promise<void> => counter.shieldNames(clerk, number, shielding);

  const deed = await addInstrument(scanFields, [earlier]);
  await correct(deed, 1, { values: { kind: "lease" } });
  const ended = (await recordOf(deed)).entries.slice(1).map(({ id }) => id);
  const corrections: Record<string, Partial<IndexCorrection>> = {
    "ends a line": { ended },
    "adds a line": { lines: [grantee("BIRCH, EVA")] },
    "adds a reference": { refers: [other] },
    "marks a reference as wrong": { wrongRefers: [earlier] },
    "changes a field": { values: { kind: "lien" } },
  };
  const changes: (readonly [string, (version: number) => Promise<void>])[] = [
    ...Object.entries(corrections).map(
      ([name, change]) => [name, (version: number) => correct(deed, version, change)] as const,
    ),
    ["shields a name", (version) => shield(deed, { version, names: ["ZORN, AL"] })],
    ["blacks out an area", (version) => shield(deed, { version, hidden: [area] })],
  ];
  for (const [name, send] of changes)
    await t.test(`a request that ${name} is refused for any version but the current one`, () =>
      assertNothingLogged(async () => {
        for (const version of [1, 3]) await assert.rejects(send(version), { code: "CONFLICT_EXISTS" });
      }),
    );

  const wrongCorrections: Record<string, [Partial<IndexCorrection>, fault: string]> = {
    "has no reason": [{ ended, note: " " }, "reason"],
    "changes nothing": [{}, "unchanged"],
    "has a line without a name": [{ lines: [grantee("A"), grantee("-")] }, "name"],
    "refers to the instrument itself": [{ refers: [other, deed] }, "rejected"],
    "refers to a rejected paper": [{ refers: [other, rejected], refersOutside: true }, "rejected"],
    "refers to a number that the index lacks": [{ refers: [other, "77"] }, "not_indexed"],
    "marks a reference that is not there": [{ wrongRefers: [earlier, other] }, "not_referred"],
  };
  for (const [name, [change, fault]] of Object.entries(wrongCorrections))
    await t.test(`a correction that ${name} is refused`, () =>
      assertNothingLogged(() => assert.rejects(correct(deed, 2, change), refused(fault))),
    );

  await t.test("a correction sets none of the counter's own fields", () =>
    assertNothingLogged(async () => {
      for (const field of counterFields)
        await assert.rejects(correct(deed, 2, { values: { kind: "deed", [field]: "1" } }), refused("own_field"), field);
    }),
  );

  await t.test("a correction that the rules do not allow is refused", () =>
    assertNothingLogged(async () => {
      const notAllowed = { code: "MALFORMED_REQUEST", message: /rules do not allow/ };
      await assert.rejects(correct(deed, 2, { values: { "old-kind": "7" } }), notAllowed);
      await assert.rejects(correct(rejected, 1, { values: { kind: "deed" } }), notAllowed);
    }),
  );

  await t.test("an unknown instrument is neither corrected nor shielded", async () => {
    await assert.rejects(correct("77", 1, { ended }), { code: "NOT_FOUND" });
    await assert.rejects(shield("77", { version: 1 }), { code: "NOT_FOUND" });
  });

  await t.test("each kind of correction is enough on its own", async () => {
    for (const [index, change] of Object.values(corrections).entries()) await correct(deed, 2 + index, change);
    assert.deepEqual(await namesOf(deed), ["OAK, BEN", "BIRCH, EVA"]);
    assert.partialDeepStrictEqual(await fieldsOf(deed), { kind: "lien", "counter-wrong": JSON.stringify([earlier]) });
  });

  await t.test("a correction keeps its reason and its clerk, for staff alone", async () => {
    assert.partialDeepStrictEqual(await fieldsOf(deed), { note: "Misread", clerk: "Cleo Clerk" });
    assert.doesNotMatch(await publicText(deed), /Misread|Cleo/);
  });

  await t.test(
    "wrong references add up, and a reference that was right after all loses only its own mark",
    async () => {
      const number = await addInstrument({}, [earlier]);
      const marks = async () => (await fieldsOf(number))["counter-wrong"];
      await correct(number, 1, { refers: [other, other] });
      assert.equal(await marks(), undefined);
      await correct(number, 2, { wrongRefers: [earlier] });
      await correct(number, 3, { wrongRefers: [other] });
      assert.equal(await marks(), JSON.stringify([earlier, other]));
      await correct(number, 4, { refers: [deed, earlier] });
      assert.equal(await marks(), JSON.stringify([other]));
      const { links = [] } = await recordOf(number);
      assert.deepEqual(links.map(({ record }) => record).sort(), [earlier, other, deed]);
    },
  );

  await t.test("shielding is refused for a name that the index lacks, or a page that the scan lacks", () =>
    assertNothingLogged(async () => {
      await assert.rejects(shield(other, { version: 1, names: ["ZORN, AL", "ELM, JO"] }), refused("name"));
      await assert.rejects(shield(other, { version: 1, hidden: [area, { ...area, page: 3 }] }), refused("page"));
    }),
  );

  // Once the name is shielded, an import would protect it too.
  const unshielded = await Array.fromAsync({ length: 4 }, () => addInstrument());
  const withoutScan = await addInstrument({});
  const cutOff = await addInstrument({ ...scanFields, copy: "withheld", protected: "ZORN, AL" });

  await t.test("a shielded name is erased from the index, and only staff see or find it", async () => {
    const number = unshielded.pop() ?? assert.fail();
    const isFoundBy = async (viewer: Viewer): Promise<boolean> =>
      JSON.stringify(await registers.search(register, "zorn", viewer)).includes(`"${number}"`);
    assert.equal(await isFoundBy(anonymousViewer), true);
    await shield(number, { version: 1, names: [" Zorn, Al"] });
    assert.deepEqual(await namesOf(number), ["OAK, BEN", undefined]);
    assert.partialDeepStrictEqual(await fieldsOf(number), { protected: "Zorn, Al", copy: "withheld" });
    assert.doesNotMatch(await publicText(number), /zorn/i);
    assert.deepEqual([await isFoundBy(anonymousViewer), await isFoundBy(registrarViewer)], [false, true]);
  });

  await t.test("shielding erases each of its names in every version, also from lines that have ended", async () => {
    const number = unshielded.pop() ?? assert.fail();
    const wrong = (await recordOf(number)).entries.slice(1).map(({ id }) => id);
    await correct(number, 1, {
      ended: wrong,
      lines: [grantee("ZORNE, AL"), { role: "grantor", name: "ZORNE, AL" }],
      publicNames: ["ZORNE, AL"],
    });
    const readChanges = async () => (await recordOf(number)).steps.slice(0, 2).map(({ changes }) => changes);
    assert.doesNotMatch(await publicText(number), /ZORN, AL/);
    assert.match(JSON.stringify(await readChanges()), /ZORN, AL/);
    await shield(number, { version: 2, names: ["ZORN, AL", "ZORNE, AL"] });
    assert.doesNotMatch(JSON.stringify(await readChanges()), /ZORN/);
    assert.doesNotMatch(await publicText(number), /ZORN/);
    assert.match(await publicText(number), /OAK, BEN/);
  });

  await t.test("a further name joins those that are protected, and a repeated request changes nothing", async () => {
    const number = unshielded.pop() ?? assert.fail();
    await shield(number, { version: 1, names: ["ZORN, AL"] });
    const further = { version: 2, names: ["zorn, al", "OAK, BEN"] };
    await shield(number, further);
    await assertNothingLogged(() => shield(number, further));
    await assertNothingLogged(() => shield(number, { version: 1, names: ["ZORN, AL"] }));
    assert.equal((await fieldsOf(number))["protected"], "ZORN, AL | OAK, BEN");
    assert.deepEqual(await namesOf(number), [undefined, undefined]);
  });

  await t.test("repeating a request that was cut off before the erasure completes it", async () => {
    const number = cutOff;
    await shield(number, { version: 1, names: ["ZORN, AL"] });
    assert.deepEqual([(await recordOf(number)).version, await namesOf(number)], [1, ["OAK, BEN", undefined]]);
  });

  await t.test("black areas can be moved, and erase no name", async () => {
    const [number, moved] = [unshielded.pop() ?? assert.fail(), [{ ...area, page: 1 }]];
    await shield(number, { version: 1, hidden: [area] });
    await shield(number, { version: 2, hidden: moved });
    const fields = await fieldsOf(number);
    assert.deepEqual([fields["counter-hidden"], "protected" in fields], [JSON.stringify(moved), false]);
    assert.deepEqual(await namesOf(number), ["OAK, BEN", "ZORN, AL"]);
  });

  await t.test("a name is shielded in an instrument without a scan, which gets no copy by it", async () => {
    const number = withoutScan;
    await shield(number, { version: 1, names: ["ZORN, AL"] });
    assert.deepEqual(await fieldsOf(number), { kind: "deed", protected: "ZORN, AL", clerk: "Cleo Clerk" });
  });
});
