/** Who vouches for a paper when there is no trust file (docs/format/verification.md#without-a-trust-file). */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { leafHash, parseStatement, sealPdf, sha256 } from "@attestry/core";
import { createNotaryClient, proofItself } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { register } from "../../../portal/test-kit/records.ts";
import { backUp } from "../../../server/src/app/backup/backup.ts";
import { restore } from "../../../server/src/app/backup/restore.ts";
import { replaceLogKeys } from "../../../server/src/app/keys/replace-log-keys.ts";
import { startCopy } from "../../../server/test-kit/backup.ts";
import { startTestServer, type TestServer } from "../../../server/test-kit/notary.ts";
import { stamped } from "../../test-kit/exhibits.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";
import { verifyFile } from "../library/index.ts";

/** A file whose proof has a recent status proof. */
async function issuePaper(t: TestContext, { url, issuer, notary }: TestServer, isRevoked = false): Promise<string> {
  const home = temporaryHome(t);
  const file = join(home, "deed.txt");
  writeFileSync(file, randomUUID());
  const digest = sha256(readFileSync(file));
  const statement = await issuer.statement({ digest });
  await notary.register([statement]);
  const relation = { kind: "revokes", target: leafHash(parseStatement(statement).entry), reason: "wrong" } as const;
  if (isRevoked) await notary.register([await issuer.statement({ relation })]);
  const { entries } = await createNotaryClient({ url }).find({ digest });
  writeFileSync(`${file}.proof`, await notary.proofFile(entries[0]?.index ?? -1));
  const refreshed = await run(["proof", "refresh", `${file}.proof`, "--server", url], { home });
  assert.equal(refreshed.code, 0, refreshed.stderr);
  return file;
}

/** Somebody with a new data folder. `check` asks the command and the library, which must agree; offline without a server. */
function createReader(t: TestContext) {
  const home = temporaryHome(t);
  const data = join(home, "data");
  mkdirSync(data);
  return {
    home,
    data,
    pinsPath: join(data, "known-logs.json"),
    async check(file: string, server?: string): Promise<string> {
      const place = server === undefined ? ["--offline"] : ["--server", server];
      const { code, values } = await runJson(["verify", file, "--in-force", "--data", data, ...place], { home });
      const { verdict, standing } = await verifyFile(file, { data, ...(server ? { server } : { offline: true }) });
      assert.deepEqual({ verdict: values[0].verdict, standing: values[0].standing }, { verdict, standing });
      return `${verdict}, ${standing.state === "unknown" ? standing.cause : standing.state}, exit ${code}`;
    },
  };
}

const inForce = "verified, in_force, exit 0";
const unvouched = "verified, unvouched, exit 3";
const untrusted = "untrusted, unproven, exit 1";
const otherNotary = "verified, other_notary, exit 3";

test("only a notary vouches for a paper, and a named one only for its own", async (t) => {
  const county = await startTestServer(t, { origin: "county.example/log" });
  const namesake = await startTestServer(t, { origin: "county.example/log" });
  const stranger = await startTestServer(t, { origin: "stranger.example/log" });
  const truePaper = await issuePaper(t, county);
  const namesakesPaper = await issuePaper(t, namesake);
  const strangersPaper = await issuePaper(t, stranger);

  await t.test("a proof alone is genuine, never in force, and pins nothing", async (t) => {
    const { check, home, data, pinsPath } = createReader(t);
    assert.equal(await check(namesakesPaper), unvouched);
    assert.equal(await check(await issuePaper(t, county, true)), "revoked, ended, exit 1");
    const plain = await run(["verify", truePaper, "--offline", "--data", data], { home });
    assert.equal(plain.code, 3);
    assert.match(plain.stdout, /: verified, NOT KNOWN TO BE IN FORCE\. NOBODY VOUCHES FOR IT\.\n.*trust file/);
    assert.equal(existsSync(pinsPath), false);
    assert.equal(await check(truePaper, county.url), inForce);
    assert.equal(await check(namesakesPaper, county.url), untrusted);
    assert.equal(await check(truePaper), inForce);
  });

  await t.test("a pin that an earlier version took from a proof is ignored, and replaced", async (t) => {
    const { check, pinsPath } = createReader(t);
    const { origin, verifierKeys, receiptKey } = await createNotaryClient({ url: namesake.url }).status();
    const pin = { origin, verifierKeys, receiptKey, firstSeen: "2026-12-01T00:00:00Z", source: proofItself };
    writeFileSync(pinsPath, JSON.stringify({ logs: [pin] }));
    assert.equal(await check(namesakesPaper), unvouched);
    assert.equal(await check(truePaper, county.url), inForce);
    assert.equal(await check(namesakesPaper), untrusted);
  });

  await t.test("another log's paper is not trusted at a named notary, pinned or not", async (t) => {
    const { check, home, data } = createReader(t);
    assert.equal(await check(strangersPaper, county.url), untrusted);
    assert.equal(await check(strangersPaper, stranger.url), inForce);
    assert.equal(await check(strangersPaper, county.url), untrusted);
    const text = await run(["verify", strangersPaper, "--data", data], { home, env: { ATTESTRY_SERVER: county.url } });
    assert.match(text.stdout, /NOT TRUSTED\..*serves another log \(county\.example\/log\).*trust file/);
    assert.equal(text.stderr, "", "the stranger's keys have not changed");
  });

  await t.test(
    "another agency's PDF is not trusted, and leaves the standing of the county's stamped copy open",
    async (t) => {
      const { check, home } = createReader(t);
      const seal = async (server: TestServer, content: Uint8Array, name: string): Promise<string> => {
        writeFileSync(join(home, name), sealPdf(content, (await register(server, { content })).proof.buffer));
        return join(home, name);
      };
      const permit = await seal(stranger, testPdf("permit"), "permit.pdf");
      assert.equal(await check(permit, county.url), untrusted);
      const copy = await seal(county, stamped(readFileSync(permit)), "copy.pdf");
      assert.equal(await check(copy, county.url), "verified, source, exit 3");
    },
  );

  await t.test("a pin that the named notary contradicts puts nothing in force", async (t) => {
    const { check } = createReader(t);
    assert.equal(await check(namesakesPaper, namesake.url), inForce);
    assert.equal(await check(namesakesPaper, county.url), otherNotary);
  });

  await t.test("refreshing a proof is a contact with its notary", async (t) => {
    const { check, home, data } = createReader(t);
    await run(["proof", "refresh", `${truePaper}.proof`, "--server", county.url, "--data", data], { home });
    assert.equal(await check(truePaper), inForce);
  });

  await t.test("a known address that shows an unrelated log gets a warning", async (t) => {
    const { check, data, pinsPath } = createReader(t);
    await check(truePaper, county.url);
    writeFileSync(pinsPath, readFileSync(pinsPath, "utf8").replace(county.url, stranger.url));
    const { warnings } = await verifyFile(strangersPaper, { data, server: stranger.url });
    assert.match(warnings.join(), /served the log county\.example\/log.*now serves stranger\.example\/log/);
  });

  await t.test("while the named notary is down, only the log that has answered there is in force", async (t) => {
    const { check } = createReader(t);
    await check(truePaper, county.url);
    await check(strangersPaper, stranger.url);
    const secondAddress = county.url.replace("127.0.0.1", "localhost");
    await check(truePaper, secondAddress);
    await county.close();
    assert.equal(await check(truePaper, secondAddress), inForce);
    assert.equal(await check(strangersPaper, secondAddress), otherNotary);
    assert.equal(await check(truePaper, county.url), inForce);
    assert.equal(await check(strangersPaper, county.url), otherNotary);
    assert.equal(await createReader(t).check(truePaper, county.url), unvouched);
  });
});

for (const keyChange of ["never", "before the restore", "after the restore"])
  test(`a successor vouches for its predecessor's papers; keys replaced: ${keyChange}`, async (t) => {
    const first = await startTestServer(t);
    const paper = await issuePaper(t, first);
    const revokedPaper = await issuePaper(t, first, true);
    const oldReader = createReader(t);
    assert.equal(await oldReader.check(paper, first.url), inForce);
    await first.close();
    if (keyChange === "before the restore") await replaceLogKeys({ data: first.data });
    const home = temporaryHome(t);
    const [location, data] = [join(home, "backup"), join(home, "successor")];
    await backUp({ location, data: first.data });
    await restore({ location, data, successor: "county.example/2" });
    if (keyChange === "after the restore") {
      await (await startCopy(t, { data })).close();
      await replaceLogKeys({ data });
    }
    const { url } = await startCopy(t, { data });
    for (const { check } of [oldReader, createReader(t)]) {
      assert.equal(await check(paper, url), inForce);
      assert.equal(await check(revokedPaper, url), "revoked, ended, exit 1");
    }
  });
