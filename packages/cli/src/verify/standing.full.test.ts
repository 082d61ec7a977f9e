/**
 * The promises about verdicts (docs/reference/promises.md). Each kind of paper, with each way to end, in each place of
 * checking: all give the same standing, and the same answer to whether one may rely on the paper.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { decodeUtf8, encodeBase64, encodeHex, parseProofFile, sha256 } from "@attestry/core";
import type { Standing } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { scan } from "../../../notary/test-kit/scan.ts";
import { words as entryWords } from "../../../portal/src/words/en/entry.ts";
import { verdicts } from "../../../portal/src/words/en/verdicts.ts";
import { builtPortal, look } from "../../../portal/test-kit/browser.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { postJson } from "../../../server/test-kit/notary.ts";
import { serveFolder } from "../../test-kit/mirror.ts";
import { drop, noPlaces, openReader, save } from "../../test-kit/places.ts";
import { type Json, run, runJson, temporaryHome } from "../../test-kit/program.ts";
import { issuePapers, type Paper, type StandingWord } from "../../test-kit/standing-papers.ts";
import { verifyFile } from "../library/verify.ts";

const secondVerifier = join(import.meta.dirname, "../../../../examples/verify.py");
const noPython = spawnSync("python3", ["--version"]).status !== 0 && "needs python3";

function wordOf(standing: Standing): StandingWord {
  if (standing.state === "unknown" && (standing.cause === "stored" || standing.cause === "pending"))
    return standing.cause;
  return standing.state === "ended" ? standing.reason : standing.state;
}
const byName = <T>(papers: readonly Paper[], expectationOf: (paper: Paper) => T): Record<string, T> =>
  Object.fromEntries(papers.map((paper) => [paper.name, expectationOf(paper)]));
const wordsOf = (reports: readonly Json[]): Record<string, StandingWord> =>
  Object.fromEntries(reports.map(({ file, standing }) => [file, wordOf(standing)]));
const exitCodeOf = (standing: StandingWord): number =>
  (({ in_force: 0, stored: 0, unknown: 3, pending: 3 }) as Record<string, number>)[standing] ?? 1;
const isReliable = ({ standing }: Paper): boolean => exitCodeOf(standing) === 0;
/** Offline, a genuine paper passes unless its own proof speaks against it. */
const offlineExitCodeOf = ({ offline = "in_force" }: Paper): number => exitCodeOf(offline);
const answersOf = (reports: readonly Json[], member = "isReliable"): Record<string, boolean> =>
  Object.fromEntries(reports.map((report) => [report.file, report[member]]));
const jwtPartOf = (jwt: string): Json => JSON.parse(Buffer.from(jwt.split(/[.~]/)[1] ?? "", "base64url").toString());

/** The standing as a person sees it: by the banner's color, its headline and its sentence. */
async function readBanner(page: Page): Promise<StandingWord> {
  const banner = page.locator(".verdict").first();
  const title = await banner.locator("h2").innerText();
  if (/verdict--(good|fair)/.test((await banner.getAttribute("class")) ?? "")) return "in_force";
  const text = await banner.innerText();
  const { disputed, pending, stored, outdated } = verdicts.standing;
  if (title === outdated.title) return "replaced";
  const headlines = Object.entries({ ...verdicts.standing.ended, disputed, pending, stored });
  const [word] = headlines.find(([, headline]) => headline.title === title && text.includes(headline.sentence)) ?? [];
  // The page behind a certificate's code has no file to compare, so it is not green even if the entry is in force.
  const isRegistered = title === entryWords.inForce.title || title === verdicts.outcomes.registered.title;
  return (word ?? (isRegistered ? "in_force" : "unknown")) as StandingWord;
}

test("a paper has one standing, wherever it is checked", { skip: noPlaces }, async (t) => {
  let offsetMs = -2 * 86_400_000;
  const clock = (): number => Date.now() + offsetMs;
  const server = await startVaultServer(t, { portal: await builtPortal(), clock });
  const papers = await issuePapers(server, clock, () => {
    offsetMs = 0;
  });
  const reader = await openReader(t, { server, now: () => Math.floor(clock() / 1000) });
  const { home, trust, page } = reader;
  await page.context().clearCookies(); // a bank is not signed in
  for (const paper of papers) save(paper, reader);
  const names = papers.map(({ name }) => name);
  const expected = byName(papers, ({ standing }) => standing);
  const verify = (...args: string[]) => runJson(["verify", "--trust", trust, ...args], { home });

  // It comes first, since asking for a status list makes the notary revoke what has expired.
  await t.test("a wallet's status list", async () => {
    const inWallets = papers.filter(({ name }) => name.endsWith("-wallet.sd-jwt"));
    for (const { name, bytes, standing } of inWallets) {
      const { uri, idx } = jwtPartOf(decodeUtf8(bytes)).status.status_list;
      const bits = inflateSync(Buffer.from(jwtPartOf(await (await fetch(uri)).text()).status_list.lst, "base64url"));
      assert.equal(((bits[idx >> 3] ?? 0) >> (idx & 7)) & 1, standing === "in_force" ? 0 : 1, name);
    }
  });

  await t.test("the command", async () => {
    const { values } = await verify(...names, "--server", server.url);
    assert.deepEqual(wordsOf(values), expected);
    assert.deepEqual(answersOf(values), byName(papers, isReliable));
    assert.deepEqual(
      answersOf(values, "isGenuine"),
      byName(papers, () => true),
    );
    const found = Object.fromEntries(values.map(({ file, verdict }) => [file, verdict]));
    assert.deepEqual(
      found,
      byName(papers, ({ verdict }) => verdict),
    );
  });

  await t.test("the command's exit code, for the papers of each standing", async () => {
    for (const [standing, group] of Map.groupBy(papers, ({ standing }) => standing)) {
      const args = [...group.map(({ name }) => name), "--server", server.url];
      assert.equal((await verify(...args)).code, exitCodeOf(standing), standing);
      assert.equal((await verify(...args, "--genuine")).code, 0, standing);
    }
  });

  await t.test("the command's headline", async () => {
    for (const [name, label] of [
      ["open-mortgage-copy.pdf", /^✓ \S+ verified\. On record\..*copy of instrument.*Assignment.*not prove ownership/s],
      [
        "revoked-power-copy.pdf",
        /^\? \S+ verified, NOT KNOWN TO BE IN FORCE\. On record\..*Other \d{4}-\d+ of .*"WREN"/s,
      ],
      ["released-mortgage-copy.pdf", /^✗ \S+ genuine, but RELEASED\. .* recorded as \d{4}-\d+/],
      ["permit-signed-before-copy.pdf", /^! \S+ genuine, but DISPUTED\. .*"issued in error"/],
      ["struck-lien-scan.pdf", /^✗ \S+ VOID\. .*court order recorded as \d{4}-\d+/],
      ["license-revoked-certificate.pdf", /^✗ \S+ REVOKED\. (?!.*urn:)/],
      ["license-applied.pdf", /verified, but NOT IN FORCE YET/],
    ] as const) {
      const args = ["verify", name, "--trust", trust, "--server", server.url];
      assert.match((await run(args, { home })).stdout, label);
    }
  });

  await t.test("--in-force excuses neither an offline check nor a stored file", async () => {
    assert.equal((await verify("file-in-force.txt", "--server", server.url, "--in-force")).code, 0);
    assert.equal((await verify("file-in-force.txt", "--offline", "--in-force")).code, 3);
    assert.equal((await verify("file-stored.txt", "--server", server.url, "--in-force")).code, 3);
  });

  await t.test("the library", async () => {
    for (const paper of papers) {
      const report = await verifyFile(join(home, paper.name), { server: server.url, trust, data: home });
      assert.deepEqual([wordOf(report.standing), report.isReliable], [paper.standing, isReliable(paper)], paper.name);
    }
  });

  await t.test("the API", async () => {
    for (const paper of papers) {
      const ask = async (path: string, body: object): Promise<Json> =>
        (await server.fetch(path, postJson({ ...body, proof: paper.proof && encodeBase64(paper.proof) }))).json();
      const hash = encodeHex(sha256(paper.bytes));

      const report = await (paper.name.endsWith(".txt")
        ? ask("/v1/verify", { sha256: hash, hasNoProofInside: true })
        : ask("/v1/verify/pdf", { pdf: encodeBase64(paper.bytes) }));
      assert.deepEqual([wordOf(report.standing), report.isReliable], [paper.standing, isReliable(paper)], paper.name);
      if (!isReliable(paper)) assert.equal((await ask("/v1/verify", { sha256: hash })).isReliable, false, paper.name);
    }
  });

  await t.test("offline, nothing is in force, and a paper that shows its end has ended", async () => {
    const { values } = await verify(...names, "--offline");
    assert.deepEqual(
      wordsOf(values),
      byName(papers, ({ offline = "unknown" }) => offline),
    );
    // A recorded scan and a wallet's credential carry no proof, so offline nothing shows that they are genuine.
    const hasProof = ({ name }: Paper): boolean => !/(?<!sealed)-scan\.pdf$|-wallet\./.test(name);
    assert.deepEqual(
      answersOf(values),
      byName(papers, (paper) => hasProof(paper) && offlineExitCodeOf(paper) === 0),
    );
  });

  await t.test("a mirror says the same, as far as the log shows it", async () => {
    const folder = temporaryHome(t);
    assert.equal((await run(["mirror", server.url, "--to", "."], { home: folder })).code, 0);
    const { values } = await verify(...names, "--server", await serveFolder(t, folder));
    assert.deepEqual(
      wordsOf(values),
      byName(papers, ({ standing, inLog = standing }) => inLog),
    );
  });

  await t.test("the second verifier, where it can tell", { skip: noPython }, () => {
    const covered = papers.filter(({ name }) => /^(file|sealed)-|-(copy|stamped|certificate)\.pdf$/.test(name));
    const shown = covered.filter(({ offline }) => offline !== undefined);
    for (const paper of new Set([...shown, ...sampleCases(covered, 2)])) {
      const { name, offline = "unknown" } = paper;
      const args = [secondVerifier, join(home, name), "--trust", trust, "--json"];
      const { stdout, stderr, status } = spawnSync("python3", args, { encoding: "utf8" });
      assert.equal(wordOf(JSON.parse(stdout).standing), offline === "stored" ? "unknown" : offline, name);
      assert.deepEqual(
        [status, JSON.parse(stdout).isReliable, stderr],
        [offlineExitCodeOf(paper), status === 0, ""],
        name,
      );
    }
  });

  const looked = [
    "released-mortgage-copy.pdf",
    "revoked-power-copy.pdf",
    "permit-signed-after-copy.pdf",
    "license-expired-certificate.pdf",
    "struck-lien-extract.pdf",
    "entry-revoked-certificate.pdf",
  ];
  const withLooked = (sample: readonly Paper[]): Set<Paper> =>
    new Set([...papers.filter(({ name }) => looked.includes(name)), ...sample]);

  await t.test("the portal", async () => {
    const oneOfEachStanding = new Map(papers.map((paper) => [paper.standing, paper])).values();
    for (const paper of withLooked([...oneOfEachStanding, ...sampleCases(papers, 3)])) {
      await drop(paper, reader);
      assert.equal(await readBanner(page), paper.standing, paper.name);
      if (looked.includes(paper.name)) await look(page, `standing-file-${paper.name}`);
    }
  });

  await t.test("the page behind its QR code", async () => {
    for (const { name, bytes, standing } of withLooked(
      sampleCases(
        papers.filter(({ hasCode }) => hasCode),
        3,
      ),
    )) {
      await page.goto("about:blank");
      await page.goto(scan(bytes));
      assert.equal(await readBanner(page), standing, name);
      if (looked.includes(name)) await look(page, `standing-code-${name}`);
    }
  });

  await t.test("a closed record reveals nothing new to somebody without the paper", async () => {
    const ask = async (path: string) => {
      const response = await server.fetch(`/v1/registers/deaths/records/${path}`);
      return { status: response.status, body: await response.json() };
    };
    for (const route of ["standing", "extracts/1"]) {
      const [withPapers, absent] = [await ask(`D1/${route}`), await ask(`D3/${route}`)];
      assert.equal(withPapers.status, 404);
      assert.equal(JSON.stringify(withPapers).replaceAll("D1", "D3"), JSON.stringify(absent));
    }
    assert.deepEqual((await server.notary.find({ subject: "register:deaths/D1", limit: 100 })).entries, []);
    const { bytes } = papers.find(({ name }) => name === "death-revoked.pdf") ?? assert.fail();
    const { index } = (await server.notary.find({ digest: sha256(bytes), limit: 1 })).entries[0] ?? assert.fail();
    const endings = parseProofFile(await server.notary.proofFile(index)).later.map((proof) => parseProofFile(proof));
    assert.deepEqual(
      endings.map(({ statement }) => statement.subject),
      ["register:*"],
    );
    for (const { statement } of endings)
      assert.doesNotMatch(JSON.stringify([statement.also, statement.relation?.reason]), /force:|until:|revoked/);
  });

  await t.test("nobody confirms a guess at a blacked-out part by revoking it", async () => {
    const answer = await verifyFile(join(home, "permit-guessed-copy.pdf"), { server: server.url, trust, data: home });
    assert.deepEqual(answer.standing, { state: "in_force", isOnRecord: true });
    const redacted = await verifyFile(join(home, "permit-redacted-copy.pdf"), {
      server: server.url,
      trust,
      data: home,
    });
    assert.deepEqual(redacted.standing, { state: "disputed", reason: "revoked" }, "it does not point to the entry");
  });
});
