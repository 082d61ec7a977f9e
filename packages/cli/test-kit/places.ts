/** Every place that shows a verdict, and how to read it there. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import {
  beginsLikePdf,
  encodeBase64,
  encodeHex,
  type IssuedBy,
  parseProofFile,
  parseTrustFile,
  sha256,
} from "@attestry/core";
import { type JudgeResult, judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import type { Page } from "playwright-core";
import { certificateMessages } from "../../notary/src/pdf/localization.ts";
import { onRecordNoticeOf } from "../../notary/src/pdf/on-record.ts";
import { noScanner } from "../../notary/test-kit/scan.ts";
import { openPage } from "../../portal/test-kit/browser.ts";
import { chromiumPath } from "../../portal/test-kit/chromium.ts";
import { testFile } from "../../portal/test-kit/records.ts";
import { sessionAt } from "../../portal/test-kit/staff.ts";
import { postJson } from "../../server/test-kit/notary.ts";
import { verifyFile } from "../src/library/verify.ts";
import type { Made, Stage } from "./exhibits.ts";
import { type Json, run, runJson, temporaryHome } from "./program.ts";

export const noPlaces: string | false =
  noScanner || (chromiumPath() === undefined && "needs Chromium: install Debian's package `chromium`");

/** Somebody with a trust file, a terminal and a browser. */
export interface Reader extends Pick<Stage, "server"> {
  readonly home: string;
  /** The path of the trust file. */
  readonly trust: string;
  readonly page: Page;
}

/** What the agency's signature on a document means. `none`: the agency did not sign it. */
export type AgencyRole = "author" | "copyist" | "none";

export interface Shown {
  /** By the path of each document inside the file. The file's own is at "". */
  readonly verdicts: Readonly<Record<string, string | undefined>>;
  /** Shown for a verified file. */
  readonly agencyRole?: AgencyRole;
  readonly unchecked?: readonly string[];
}

type Presented = Pick<Made, "name" | "bytes" | "proof" | "paper">;

/** @param trustMembers are added to the trust file that the notary publishes */
export async function openReader(
  t: TestContext,
  { server, now }: Pick<Stage, "server" | "now">,
  trustMembers: object = {},
): Promise<Reader> {
  const home = temporaryHome(t);
  const trust = join(home, "trust.json");
  const page = await openPage(t, server.url, await sessionAt(now(), server, "R. Diaz", ["custodian"]));
  assert.ok(page);
  const written = await run(["trust", "new", "--server", server.url, "--out", trust], { home });
  assert.equal(written.code, 0, written.stderr);
  const text = JSON.stringify({ ...JSON.parse(readFileSync(trust, "utf8")), ...trustMembers });
  writeFileSync(trust, text);
  await page.evaluate(
    (file) => localStorage.setItem("attestry.trust-file", file),
    JSON.stringify({ name: "trust.json", text, logs: [server.notary.origin] }),
  );
  return { server, home, trust, page };
}

/** Saves the file, and its proof beside it. Returns its path. */
export function save({ name, bytes, proof }: Presented, { home }: Pick<Reader, "home">): string {
  const path = join(home, name);
  writeFileSync(path, bytes);
  if (proof === undefined) rmSync(`${path}.proof`, { force: true });
  else writeFileSync(`${path}.proof`, proof);
  return path;
}

/** Drops the file on the verify page, and waits for its answer. */
export async function drop(
  { name, bytes, proof }: Presented,
  { server, page }: Pick<Reader, "server" | "page">,
): Promise<void> {
  const startOver = page.locator(".verify .next .buttons button");
  await ((await startOver.count()) > 0 ? startOver.click() : page.goto(server.url));
  const files = [testFile(name, bytes), ...(proof ? [testFile(`${name}.proof`, proof)] : [])];
  await page.locator(".verify > .file-drop input").setInputFiles(files);
  await page.locator(".verify > :is(.next, .usa-alert--error)").first().waitFor();
}

function roleOf(issuedBy: IssuedBy | undefined): AgencyRole {
  if (issuedBy === undefined || issuedBy.role === "issuer") return "none";
  return issuedBy.capacity === "copy" ? "copyist" : "author";
}

type VerdictAt = readonly [path: string, verdict: string];

const pathBelow = (folder: string, name: string): string => (folder === "" ? name : `${folder}/${name}`);

function listJudged({ verdict, contents = [], attachments = [] }: JudgeResult, path = ""): VerdictAt[] {
  const documents = "refusal" in contents ? [] : contents.map(({ name, found }) => ({ name, answer: found?.answer }));
  const inner = [...documents, ...("refusal" in attachments ? [] : attachments)];
  return [
    [path, verdict],
    ...inner.flatMap(({ name, answer }) => (answer ? listJudged(answer, pathBelow(path, name)) : [])),
  ];
}

/** Reads the reports of the command, the library or a route. Each has its path, which begins with the file's. */
function readReports(filePath: string, reports: readonly Json[]): Shown {
  const verdicts = reports.flatMap(
    ({ file, path: fullPath = file ?? filePath, verdict, attachments = [] }): VerdictAt[] => {
      const path = fullPath.slice(filePath.length + 1);
      return [
        [path, verdict],
        ...attachments.map((inner: Json) => [pathBelow(path, inner.name ?? inner.file), inner.verdict]),
      ];
    },
  );
  return {
    verdicts: Object.fromEntries(verdicts),
    agencyRole: roleOf(reports[0].issuedBy),
    unchecked: reports[0].unchecked,
  };
}

async function askRoute(path: string, body: object, { proof }: Presented, { server }: Reader): Promise<Shown> {
  const response = await server.fetch(path, postJson({ ...body, proof: proof && encodeBase64(proof) }));
  assert.equal(response.status, 200, await response.clone().text());
  return readReports("", [await response.json()]);
}

async function readBanner(page: Page): Promise<Shown> {
  const { verdicts, firstLine } = await page.evaluate(() => ({
    verdicts: Array.from(document.querySelectorAll<HTMLElement>("[data-outcome]"), (element) => [
      element.matches(".verdict") ? "" : element.querySelector("bdi")?.textContent,
      element.dataset["outcome"],
    ]),
    firstLine: document.querySelector(".verdict__issuer")?.textContent ?? "",
  }));
  const verdictByOutcome: Readonly<Record<string, string>> = { other_file: "altered", registered: "verified" };
  const roleUnlessCopy = firstLine.startsWith("Issued by") ? "author" : "none";
  return {
    verdicts: Object.fromEntries(verdicts.map(([path, outcome]) => [path, verdictByOutcome[outcome ?? ""] ?? outcome])),
    agencyRole: /’s copy of instrument \S+$/.test(firstLine) ? "copyist" : roleUnlessCopy,
  };
}

/** The places that see the content. Each gives undefined for content that it does not take. */
export const contentPlaces: Readonly<Record<string, (file: Presented, reader: Reader) => Promise<Shown | undefined>>> =
  {
    async judge({ name, bytes, proof, paper }, { server, trust }) {
      const exhibit = paper ? { paper } : { name, proof, digest: sha256(bytes), content: contentOf(bytes) };
      const reached = reachNotary({ url: server.url });
      const result = await judgeContent(exhibit, {
        trust: parseTrustFile(readFileSync(trust, "utf8")),
        pins: { list: () => [], add() {} },
        reach: () => reached,
      });
      return { verdicts: Object.fromEntries(listJudged(result)), agencyRole: roleOf(result.report?.issuedBy) };
    },
    async command(file, { server, trust, home }) {
      if (file.paper) return undefined;
      save(file, { home });
      const { values, code } = await runJson(["verify", file.name, "--server", server.url, "--trust", trust], { home });
      // A row's proof does not show that the row is still there, nor an archive's that its files are in force.
      const passes = ({ verdict, standing }: Json): boolean =>
        verdict === "verified" && !["row", "attachment"].includes(standing.cause);
      assert.equal(code === 0, values.every(passes), `${file.name}: ${JSON.stringify(values[0].standing)}`);
      return readReports(file.name, values);
    },
    async library(file, { server, trust, home }) {
      if (file.paper) return undefined;
      const path = save(file, { home });
      const report = await verifyFile(path, { server: server.url, trust, data: home });
      return readReports(path, [report, ...(report.contents ?? [])]);
    },
    async "page that verifies"(file, { server, page }) {
      const { paper } = file;
      if (paper === undefined) {
        await drop(file, { server, page });
        return readBanner(page);
      }
      await page.goto(`${server.url}/registers/land/extracts/${paper.record}?version=1#${paper.fragment}`);
      const verdict = await page.locator(".registers[data-verdict]").getAttribute("data-verdict");
      assert.equal(
        await page.getByText(/This (extract|certificate) is still current/).count(),
        verdict === "verified" ? 1 : 0,
      );
      return { verdicts: { "": verdict ?? "" } };
    },
  };

/** The notary's own verdict on a PDF, by its own trust. Undefined for other content. */
export async function askPdfRoute(file: Presented, reader: Reader): Promise<Shown | undefined> {
  if (!beginsLikePdf(file.bytes.subarray(0, 8))) return undefined;
  return askRoute("/v1/verify/pdf", { pdf: encodeBase64(file.bytes) }, file, reader);
}

export function askHashRoute(file: Presented, reader: Reader): Promise<Shown> {
  return askRoute("/v1/verify", { sha256: encodeHex(sha256(file.bytes)) }, file, reader);
}

const indexOf = (entry: Uint8Array): number | undefined => parseProofFile(entry).receipts[0]?.index;

/** @param entry its proof */
export async function readEntryPage(entry: Uint8Array, { server, page }: Reader): Promise<Shown> {
  await page.goto(`${server.url}/entry/${indexOf(entry)}`);
  await page.locator(".verdict").waitFor();
  return readBanner(page);
}

/** @param entry its proof */
export async function readCertificate(
  entry: Uint8Array,
  { server }: Reader,
): Promise<Shown & { readonly text: string }> {
  const response = await server.fetch(`/v1/entries/${indexOf(entry)}/certificate.pdf`);
  if (response.status === 403) return { verdicts: { "": "untrusted" }, text: "" };
  const text = execFileSync("pdftotext", ["-l", "1", "-", "-"], { input: await response.bytes(), encoding: "utf8" });
  const { inForce, revoked, superseded, issuerRevoked, sourceWithdrawn } = certificateMessages.en;
  const verdicts = Object.entries<{ readonly heading: string }>({
    verified: inForce,
    revoked,
    superseded,
    issuer_revoked: issuerRevoked,
    source_withdrawn: sourceWithdrawn,
  })
    .concat([["verified", onRecordNoticeOf("en", false)]])
    .flatMap(([verdict, { heading }]) => (text.split("\n").includes(heading) ? verdict : []));
  return { verdicts: { "": verdicts.join() }, text };
}
