// The counter of a register that has another name than its template, through the API.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, openSealedPdf, sha256, verify } from "@attestry/core";
import { createCounterClient, createRegisterClient } from "@attestry/core/client";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { noPdfText, officeAt, paper, secretArea, startInstruments, textOf } from "../../test-kit/counter.ts";
import { toLocalTimeText } from "./counter-steps.ts";

test("the time of receipt is the office's own", () => {
  const seconds = Date.parse("2027-01-01T06:04:00Z") / 1000;
  assert.deepEqual(
    ["America/Los_Angeles", "Asia/Kathmandu", undefined].map((zone) => toLocalTimeText(seconds, zone)),
    ["2026-12-31T22:04:00-08:00", "2027-01-01T11:49:00+05:45", "2027-01-01T06:04:00+00:00"],
  );
});

test("a counter", async (t) => {
  const server = await startTestServer(t, { clock: clockFrom("2026-06-01T09:00:00Z") });
  const token = await startInstruments(server, "deeds");
  const { clerk, stranger, anybody, staff, record } = officeAt(server.url, token, "deeds");
  const numbered = (count: number): string => `2026-${String(count).padStart(6, "0")}`;
  const valuesOf = async (count: number): Promise<Record<string, string | undefined>> =>
    Object.fromEntries((await anybody.record("deeds", numbered(count))).fields.map(({ name, value }) => [name, value]));
  const mortgage = await paper("MORTGAGE", "", 3);

  await t.test("goes on after the imported numbers, and charges by the table", async () => {
    const old = [numbered(7), numbered(41), "1999-000900", "9"].map((number) => ({ number, holders: [] }));
    assert.equal((await staff.importRecords("deeds", { records: old })).imported, 4);
    const lines = [..."ABCDE"].map((name) => ({ role: name === "E" ? "grantee" : "grantor", name: `OAK, ${name}` }));
    const answer = await record(mortgage, "mortgage", "", "", { lines: [...lines, { role: "parcel", name: "1-2" }] });
    assert.deepEqual(answer, { number: numbered(42), isRepeated: false });
    const { fee, pages, clerk: who, "counter-scan": scan } = await valuesOf(42);
    assert.deepEqual([fee, pages, who, scan], ["28.00 USD", "3", undefined, undefined]);
  });

  await t.test("uses no number for what it refuses, and none twice for a repeated request", async () => {
    const [release, refused] = [await paper("RELEASE"), (fault: string) => ({ data: { fault, status: 400 } })];
    await assert.rejects(clerk.storeScan(Buffer.from("a letter")), refused("not_scan"));
    await assert.rejects(clerk.storeScan(Buffer.from("%PDF-1.7 and no more")), refused("damaged"));
    await assert.rejects(record(release, "gift", "A", "B"), { code: "MALFORMED_STEP" });
    await assert.rejects(record(release, "deed", "A", " "), refused("name"));
    await assert.rejects(
      record(release, "deed", "A", "B", { values: { kind: "deed", fee: "0" } }),
      refused("own_field"),
    );
    await assert.rejects(record(release, "deed", "A", "B", { lines: [{ role: "king", name: "A" }] }), /no entry kind/);
    await assert.rejects(record(release, "release", "A", "B", { refers: ["77"] }), refused("not_indexed"));
    await assert.rejects(stranger.storeScan(release), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(
      createCounterClient("land", { url: server.url, token }).storeScan(release),
      /has no recording desk/,
    );
    await assert.rejects(record(mortgage, "deed", "A", "B"), {
      code: "CONFLICT_EXISTS",
      data: { fault: "other_details", numbers: [numbered(42)], status: 409 },
    });
    for (const isRepeated of [false, true])
      assert.deepEqual(await clerk.reject({ reason: "Not signed", request: "1" }), {
        number: numbered(43),
        isRepeated,
      });
    assert.equal((await valuesOf(43))["reason"], "Not signed");
    await assert.rejects(record(release, "release", "A", "B", { refers: [numbered(43)] }), refused("rejected"));
    assert.equal(
      (await record(release, "release", "OAK, E", "OAK, B", { refers: [numbered(42)] })).number,
      numbered(44),
    );
  });

  await t.test(
    "finds a number that is typed without its zeros or separators, before those that begin like it",
    async () => {
      const year = numbered(0).slice(0, 4);
      await staff.importRecords("deeds", { records: [{ number: "1999-900001", holders: [] }] });
      const found = async (text: string) => (await anybody.search("deeds", text)).map(({ number }) => number);
      for (const text of [`${year}-42`, `${year}/0042`, `${year} 42`, `${year}000042`])
        assert.deepEqual(await found(text), [numbered(42)], text);
      assert.deepEqual(await found("1999-900"), ["1999-000900", "1999-900001"]);
      assert.deepEqual([await found("009"), await found(`${year}4-2`)], [["9"], []]);
    },
  );

  await t.test("prints an extract for people, with the time in words", { skip: noPdfText }, async () => {
    const [text = ""] = textOf((await staff.extract("deeds", numbered(42))).pdf).split("Technical details");
    assert.match(text, /Received\s+\w+ \d+, \d{4} at/);
    assert.doesNotMatch(text, /[0-9a-f]{64}|[{[]/);
  });

  await t.test("finds an imported column under its own name, once the profile says so", async () => {
    await staff.importRecords("deeds", { records: [{ number: "L", holders: [], fields: { LEGAL: "MILL ADDITION" } }] });
    assert.deepEqual(await staff.search("deeds", "mill addition"), []);
    const profile = JSON.parse((await anybody.profile("deeds")).text);
    profile.fields.LEGAL = { search: true };
    await createRegisterClient({ url: server.url, token: server.token }).proposeProfile(
      "deeds",
      JSON.stringify(profile),
    );
    const found = await Promise.all([staff, anybody].map((who) => who.search("deeds", "mill addition")));
    assert.deepEqual(
      found.map(({ length }) => length),
      [1, 0],
    );
  });

  await t.test("marks a wrong reference, and takes the mark back if it was right after all", async () => {
    const [release, wrong, right] = [numbered(44), numbered(42), numbered(41)];
    const correct = (version: number, change: { refers?: string[]; wrongRefers?: string[] }): Promise<void> =>
      clerk.correct(release, { version, note: "Misread", ...change });
    await assert.rejects(correct(1, { wrongRefers: [right] }), /does not refer to/);
    await correct(1, { wrongRefers: [wrong], refers: [right] });
    assert.equal((await valuesOf(44))["counter-wrong"], JSON.stringify([wrong]));
    await correct(2, { refers: [wrong] });
    assert.equal((await valuesOf(44))["counter-wrong"], "[]");
    const { links = [] } = await anybody.record("deeds", release);
    assert.deepEqual(links.map((link) => link.record).sort(), [right, wrong]);
  });

  await t.test("does not let a page that was open earlier uncover what a colleague has blacked out", async () => {
    const { number } = await record(await paper("LEASE"), "lease", "OAK, BEN", "BIRCH, EVA");
    for (const _ of [1, 2]) await clerk.shield(number, { version: 1, hidden: [secretArea] });
    await assert.rejects(clerk.shield(number, { version: 1, hidden: [] }), { code: "CONFLICT_EXISTS" });
    assert.equal((await valuesOf(45))["copy"], "redacted");
    await clerk.shield(number, { version: 2, hidden: [] });
    assert.equal((await valuesOf(45))["copy"], "whole");
  });

  await t.test("does not say that a correction of the index has ended a paper's effect", async () => {
    const ended = (await staff.record("deeds", numbered(42))).entries.slice(0, 1).map(({ id }) => id);
    await clerk.correct(numbered(42), { version: 1, note: "Misread", ended });
    const { steps } = await (await server.fetch(`/v1/papers/${encodeHex(sha256(mortgage))}`)).json();
    assert.equal(steps.length, 1);
    // Only its recorded release has ended the mortgage.
    assert.partialDeepStrictEqual(steps[0].ended, { name: "record", reason: "released", instrument: numbered(44) });
  });

  await t.test("hands out sealed copies", async () => {
    await assert.rejects(stranger.paper(numbered(42), "stamped-copy"), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(stranger.paper(numbered(41), "certified-copy"), /has no image/);
    const sealed = openSealedPdf(await clerk.paper(numbered(42), "stamped-copy"));
    assert.ok(sealed);
    assert.deepEqual(Buffer.from(sealed.original.subarray(0, mortgage.length)), mortgage);
    const report = await verify({
      proof: sealed.proof,
      digest: sha256(sealed.original),
      trust: trustIn(server.notary),
    });
    assert.deepEqual(
      report.checks.filter(({ status }) => status === "fail"),
      [],
    );
  });

  await t.test(
    "prints a receipt, with a refund for the name that was corrected away",
    { skip: noPdfText },
    async () => {
      const receipt = textOf(await clerk.paper(numbered(42), "receipt"));
      assert.match(receipt, /Cleo Clerk.*\$10\.00.*\$17\.00\s+2 × \$8\.50\s+Total\s+\$27\.00.*refunded\s+\$1\.00/s);
    },
  );
});
