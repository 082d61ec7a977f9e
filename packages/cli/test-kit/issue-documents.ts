/** Makes a notary issue one of each document that leaves an agency, and its trust file `trust.json`. */

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createRegisterClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { testSigner } from "../../core/test-kit/log.ts";
import { noOpenssl } from "../../core/test-kit/openssl.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { startCertificateAuthority } from "../../platform/test-kit/certificate-authority.ts";
import { type Office, officeAt, paper, secretArea, startInstruments } from "../../registers/test-kit/counter.ts";
import { daysAgo } from "../../registers/test-kit/vital.ts";
import { type Json, type RunningNotary, runJson, type Scope } from "./program.ts";
import { withYes } from "./with-yes.ts";

export interface IssuedDocuments {
  /** Besides these, `gone.txt` is revoked, and `permit-pictures.pdf` is a copy of `closed.pdf` without its seal. */
  readonly genuine: readonly string[];
  /** Those of them that are papers of a register that is not public, and so hide their claims. */
  readonly hidden: readonly string[];
  /** Papers of a lien from before a court struck it. Their proofs do not show that. */
  readonly outdated: readonly string[];
  /** Its papers from afterwards. */
  readonly struck: readonly string[];
  /** Revokes `closed.pdf`, and `permit.pdf`, of which `permit-stamped.pdf` is a copy. */
  revokePermits(): Promise<void>;
}

interface Agency {
  readonly admin: { readonly url: string; readonly token: string };
  /** Runs a command line, split at its spaces, which must succeed. */
  attestry(line: string): Promise<Json>;
  read(name: string): Uint8Array;
  /** Returns the name. */
  write(name: string, content: string | Uint8Array): string;
}

export async function issueDocuments(t: Scope, { url, data }: RunningNotary, home: string): Promise<IssuedDocuments> {
  const agency: Agency = {
    admin: { url, token: readFileSync(join(data, "admin.token"), "utf8").trim() },
    async attestry(line) {
      const env = { ATTESTRY_SERVER: url, ATTESTRY_DATA: data };
      const { code, values, stdout, stderr } = await runJson(withYes(line.split(" ")), { home, env });
      assert.equal(code, 0, `${line}: ${stdout}${stderr}`);
      return values[0];
    },
    read: (name) => readFileSync(join(home, name)),
    write(name, content) {
      writeFileSync(join(home, name), content, { mode: 0o600 });
      return name;
    },
  };
  const office = officeAt(url, await startInstruments(agency.admin));
  const lien = await issueStruckLien(agency, office);
  const genuine = [
    ...(await issueFiles(t, agency)),
    ...(await issueCopies(agency, office)),
    ...(await issueCertificates(agency)),
    ...(await issueExtracts(agency)),
    await issueAmendedExtract(agency),
    await issuePackage(agency),
  ];
  await agency.attestry("trust new --out trust.json");
  return {
    genuine,
    hidden: genuine.filter((name) => /^(births?|marriages|amended|deaths|licen[cs]es|court-orders)\./.test(name)),
    outdated: lien.before,
    struck: lien.after,
    async revokePermits() {
      for (const file of ["permit.pdf", "closed.pdf"]) await agency.attestry(`revoke ${file} --reason void`);
    },
  };
}

async function issueFiles(t: Scope, { attestry, write }: Agency): Promise<string[]> {
  await attestry(`notarize ${write("good.txt", "good")} ${write("gone.txt", "gone")}`);
  await attestry("revoke gone.txt --reason error");
  await attestry("proof refresh good.txt gone.txt");
  for (const name of ["permit", "closed"])
    await attestry(`seal ${write(`unsealed-${name}.pdf`, await paper(name, "an address"))} --out ${name}.pdf`);
  if (noOpenssl) return ["good.txt", "permit.pdf"];
  const { options } = await (await startCertificateAuthority(t, temporaryFolder(t))).certify("Deeds");
  await attestry(`container good.txt permit.pdf --out files.asice ${options.join(" ")}`);
  return ["good.txt", "permit.pdf", "files.asice"];
}

async function issueCopies({ read, write }: Agency, { record, clerk }: Office): Promise<string[]> {
  const recordScan = async (scan: Uint8Array, more = {}) => (await record(scan, "deed", "WREN", "LARK", more)).number;
  const deed = await recordScan(await paper("Deed"));
  const closedDeed = await recordScan(await paper("Deed", "an address"), { hidden: [secretArea] });
  const permit = await recordScan(read("permit.pdf"));
  const closedPermit = await recordScan(read("closed.pdf"), { hidden: [secretArea] });
  write("permit-pictures.pdf", await clerk.paper(closedPermit, "certified-copy"));
  return [
    write("stamped.pdf", await clerk.paper(deed, "stamped-copy")),
    write("certified.pdf", await clerk.paper(deed, "certified-copy")),
    write("pictures.pdf", await clerk.paper(closedDeed, "certified-copy")),
    write("permit-stamped.pdf", await clerk.paper(permit, "stamped-copy")),
  ];
}

async function issueStruckLien(
  { attestry, write }: Agency,
  { record, clerk }: Office,
): Promise<Record<"before" | "after", string[]>> {
  const { number } = await record(await paper("Lien"), "lien", "PINE", "ACME");
  const { number: order } = await record(await paper("Order"), "court-order", "COURT", "PINE");
  const issuePapers = async (name: string): Promise<string[]> => {
    await attestry(`register extract instruments ${number} --out ${name}-extract.pdf`);
    return [`${name}-extract.pdf`, write(`${name}-copy.pdf`, await clerk.paper(number, "certified-copy"))];
  };
  const before = await issuePapers("lien");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: order });
  return { before, after: await issuePapers("void") };
}

/** Of a record with an answered question about its dates, and a field that its register got later. */
async function issueAmendedExtract({ admin, attestry, read, write }: Agency): Promise<string> {
  const apply = (step: string) => attestry(`register apply marriages M1 ${step} --instrument good.txt --key clerk.pem`);
  await attestry("register appoint marriages clerk=clerk.pem officer=officer.pem");
  await apply("license-on-paper --set first-spouse=Al second-spouse=Bo");
  await attestry("register rules marriages --out marriages.json");
  const rules = JSON.parse(new TextDecoder().decode(read("marriages.json")));
  rules.fields.township = {};
  rules.steps.solemnize.change.push("set township");
  await attestry(`register rules marriages --propose ${write("marriages.json", JSON.stringify(rules))}`);
  const [proposal] = await createRegisterClient(admin).proposals("marriages");
  await attestry(`register rules marriages --approve ${proposal?.id} --key officer.pem`);
  await apply("solemnize --set date-of-marriage=2020-01-05 officiant=Ash township=Ada --answer Late");
  await attestry("register extract marriages M1 --out amended.pdf");
  return "amended.pdf";
}

async function issueCertificates({ attestry, write }: Agency): Promise<string[]> {
  for (const name of ["clerk", "officer", "mother"])
    write(`${name}.pem`, testSigner().privateKey.export({ format: "pem", type: "pkcs8" }));
  const registerStep = async (approver: string, step: string): Promise<void> => {
    const { application } = await attestry(`register apply births B17 ${step}`);
    await attestry(`register approve births ${application} --key ${approver}.pem`);
  };
  await attestry("register appoint births clerk=clerk.pem officer=officer.pem");
  await registerStep("clerk", `declare --set name=Ana date-of-birth=${daysAgo(30)} --key mother.pem`);
  await registerStep("officer", "register --key clerk.pem");
  await registerStep("clerk", "certify --instrument good.txt --key mother.pem");
  await attestry("register certificate births B17 --key mother.pem --out birth.pdf");
  await attestry("register credential births B17 --out birth.sd-jwt");
  return ["birth.pdf", "birth.sd-jwt"];
}

/** One for every template, also for one that is added later. */
async function issueExtracts({ admin, attestry }: Agency): Promise<string[]> {
  const client = createRegisterClient(admin);
  const started = (await client.registers()).map(({ name }) => name);
  const files: string[] = [];
  for (const { name } of await client.templates()) {
    if (!started.includes(name)) await attestry(`register new ${name}`);
    const holders = name === "land" ? [{ name: "A. Moreau", share: [1, 1] as const }] : [];
    await client.importRecords(name, { records: [{ number: "4711", holders, fields: {} }] });
    await attestry(`register extract ${name} 4711 --out ${name}.pdf`);
    files.push(`${name}.pdf`);
  }
  return files;
}

async function issuePackage({ admin, attestry, write }: Agency): Promise<string> {
  const { object } = await attestry(`notarize --store ${write("report.txt", "a report")}`);
  const { id } = await createDisclosureSenderClient(admin).export({
    key: crypto.randomUUID(),
    exhibits: [object],
    purpose: "Discovery",
  });
  const response = await fetch(`${admin.url}/v1/packages/${id}`, {
    headers: { authorization: `Bearer ${admin.token}` },
  });
  assert.equal(response.status, 200);
  return write("package.zip", await response.bytes());
}
