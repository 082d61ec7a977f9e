import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import { issue } from "../../../../core/test-kit/certificates.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { type Checks, runChecks } from "./finding.ts";
import { checkSpace } from "./folder-checks.ts";
import { officeChecks } from "./office-checks.ts";
import { processChecks } from "./process-checks.ts";

const now = Date.UTC(2030, 0, 1) / 1000;
const inDays = (days: number): number => now + days * secondsPerDay;

/** The codes that one check finds, each with what it is about. */
async function find<Subject>(checks: Checks<Subject>, name: string, subject: object): Promise<string[]> {
  const check = Object.fromEntries(Object.entries(checks).filter(([key]) => key === name));
  const items = await runChecks(check, { now, ...subject } as Subject);
  return items.map(({ code, about }) => (about === undefined ? code : `${code} ${about}`));
}

test("the PDF certificate is green only while it is valid, and its issuer confirms that", async () => {
  const findPdf = (days: number, error?: Error) =>
    find(processChecks, "pdf", {
      pdfSigning: { expiresAt: inDays(days), check: async () => error && Promise.reject(error) },
    });
  const invalid = new AttestryError("VERIFY_CERTIFICATE");
  assert.deepEqual(await find(processChecks, "pdf", {}), []);
  assert.deepEqual(await findPdf(30), ["pdf-valid"]);
  assert.deepEqual(await findPdf(29), ["pdf-expiring"]);
  assert.deepEqual(await findPdf(0, invalid), ["pdf-expired"]);
  assert.deepEqual(await findPdf(90, invalid), ["pdf-unusable"]);
  assert.deepEqual(await findPdf(90, new TypeError("a bug")), ["not-checked"]);
});

test("of an authority's roots only the newest counts, since the old ones must stay", async () => {
  const [old, ending, next] = await Promise.all(
    [-1, 10, 900].map(
      async (days) => (await issue({ subject: "CN=Root", notBefore: inDays(-900), notAfter: inDays(days) })).der,
    ),
  );
  const ledgers = [
    { name: "tsa a", roots: [old] },
    { name: "tsa b", roots: [ending, old] },
    { name: "tsa c", roots: [old, next] },
    { name: "a chain" },
  ];
  const expected = ["stamp-root-expired a", "stamp-root-expiring b", "stamp-root-valid c"];
  assert.deepEqual(await find(processChecks, "authorities", { ledgers }), expected);
});

test("a register's last holiday is a warning from a month before it", async () => {
  const listRules = () => [
    { register: "none", holidays: [] },
    { register: "far", holidays: ["2030-01-31", "2029-12-25"] },
    { register: "near", holidays: ["2030-01-30"] },
    { register: "past", holidays: ["2029-12-25"] },
  ];
  const expected = ["holidays-ending near", "holidays-ending past"];
  assert.deepEqual(await find(officeChecks, "holidays", { listRules }), expected);
});

test("the backups' disk is low below a tenth, and full below 100 MB", async (t) => {
  const folder = temporaryFolder(t);
  const backupLocation = { disks: [{ path: folder, bavail: 0, blocks: 1, bsize: 1 }], failure: "It is full." };
  const findings = await find(processChecks, "backup-disk", { backupLocation });
  assert.deepEqual(findings, [`disk-full ${folder}`, "backup-unreachable"]);
  const codeAt = (bavail: number) =>
    checkSpace(folder, { bavail, blocks: 10_000, bsize: 1e6 } as Parameters<typeof checkSpace>[1]).code;
  assert.deepEqual([1000, 999, 100, 99].map(codeAt), ["disk-free", "disk-low", "disk-low", "disk-full"]);
});
