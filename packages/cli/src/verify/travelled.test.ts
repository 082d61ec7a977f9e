/** Documents after they have left the office: saved again, attached, and packed into a container. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { parseZip } from "../../../core/src/document/parse-zip.ts";
import { signContainer } from "../../../core/test-kit/asic.ts";
import { testZip } from "../../../core/test-kit/containers.ts";
import { noOpenssl } from "../../../core/test-kit/openssl.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { startCertificateAuthority } from "../../../platform/test-kit/certificate-authority.ts";
import { type Json, run, runJson, startSuite } from "../../test-kit/program.ts";

const ca = await startCertificateAuthority({ after }, temporaryFolder({ after }));
const agency = await ca.certify("Deeds");
const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const online = (...args: string[]) => runJson([...args, ...notaryArgs], { home });
const verify = async (file: string): Promise<Json> => (await online("verify", file)).values[0];
const noQpdf = spawnSync("qpdf", ["--version"]).status === 0 ? false : "qpdf is not installed";

function qpdf(...args: string[]): void {
  const { status, stderr } = spawnSync("qpdf", args, { cwd: home, encoding: "utf8" });
  assert.equal(status, 0, stderr);
}

async function sealDeed(name: string): Promise<void> {
  writeFileSync(at(`${name}.pdf`), testPdf(name));
  const printing = ["--print-address", "https://deeds.example.gov"];
  assert.equal((await online("seal", `${name}.pdf`, "--subject", `2026-${name}`, ...printing)).code, 0);
}

test("a copy is never verified, and tells the status of the record that it shows", { skip: noQpdf }, async () => {
  await sealDeed("1");
  writeFileSync(at("cover.pdf"), testPdf("Exhibit A"));
  qpdf("--object-streams=generate", "1.sealed.pdf", "saved.pdf");
  qpdf("--empty", "--pages", "cover.pdf", "1.sealed.pdf", "--", "bundle.pdf");
  const told = async (file: string): Promise<unknown[]> => {
    const { verdict, copyOf } = await verify(file);
    return [verdict, ...copyOf.map((one: Json) => `${one.subject} ${one.entries[0]?.status}`)];
  };
  qpdf("1.sealed.pdf", "--overlay", "cover.pdf", "--", "--object-streams=generate", "stamped.pdf");
  for (const file of ["saved.pdf", "bundle.pdf", "stamped.pdf"])
    assert.deepEqual(await told(file), ["not_found", "2026-1 in_force"]);
  await online("revoke", "1.sealed.pdf", "--reason", "issued in error");
  assert.deepEqual(await told("bundle.pdf"), ["not_found", "2026-1 revoked"]);
  const { code, stdout } = await run(["verify", "saved.pdf", ...notaryArgs], { home });
  assert.notEqual(code, 0);
  assert.match(
    stdout.replaceAll(/\s+/g, " "),
    /copy of the record "2026-1".* REVOKED: issued in error\..* ask its sender/,
  );
  assert.equal((await verify("cover.pdf")).copyOf, undefined);
});

test("an attachment is judged by itself, and lends nothing to the PDF that carries it", { skip: noQpdf }, async () => {
  await sealDeed("2");
  writeFileSync(at("motion.pdf"), testPdf("Motion"));
  const changed = Buffer.from(readFileSync(at("2.sealed.pdf"), "latin1").replace("(2)", "(3)"), "latin1");
  writeFileSync(at("changed.pdf"), changed);
  qpdf("motion.pdf", "--add-attachment", "2.sealed.pdf", "--", "--add-attachment", "changed.pdf", "--", "filed.pdf");
  const { verdict, attachments } = await verify("filed.pdf");
  assert.deepEqual(
    [verdict, ...attachments.map((one: Json) => `${one.file} ${one.verdict}`)],
    ["not_found", "2.sealed.pdf verified", "changed.pdf altered"],
  );
  assert.match(
    (await run(["verify", "filed.pdf", ...notaryArgs], { home })).stdout,
    /attachment "changed\.pdf" is ALTERED/,
  );
});

test("an archive that was not opened says why in its headline, and keeps its verdict", async () => {
  writeFileSync(at("cut.zip"), testZip([["a.txt", "a permit"]]).subarray(0, 60));
  const { code, stdout } = await run(["verify", "cut.zip", ...notaryArgs], { home });
  assert.equal(code, 1);
  assert.match(
    stdout,
    /^✗ cut\.zip: not opened\. The documents in it were not checked\. It is damaged\. Ask its sender/,
  );
  assert.doesNotMatch(stdout, /never registered/);
  assert.equal((await verify("cut.zip")).verdict, "not_found");
});

test("any file travels with its proof in a signed container", { skip: noOpenssl }, async () => {
  mkdirSync(at("plats"));
  for (const name of ["17.docx", "Peña 2.tiff"]) writeFileSync(at(`plats/${name}`), `plat ${name}`);
  const pack = (...more: string[]) => online("container", "plats", "--out", "plats.asice", ...more);
  assert.equal((await pack(...agency.options)).values[0].error.code, "VERIFY_DIGEST");
  await online("notarize", "plats");
  assert.equal((await pack()).values[0].error.code, "USAGE");
  assert.ok(!existsSync(at("plats.asice")));
  assert.equal((await pack(...agency.options)).code, 0);
  assert.equal((await pack(...agency.options)).values[0].error.code, "CONFLICT_EXISTS");

  const bytes = readFileSync(at("plats.asice"));
  assert.equal(bytes.toString("latin1", 30, 69), "mimetypeapplication/vnd.etsi.asic-e+zip");
  for (const { name, read } of parseZip(bytes))
    if (name.startsWith("META-INF/")) writeFileSync(at(name.slice(-3)), await read());
  const cms = ["cms", "-verify", "-binary", "-inform", "DER", "-in", "p7s", "-content", "xml", "-purpose", "any"];
  const { status, stderr } = spawnSync("openssl", [...cms, "-CAfile", ca.rootFile], { cwd: home, encoding: "utf8" });
  assert.equal(status, 0, stderr);
  const whole = await online("verify", "plats.asice");
  const { signatures, skipped } = whole.values[0].container;
  assert.deepEqual([whole.code, whole.values.length, signatures[0].status, skipped.length], [0, 3, "intact", 3]);
  assert.doesNotMatch(whole.stdout, /that none is missing/);

  const members = await Array.fromAsync(parseZip(bytes), async ({ name, read }) => [name, await read()] as const);
  // A stranger drops a file and signs again, with a certificate in the agency's name.
  const resign = async (dropped: RegExp) => {
    const kept = members.filter(([name]) => !/^(mimetype|META-INF)/.test(name) && !dropped.test(name));
    writeFileSync(at("resigned.asice"), testZip(await signContainer(kept)));
    return run(["verify", "resigned.asice", ...notaryArgs], { home });
  };
  assert.equal((await resign(/^17/)).code, 1);
  const unlisted = await resign(/^17|^attestry-manifest/);
  assert.match(unlisted.stdout + unlisted.stderr, /Nothing shows who sent them, or that none is missing/);
  assert.doesNotMatch(unlisted.stdout + unlisted.stderr, /exactly the files/);
  writeFileSync(at("less.asice"), testZip(members.filter(([name]) => !name.includes("17.docx"))));
  const less = await run(["verify", "less.asice", ...notaryArgs], { home });
  assert.equal(less.code, 1);
  assert.match(less.stdout, /✗ less\.asice: .* does not have the files that were signed.*missing +17\.docx\n/s);
  assert.match(less.stdout, /less\.asice\/mimetype is skipped \(container_part\)/);

  writeFileSync(
    at("twins.zip"),
    testZip([
      ["a.pdf", "1"],
      ["A.pdf", "2"],
    ]),
  );
  const twins = await online("verify", "twins.zip");
  assert.deepEqual([twins.code, twins.values[0].container.refusal], [1, "ambiguous"]);
  assert.match(twins.values[0].summary, /can be unpacked to one place\. Ask its sender/);

  const withoutKey = ["container", "plats", "--out", "bare.asice", ...agency.options, ...notaryArgs];
  const bare = await runJson([...withoutKey, "--data", at("no key")], { home });
  assert.deepEqual([bare.code, bare.values[0].hasManifest], [0, false]);

  await online("revoke", "plats/17.docx", "--reason", "redrawn");
  assert.notEqual((await online("verify", "plats.asice")).code, 0);
});
