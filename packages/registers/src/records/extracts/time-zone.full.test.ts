// An evening's filing belongs to the agency's day, which in UTC is over.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../../test-kit/county.ts";

const skip = spawnSync("pdftotext", ["-v"]).error !== undefined && "needs pdftotext: apt-get install poppler-utils";
const textOf = (input: Uint8Array): string =>
  spawnSync("pdftotext", ["-", "-"], { input, encoding: "utf8" }).stdout.replaceAll(/\s+/g, " ");

for (const [timeZone, day, time, year] of [
  ["America/Los_Angeles", "December 31, 2025", "December 31, 2025 at 10:04:00 PM PST", "2025"],
  [undefined, "January 1, 2026", "January 1, 2026 at 6:04:00 AM UTC", "2026"],
] as const)
  test(`papers, record numbers and "today" follow the zone ${timeZone ?? "UTC, if none is set"}`, {
    skip,
  }, async (t) => {
    const server = await startTestServer(t, { timeZone, clock: () => Date.parse("2026-01-01T06:04:00Z") });
    const [county, people] = [countyAt(server), createPeople()];
    await populate(county, people);
    const declare = (born: string) =>
      county.apply(
        { about: ["births", "new", "declare"], change: [opening], set: { "date-of-birth": born }, assign: true },
        people.mother,
      );
    assert.match((await declare("2025-12-31")).record, new RegExp(`^\\D*${year}`));
    if (timeZone === undefined) await declare("2026-01-01");
    else await assert.rejects(declare("2026-01-01"), /is in the future/);

    await county.apply({ about: ["births", "B1", "certify"] }, people.mother, people.clerk);
    const certificate = await server.fetch("/v1/entries/0/certificate.pdf");
    const papers = {
      extract: textOf((await county.admin.extract("land", "1")).pdf),
      birth: textOf(await county.admin.certificate("births", "B1")),
      entry: textOf(new Uint8Array(await certificate.arrayBuffer())),
    };
    for (const [paper, text] of Object.entries(papers)) {
      assert.ok(text.includes(paper === "birth" ? `Clerk, on ${day}. Issued on ${time}` : time), `${paper}: ${text}`);
      assert.doesNotMatch(text, timeZone === undefined ? /December 31|PST/ : /January 1|UTC/, paper);
    }
    assert.ok(papers.extract.includes(`copied on ${day} as`));
  });
