// Recording a scan, and rejecting a paper: what is refused, and what the public learns.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import type { NewInstrument } from "@attestry/core/client";
import { counterFields } from "@attestry/core/internal/register";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const area = { page: 1, left: 0.1, top: 0.1, width: 0.5, height: 0.1 };
const refused = (fault: string) => ({ code: "MALFORMED_REQUEST", data: { fault } });
const line = (name: string, isProtected = false) => ({ role: "grantee", name, isProtected });

test("recording", async (t) => {
  const { counter, registers, notary, letters, fieldsOf, publicText } = await openCounter(t, {
    timeZone: "Asia/Kathmandu",
  });
  let count = 0;
  const takeScan = async (): Promise<string> => (await counter.uploadScan(clerk, testPdf(`Deed ${++count}`))).scan;
  const send = (scan: string, change: Partial<NewInstrument> = {}) =>
    counter.recordInstrument(clerk, { scan, values: { kind: "deed" }, lines: [line("OAK, BEN")], ...change });
  const record = async (change?: Partial<NewInstrument>) => (await send(await takeScan(), change)).number;

  const first = await record();
  const { number: rejected } = await counter.reject(clerk, { reason: "Not signed", request: "1" });
  const scan = await takeScan();

  async function assertRefused(request: () => Promise<unknown>, error: object): Promise<void> {
    const { size } = notary.status.head;
    await assert.rejects(request(), error);
    assert.equal(notary.status.head.size, size);
  }

  const wrongInstruments: Record<string, [Partial<NewInstrument>, fault: string]> = {
    "has no kind": [{ values: {} }, "kind"],
    "has a line without a letter or digit": [{ lines: [line("A"), line(" - ")] }, "name"],
    "has a name with the separator of protected names": [{ lines: [line("A"), line("B | C")] }, "name"],
    "refers to a number that the index lacks": [{ refers: [first, "77"] }, "not_indexed"],
    "refers to a rejected paper": [{ refers: [first, rejected] }, "rejected"],
    "refers to a rejected paper as if to an older book": [{ refers: [rejected], refersOutside: true }, "rejected"],
    "blacks out a page that the scan lacks": [{ hidden: [area, { ...area, page: 2 }] }, "page"],
  };
  for (const [name, [change, fault]] of Object.entries(wrongInstruments))
    await t.test(`an instrument that ${name} is refused`, () =>
      assertRefused(() => send(scan, change), refused(fault)),
    );

  await t.test("a clerk sets none of the counter's own fields", async () => {
    for (const field of counterFields)
      await assertRefused(() => send(scan, { values: { kind: "deed", [field]: "1" } }), refused("own_field"));
  });

  await t.test("a scan that was never taken in is refused", () =>
    assertRefused(() => send("5".repeat(64)), { code: "NOT_FOUND" }),
  );

  await t.test("a rejection without a reason is refused", () =>
    assertRefused(() => counter.reject(clerk, { reason: " ", request: "2" }), refused("reason")),
  );

  await t.test("each rejection has its own number, and its request takes no other reason", async () => {
    await assertRefused(() => counter.reject(clerk, { reason: "Another", request: "1" }), { code: "CONFLICT_EXISTS" });
    const again = await counter.reject(clerk, { reason: "Not signed", request: "1" });
    assert.deepEqual(again, { number: rejected, isRepeated: true });
    assert.equal((await counter.reject(clerk, { reason: "Not signed", request: "2" })).isRepeated, false);
  });

  await t.test("a name in any script, a parcel's number, and a reference to an older book are accepted", async () => {
    const number = await record({ lines: [line("李"), line("12")], refers: ["77", first, "77"], refersOutside: true });
    const { links = [] } = await registers.getRecord(register, number, registrarViewer);
    assert.deepEqual(links.map((link) => link.record).sort(), [first, "77"].sort());
  });

  await t.test("an instrument has its clerk and the office's time", async () => {
    const { clerk: name, recorded = "" } = await fieldsOf(first);
    assert.deepEqual([name, recorded.slice(-6)], ["Cleo Clerk", "+05:45"]);
  });

  await t.test("a scan says whether it is recorded, and the public does not learn its hash", async () => {
    const file = testPdf("Lease");
    const taken = await counter.uploadScan(clerk, file);
    assert.deepEqual(Object.keys(taken), ["scan", "pages"]);
    const { number } = await send(taken.scan);
    assert.deepEqual(await counter.uploadScan(clerk, file), { ...taken, number });
    assert.doesNotMatch(await publicText(number), new RegExp(`${taken.scan}|${encodeHex(sha256(file))}`));
  });

  await t.test("a file that two clerks send at once is stored and recorded once", async () => {
    const { size } = notary.status.head;
    await takeScan();
    const [entriesOfOne, file] = [notary.status.head.size - size, testPdf("Twice")];
    const taken = await Promise.all([1, 2].map(() => counter.uploadScan(clerk, file)));
    assert.equal(notary.status.head.size, size + 2 * entriesOfOne);
    const answers = await Promise.all(taken.map(({ scan }) => send(scan)));
    assert.deepEqual(answers.map(({ isRepeated }) => isRepeated).sort(), [false, true]);
  });

  const protectedLines = [line("OAK, BEN"), line(" ZORN, AL", true), line("QUILL, INEZ", true)];
  const copies: Record<string, [Partial<NewInstrument>, copy: string, names: string | undefined]> = {
    "with nothing hidden": [{}, "whole", undefined],
    "with a black area": [{ hidden: [area] }, "redacted", undefined],
    "with one protected name": [{ lines: [line("ZORN, AL", true)] }, "withheld", "ZORN, AL"],
    "with protected names and a black area": [
      { lines: protectedLines, hidden: [area] },
      "withheld",
      "ZORN, AL | QUILL, INEZ",
    ],
  };
  for (const [name, [change, copy, names]] of Object.entries(copies))
    await t.test(`the public copy of an instrument ${name} is ${copy}`, async () => {
      const fields = await fieldsOf(await record(change));
      assert.deepEqual(
        [fields["copy"], fields["protected"], fields["counter-hidden"]],
        [copy, names, JSON.stringify(change.hidden ?? [])],
      );
    });

  await t.test("the line of a protected person has nothing that depends on their name", async () => {
    const number = await record({ lines: protectedLines });
    const { entries } = await registers.getRecord(register, number, registrarViewer);
    assert.deepEqual(
      entries.map(({ name, party }) => party && name),
      ["OAK, BEN", undefined, undefined],
    );
    assert.doesNotMatch(await publicText(number), /ZORN|QUILL/);
  });

  await t.test("somebody who follows a name is alerted, except where it is protected", async () => {
    const request = { address: "watcher@example.org", language: "en", name: "Eva Birch" } as const;
    await registers.mailAlerts.request(register, request, anonymousViewer);
    await registers.mailAlerts.confirm(/#confirm=(\S+)/.exec(letters[0]?.paragraphs.join(" ") ?? "")?.[1] ?? "");
    await record({ lines: [line("BIRCH, EVA", true)] });
    const number = await record({ lines: [line("OAK, BEN"), line("BIRCH, EVA")], publicNames: ["BIRCH, EVA"] });
    const alerts = () =>
      letters
        .filter(({ unsubscribeUrl }) => unsubscribeUrl !== undefined)
        .map(({ paragraphs }) => paragraphs.slice(1, 3));
    const [alert, ...others] = await eventually(alerts, ({ length }) => length > 0, 30_000);
    assert.match(alert?.join("\n") ?? "", new RegExp(`^Grantee: BIRCH, EVA\n.*${number}:$`));
    assert.deepEqual(others, []);
  });

  await t.test("an office whose profile asks for no kind records without one", async () => {
    const profile = JSON.parse((await registers.getProfile(register)).text);
    delete profile.fields.kind;
    await registers.proposeProfile(register, JSON.stringify(profile), localPrincipal);
    assert.equal((await send(scan, { values: {} })).isRepeated, false);
  });
});
