/** Each kind of paper that an office hands out, with each way in which it can end. */
import assert from "node:assert/strict";
import { encodeHex, encodeUtf8, leafHash, parseProofFile, sealPdf, sha256 } from "@attestry/core";
import { createRegisterDataClient, createVaultClient, type EndReason, type Standing } from "@attestry/core/client";
import { testPdf } from "../../core/test-kit/pdf.ts";
import { type Office, officeAt, paper, secretArea, startInstruments } from "../../registers/test-kit/counter.ts";
import { countyAt, createPeople, opening, populate } from "../../registers/test-kit/county.ts";
import { clientOf } from "../../registers/test-kit/register.ts";
import { createWallet } from "../../registers/test-kit/wallet.ts";
import type { VaultServer } from "../../server/test-kit/http/vault.ts";

/** A standing in one word. */
export type StandingWord = Exclude<Standing["state"], "ended"> | EndReason | "stored" | "pending";

export interface Paper {
  /** Says what it is, and what became of it. */
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly proof?: Uint8Array;
  /** Set if a QR code is printed on it. */
  readonly hasCode?: true;
  readonly standing: StandingWord;
  readonly verdict: string;
  /** What a reader of the log alone can say, if that is less. */
  readonly inLog?: StandingWord;
  /** What the paper shows by itself, if that is anything. */
  readonly offline?: StandingWord;
}

type Issued = Pick<Paper, "bytes" | "proof" | "hasCode">;
type Expected = Pick<Paper, "standing" | "verdict" | "inLog" | "offline">;

const holds: Expected = { standing: "in_force", verdict: "verified" };
const superseded = (standing: StandingWord): Expected => ({ standing, verdict: "superseded" });
const trueCopy = (standing: StandingWord): Expected => ({ standing, verdict: "verified", offline: standing });
const ofCounter = (standing: StandingWord): Expected => ({ standing, verdict: "verified", inLog: "unknown" });

/**
 * @param clock the notary's
 * @param passLastDay moves the notary's clock to the present, when its today is over everywhere
 */
export async function issuePapers(server: VaultServer, clock: () => number, passLastDay: () => void): Promise<Paper[]> {
  const lastDay = new Date(clock()).toISOString().slice(0, 10);
  const papers: Paper[] = [];
  const add = (name: string, issued: Issued, expected: Expected): void =>
    void papers.push({ name, ...issued, ...expected });
  const signer = createSigner(server, clock);
  await addSignedFiles(server, signer, add);
  await addStoredFile(server, add);
  await addInstruments(server, signer, add);
  await addRecords(server, add, lastDay, passLastDay);
  return papers;
}

type Add = (name: string, issued: Issued, expected: Expected) => void;
type Signer = ReturnType<typeof createSigner>;

function createSigner({ notary, issuer }: VaultServer, clock: () => number) {
  async function register(claims: Parameters<typeof issuer.statement>[0]): Promise<Uint8Array> {
    const statement = await issuer.statement({ ...claims, issuedAt: Math.floor(clock() / 1000) });
    const [outcome] = (await notary.register([statement], { isSignedHere: true, addPage: true })).outcomes;
    assert.ok(outcome !== undefined && "index" in outcome);
    return notary.proofFile(outcome.index);
  }
  return {
    notarize: (file: Uint8Array) => register({ subject: "permit 7", digest: sha256(file) }),
    async withdraw(proof: Uint8Array, kind: "revokes" | "supersedes") {
      const { subject, digest, entry } = parseProofFile(proof).statement;
      const relation = { kind, target: leafHash(entry), reason: "issued in error" };
      await register({ subject, digest: kind === "revokes" ? digest : sha256(digest), relation });
    },
  };
}

async function addSignedFiles(server: VaultServer, { notarize, withdraw }: Signer, add: Add): Promise<void> {
  for (const [fate, kind, expected] of [
    ["in-force", undefined, holds],
    ["revoked", "revokes", { standing: "revoked", verdict: "revoked" }],
    ["replaced", "supersedes", superseded("replaced")],
  ] as const) {
    const [text, pdf] = [encodeUtf8(`A permit, ${fate}`), testPdf(`A permit, ${fate}`)];
    const [proof, seal] = [await notarize(text), await notarize(pdf)];
    add(`file-${fate}.txt`, { bytes: text, proof }, expected);
    add(`sealed-${fate}.pdf`, { bytes: sealPdf(pdf, seal) }, expected);
    add(`entry-${fate}-certificate.pdf`, await certificateOf(server, proof), expected);
    if (kind !== undefined) for (const each of [proof, seal]) await withdraw(each, kind);
  }
}

async function certificateOf(server: VaultServer, proof: Uint8Array): Promise<Issued> {
  const response = await server.ask("GET", `/v1/entries/${parseProofFile(proof).receipts[0]?.index}/certificate.pdf`);
  return { bytes: await response.bytes(), hasCode: true };
}

async function addStoredFile(server: VaultServer, add: Add): Promise<void> {
  const bytes = encodeUtf8("A seized letter");
  const vault = createVaultClient({ url: server.url, token: server.token });
  const id = await vault.beginUpload({ size: bytes.length });
  await vault.append(id, 0, bytes);
  await vault.labelUpload(id, { file: { name: "letter.txt", modifiedAt: "2026-05-03T10:00:00.000Z" } });
  const { entryIndex } = await vault.storeUpload(id, { sha256: encodeHex(sha256(bytes)) });
  const proof = await server.notary.proofFile(entryIndex);
  add("file-stored.txt", { bytes, proof }, trueCopy("stored"));
  add("entry-stored-certificate.pdf", await certificateOf(server, proof), { standing: "stored", verdict: "verified" });
}

async function addInstruments(server: VaultServer, { notarize, withdraw }: Signer, add: Add): Promise<void> {
  const { record, clerk, staff } = officeAt(server.url, await startInstruments(server));
  const recordAs = async (kind: string, scan: Uint8Array, more = {}) =>
    (
      await (kind === "release" || kind === "assignment"
        ? record(scan, kind, "LARK", kind === "release" ? "WREN" : "FINCH", more)
        : record(scan, kind, "WREN", "LARK", more))
    ).number;
  const copyOf = async (number: string): Promise<Issued> => ({
    bytes: await clerk.paper(number, "certified-copy"),
    hasCode: true,
  });
  async function addPapers(name: string, number: string, expected: Expected): Promise<void> {
    add(`${name}-copy.pdf`, await copyOf(number), expected);
    add(`${name}-stamped.pdf`, { bytes: await clerk.paper(number, "stamped-copy") }, expected);
    add(`${name}-extract.pdf`, { bytes: (await staff.extract("instruments", number)).pdf, hasCode: true }, expected);
  }
  async function addRecorded(name: string, kind: string, expected: Expected): Promise<string> {
    const scan = await paper(name);
    const number = await recordAs(kind, scan);
    // The log alone does not show that a scan was recorded, but it has the entry of a signer who disputes it.
    add(
      `${name}-scan.pdf`,
      { bytes: scan },
      { ...expected, inLog: expected.standing === "disputed" ? "revoked" : "unknown" },
    );
    await addPapers(name, number, expected);
    return number;
  }

  // A release that names a deed ends no deed, and a corrected index alarms nobody.
  const citedDeed = await recordAs("deed", await paper("cited deed"));
  add("cited-deed-scan.pdf", { bytes: await paper("cited deed") }, ofCounter("unknown"));
  const deed = await recordAs("deed", await paper("deed"));
  add("deed-scan.pdf", { bytes: await paper("deed") }, ofCounter("in_force"));
  add("deed-copy.pdf", await copyOf(deed), ofCounter("in_force"));
  await clerk.correct(deed, { version: 1, note: "Typo", lines: [{ role: "grantee", name: "LARK, IDA" }] });
  const mortgage = await addRecorded("released-mortgage", "mortgage", ofCounter("released"));
  const open = await addRecorded("open-mortgage", "mortgage", ofCounter("in_force"));
  await recordAs("release", await paper("release"), { refers: [mortgage, citedDeed] });
  await recordAs("assignment", await paper("assignment"), { refers: [open] });
  const order = await recordAs("court-order", await paper("order"));
  const strike = (number: string) => clerk.correct(number, { version: 1, note: "Struck", voidedBy: order });
  await strike(await recordAs("release", await paper("forged release"), { refers: [open] }));
  const misindexed = await recordAs("release", await paper("release of another"), { refers: [open] });
  await clerk.correct(misindexed, { version: 1, note: "Wrong number", wrongRefers: [open] });

  // An extract outlasts a further instrument, but not the loss of one that it lists.
  const reopened = await recordAs("mortgage", await paper("reopened mortgage"));
  const extractOf = async (number: string): Promise<Issued> => ({
    bytes: (await staff.extract("instruments", number)).pdf,
    hasCode: true,
  });
  const struckRelease = await recordAs("release", await paper("struck release"), { refers: [reopened] });
  add("lists-struck-release.pdf", await extractOf(reopened), ofCounter("replaced"));
  await strike(struckRelease);
  add("lists-assignment.pdf", await extractOf(open), ofCounter("in_force"));
  await recordAs("assignment", await paper("further assignment"), { refers: [open] });

  const revokedPower = await addRecorded("revoked-power", "other", ofCounter("unknown"));
  await recordAs("other", await paper("revocation"), { refers: [revokedPower] });
  await addReferredScans(record, add);

  const struck: Expected = { standing: "void", verdict: "revoked" };
  const lien = await addRecorded("struck-lien", "lien", struck);
  await strike(lien);
  await addPapers("struck-lien-later", lien, { ...struck, offline: "void" });
  const easement = await paper("sealed easement");
  const sealedEasement = sealPdf(easement, await notarize(easement));
  await strike(await recordAs("easement", sealedEasement));
  // Its own entry stands, and only the register knows that it was recorded.
  add("struck-sealed-scan.pdf", { bytes: sealedEasement }, { ...struck, inLog: "in_force" });

  const before = await notarize(await paper("permit-signed-before"));
  await addRecorded("permit-signed-before", "other", ofCounter("disputed"));
  await addRecorded("permit-signed-after", "other", ofCounter("disputed"));
  const redacted = await paper("redacted permit", "a secret");
  const ofRedacted = await notarize(redacted);
  add(
    "permit-redacted-copy.pdf",
    await copyOf(await recordAs("other", redacted, { hidden: [secretArea] })),
    ofCounter("disputed"),
  );
  for (const proof of [before, await notarize(await paper("permit-signed-after")), ofRedacted])
    await withdraw(proof, "revokes");

  const guessed = await paper("guessed permit", "a secret");
  add(
    "permit-guessed-copy.pdf",
    await copyOf(await recordAs("other", guessed, { hidden: [secretArea] })),
    ofCounter("in_force"),
  );
  await withdraw(await notarize(guessed), "revokes");

  const permit = await paper("sealed permit");
  const seal = await notarize(permit);
  add("revoked-seal-copy.pdf", await copyOf(await recordAs("other", sealPdf(permit, seal))), {
    standing: "revoked",
    verdict: "revoked",
  });
  await withdraw(seal, "revokes");
}

/** Each history begins with the paper that is checked. A later paper is its kind, grantor, grantee and references. */
async function addReferredScans(record: Office["record"], add: Add): Promise<void> {
  type Later = readonly [kind: string, grantor: string, grantee: string, ...refers: number[]];
  const release: Later = ["release", "LARK", "WREN", 0];
  const assignment: Later = ["assignment", "LARK", "FINCH", 0];
  const histories: Record<string, readonly [StandingWord, string, ...Later[]]> = {
    "deed-of-sold-house": ["in_force", "deed", ["deed", "LARK", "FINCH"]],
    "deed-cited-by-next": ["unknown", "deed", ["deed", "LARK", "FINCH", 0]],
    "partly-released": ["in_force", "mortgage", ["partial-release", "LARK", "WREN", 0]],
    "released-by-assignee": ["released", "mortgage", assignment, ["release", "FINCH", "WREN", 0, 1]],
    foreclosed: ["unknown", "mortgage", ["deed", "SHERIFF", "LARK", 0]],
    "release-rescinded": ["unknown", "mortgage", release, ["other", "LARK", "WREN", 1]],
    "rescinded-release": ["unknown", "release", ["other", "WREN", "LARK", 0]],
    "released-by-stranger": ["unknown", "mortgage", ["release", "FINCH", "CRANE", 0]],
    "released-by-borrower": ["unknown", "mortgage", ["release", "WREN", "LARK", 0]],
    "lease-cited-by-release": ["unknown", "lease", ["release", "FINCH", "LARK", 0]],
  };
  for (const [name, [standing, kind, ...later]] of Object.entries(histories)) {
    const scan = await paper(name);
    const numbers = [(await record(scan, kind, "WREN", "LARK")).number];
    for (const [laterKind, grantor, grantee, ...positions] of later) {
      const refers = positions.flatMap((position) => numbers[position] ?? []);
      const file = await paper(`${name} ${numbers.length}`);
      numbers.push((await record(file, laterKind, grantor, grantee, { refers })).number);
    }
    add(`${name}-scan.pdf`, { bytes: scan }, ofCounter(standing));
  }
}

async function addRecords(server: VaultServer, add: Add, lastDay: string, passLastDay: () => void): Promise<void> {
  const [county, people] = [countyAt(server), createPeople()];
  const { admin, apply } = county;
  const { officer, owner, judge, clerk } = people;
  await populate(county, people);
  async function startFromTemplate(register: string): Promise<void> {
    const { rules = "", profile } = (await admin.templates()).find(({ name }) => name === register) ?? {};
    await admin.proposeRules(register, rules, profile);
    await admin.proposeOfficials(register, { officer: [officer.party], clerk: [clerk.party] });
  }
  await startFromTemplate("licenses");
  const extractOf = async (register: string, number: string): Promise<Issued> => ({
    bytes: (await admin.extract(register, number)).pdf,
    hasCode: true,
  });

  async function addLicense(number: string, until: string, expected: Expected): Promise<void> {
    const fields = { name: "Rex", "valid-until": until };
    const entries = [{ kind: "entitled", key: owner.party }];
    await admin.importRecords("licenses", { records: [{ number, holders: [], entries, fields }] });
    const holder = clientOf(server, owner);
    const { credential, proof } = await createRegisterDataClient({ url: server.url, token: server.token }).credential(
      "licenses",
      number,
    );
    const inWallet = await (await createWallet().accept((await holder.walletOffer("licenses", number)).offer))();
    const name = `license-${number}`;
    add(`${name}-extract.pdf`, await extractOf("licenses", number), expected);
    add(`${name}-certificate.pdf`, { bytes: await holder.certificate("licenses", number), hasCode: true }, expected);
    add(`${name}.sd-jwt`, { bytes: encodeUtf8(credential), proof }, expected);
    const { offline: _, ...withoutProof } = expected;
    add(`${name}-wallet.sd-jwt`, { bytes: encodeUtf8(inWallet) }, withoutProof);
  }
  await addLicense("valid", "2099-12-31", holds);
  await addLicense("expired", lastDay, { standing: "expired", verdict: "revoked", offline: "expired" });
  for (const [number, step, set, standing] of [
    ["renewed", "renew", { "valid-until": "2100-12-31" }, "replaced"],
    ["revoked", "revoke", {}, "revoked"],
    ["suspended", "suspend", {}, "suspended"],
  ] as const) {
    await addLicense(number, "2099-12-31", superseded(standing));
    assert.equal((await apply({ about: ["licenses", number, step], set }, officer)).state, "registered");
    const later = standing === "replaced" ? holds : trueCopy(standing);
    add(`license-${number}-later.pdf`, await extractOf("licenses", number), later);
  }
  await apply({ about: ["licenses", "applied", "apply"], change: [opening], set: { name: "Max" } }, owner, officer);
  add("license-applied.pdf", await extractOf("licenses", "applied"), trueCopy("pending"));

  // A court's register may close a record later, so its log says only that a record has changed.
  for (const [step, standing] of [
    ["set-aside", "vacated"],
    ["satisfy", "released"],
  ] as const) {
    const judgment = encodeUtf8(`The judgment before ${step}`);
    const instrument = encodeHex(sha256(judgment));
    await apply({ about: ["court-orders", step, "make"], change: [opening], set: { text: "Pay." }, instrument }, judge);
    await apply({ about: ["court-orders", step, "seal"] }, clerk);
    add(`order-${standing}.pdf`, await extractOf("court-orders", step), { ...superseded(standing), inLog: "replaced" });
    assert.equal(
      (await apply({ about: ["court-orders", step, step] }, step === "satisfy" ? clerk : judge)).state,
      "registered",
    );
    add(`order-${standing}-later.pdf`, await extractOf("court-orders", step), trueCopy(standing));
  }

  add("title.pdf", await extractOf("land", "1"), ofCounter("in_force"));
  add("birth.pdf", await extractOf("births", "B2"), holds);
  await startFromTemplate("deaths");
  const deaths = ["D1", "D2"].map((number) => ({ number, holders: [], fields: { name: "Jo Pine" } }));
  await admin.importRecords("deaths", { records: deaths });
  add("death-revoked.pdf", await extractOf("deaths", "D1"), { ...superseded("revoked"), inLog: "replaced" });
  for (const { number } of deaths)
    assert.equal((await apply({ about: ["deaths", number, "revoke"] }, clerk, officer)).state, "registered");

  passLastDay();
  add("license-expired-later.pdf", await extractOf("licenses", "expired"), trueCopy("expired"));
}
