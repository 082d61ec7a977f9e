/** Every kind of content that the judge knows, made at a real notary, and the fates that can befall each. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import {
  encodeProofFile,
  encodeUtf8,
  leafHash,
  openSealedPdf,
  parseProofFile,
  type Relation,
  type Signer,
  type StatementClaims,
  sealPdf,
  sha256,
  signStatement,
  type Verdict,
  withTreeEvidence,
} from "@attestry/core";
import { createRegisterClient, createRegisterDataClient, type PaperAddress } from "@attestry/core/client";
import { credentialContentType, issueCredential, readCredential, signedPart } from "@attestry/core/credential";
import { clipRecording } from "@attestry/core/frames";
import { contentOf } from "@attestry/core/internal/judge";
import { signPaper } from "@attestry/core/register";
import { parsePaper } from "../../core/src/register/paper-facts.ts";
import { testMail, testZip } from "../../core/test-kit/containers.ts";
import { testPdf } from "../../core/test-kit/pdf.ts";
import { framesOf, signVideo, videoOf } from "../../core/test-kit/video.ts";
import { scan } from "../../notary/test-kit/scan.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../../platform/src/keys/file-signer.ts";
import type { VaultServer } from "../../server/test-kit/http/vault.ts";
import { createRowProof } from "./row-proof.ts";

export interface Stage {
  readonly server: VaultServer;
  /** The notary's clock, in whole seconds. */
  now(): number;
  /** Whether the content is altered, or signed in a register's name by an ordinary key. */
  readonly fate: Fate;
}

export interface Made {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The proof beside it. */
  readonly proof?: Uint8Array;
  /** The proof of the entry that decides. */
  readonly entry: Uint8Array;
  /** Set in place of a file. */
  readonly paper?: PaperAddress;
  /** The id of its copy in the vault. */
  readonly stored?: string;
  /** For a mail or archive: the name of the document in it. */
  readonly member?: string;
}

let lastNumber = 0;

/** Keeps records and recordings apart, so that one notary can have many of each kind. */
const nextNumber = (): number => ++lastNumber;

/** Registers as a notary of an earlier version would: whatever the subject. */
export async function register({ server }: Stage, statement: Uint8Array): Promise<Uint8Array> {
  const [outcome] = (await server.notary.register([statement], { isSignedHere: true, isOwnEvent: true })).outcomes;
  assert.ok(outcome !== undefined && "index" in outcome, JSON.stringify(outcome));
  return server.notary.proofFile(outcome.index);
}

async function notarize(stage: Stage, content: Uint8Array, claims: Partial<StatementClaims> = {}): Promise<Uint8Array> {
  const subject = stage.fate === "signer not entitled" ? "register:land/1" : "deed 4711";
  const about = { subject, issuedAt: stage.now(), digest: sha256(content), ...claims };
  return register(stage, await stage.server.issuer.statement(about));
}

/** The bytes with one bit changed, if that is their fate. */
function handled({ fate }: Stage, bytes: Uint8Array, at = bytes.length - 1): Uint8Array {
  return fate === "altered" ? bytes.with(at, (bytes[at] as number) ^ 1) : bytes;
}

export async function sealed(stage: Stage, pdf: Uint8Array = testPdf(randomBytes(8).toHex())): Promise<Made> {
  const entry = await notarize(stage, pdf);
  // The change is in the latest stamp, or else in the page's text, so that the PDF stays readable.
  const lastText = Math.max(Buffer.from(pdf).lastIndexOf("%Filed\n") + 1, Buffer.from(pdf).lastIndexOf(") Tj") - 1);
  return { name: "deed.pdf", bytes: handled(stage, sealPdf(pdf, entry), lastText), entry };
}

/** Appends a revision, as a court's filing system does. */
export function stamped(pdf: Uint8Array): Uint8Array {
  const text = Buffer.from(pdf).toString("latin1");
  const previous = /startxref\s+(\d+)\s+%%EOF\s*$/.exec(text)?.[1];
  const [size, root] = [/\/Size \d+/g, /\/Root \d+ 0 R/g].map((pattern) => text.match(pattern)?.at(-1));
  const update = `xref\n0 1\n0000000000 65535 f \ntrailer\n<< ${size} ${root} /Prev ${previous} >>\n%Filed\n`;
  return new Uint8Array(Buffer.concat([pdf, encodeUtf8(`${update}startxref\n${pdf.length}\n%%EOF\n`)]));
}

async function recording(stage: Stage): Promise<Made & { readonly proof: Uint8Array }> {
  const bytes = videoOf(framesOf(4, nextNumber()));
  const signed = await signVideo(bytes);
  const { recording: head, frames } = signed.statement;
  const entry = await notarize(stage, bytes, { recording: head, frames } as Partial<StatementClaims>);
  const parsed = parseProofFile(entry);
  const receipts = parsed.receipts.map((receipt) => withTreeEvidence(receipt, {}));
  const proof = encodeProofFile({ ...parsed, receipts, recording: signed.recording, frames: signed.frames });
  return { name: "camera.mp4", bytes, proof, entry };
}

async function stored({ server }: Stage, { bytes, entry }: Made): Promise<string> {
  const path = await server.begin({ "upload-length": String(bytes.length) });
  await server.patch(path, 0, bytes);
  const response = await server.commit(path, parseProofFile(entry).statement.entry);
  assert.ok(response.ok, await response.clone().text());
  return ((await response.json()) as { id: string }).id;
}

async function extract({ server }: Stage, number: string): Promise<{ pdf: Uint8Array; proof: Uint8Array }> {
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  await registrar.importRecords("land", { records: [{ number, holders: [{ name: "Ana Díaz", share: [1, 1] }] }] });
  return registrar.extract("land", number);
}

export const kinds: Readonly<Record<string, (stage: Stage) => Promise<Made>>> = {
  async file(stage) {
    const bytes = new Uint8Array(randomBytes(99));
    const entry = await notarize(stage, bytes);
    const made = { name: "deed.bin", bytes, proof: entry, entry };
    const isStored = stage.fate !== "signer not entitled";
    return { ...made, bytes: handled(stage, bytes), ...(isStored && { stored: await stored(stage, made) }) };
  },
  "sealed PDF": sealed,
  async "sealed PDF with a sealed stamp"(stage) {
    const inner = await sealed({ ...stage, fate: "good" });
    const outer = await sealed(stage, stamped(inner.bytes));
    return { ...outer, name: "filed.pdf", entry: stage.fate === "signer not entitled" ? outer.entry : inner.entry };
  },
  async extract(stage) {
    const { pdf } = await extract(stage, String(nextNumber()));
    const entry = openSealedPdf(pdf)?.proof as Uint8Array;
    if (stage.fate === "signer not entitled") return { ...(await sealed(stage, stamped(pdf))), name: "extract.pdf" };
    return { name: "extract.pdf", bytes: handled(stage, pdf, 12), entry };
  },
  async credential(stage) {
    const { server, fate } = stage;
    const fields = { name: "Ana Díaz", "date-of-birth": "2020-03-04" };
    const number = `B${nextNumber()}`;
    const client = { url: server.url, token: server.token };
    await createRegisterClient(client).importRecords("births", { records: [{ number, holders: [], fields }] });
    let { credential, proof } = await createRegisterDataClient(client).credential("births", number);
    if (fate === "signer not entitled") {
      credential = await issueCredential(await readCredential(credential), server.issuer.signer);
      const claims = { subject: `register:births/${number}`, contentType: credentialContentType };
      proof = await notarize(stage, signedPart(credential), claims);
    }
    const bytes = handled(stage, encodeUtf8(credential), credential.indexOf("~") + 9);
    return { name: "birth.sd-jwt", bytes, proof, entry: proof };
  },
  async row({ server, fate, now }) {
    const statement = (claims?: Partial<StatementClaims>) => server.issuer.statement({ issuedAt: now(), ...claims });
    const text = await createRowProof(
      { ...server, issuer: { ...server.issuer, statement } },
      { id: "7", owner: "Ana" },
    );
    const entry = Uint8Array.fromBase64(JSON.parse(text).evidence.proof, { alphabet: "base64url" });
    return { name: "row.json", bytes: encodeUtf8(fate === "altered" ? text.replace('"Ana"', '"Eva"') : text), entry };
  },
  async recording(stage) {
    const made = await recording(stage);
    const isStored = stage.fate !== "signer not entitled";
    return { ...made, bytes: handled(stage, made.bytes), ...(isStored && { stored: await stored(stage, made) }) };
  },
  async clip(stage) {
    const { bytes, proof, entry } = await recording(stage);
    const clip = await clipRecording(parseProofFile(proof), contentOf(bytes), { from: 2, to: 4 });
    const part = new Uint8Array(Buffer.concat(await Array.fromAsync(clip.bytes())));
    return { name: "part.mp4", bytes: handled(stage, part), proof: clip.proof, entry };
  },
  async mail(stage) {
    const { name, bytes, entry } = await sealed(stage);
    return { name: "mail.eml", bytes: testMail([[name, bytes]]), entry, member: name };
  },
  async "ZIP archive"(stage) {
    const { name, bytes, entry } = await sealed(stage);
    return { name: "deeds.zip", bytes: testZip([[name, bytes]]), entry, member: name };
  },
  async "QR code"(stage) {
    const number = String(nextNumber());
    const { pdf, proof: entry } = await extract(stage, number);
    let fragment = scan(pdf).split("#")[1] ?? "";
    if (stage.fate === "signer not entitled")
      ({ fragment } = await signPaper(parsePaper(fragment).facts, stage.server.issuer.signer, 900));
    const paper = { register: "land", record: stage.fate === "altered" ? `${number}0` : number, version: 1, fragment };
    return { name: "qr", bytes: new Uint8Array(), entry, paper };
  },
};

export type Fate =
  | "good"
  | "altered"
  | "revoked"
  | "superseded"
  | "signer revoked"
  | "signer not entitled"
  | "status old"
  | "status in the future";

export const fates: Readonly<Record<Fate, Verdict>> = {
  good: "verified",
  altered: "altered",
  revoked: "revoked",
  superseded: "superseded",
  "signer revoked": "issuer_revoked",
  "signer not entitled": "untrusted",
  "status old": "incomplete",
  "status in the future": "incomplete",
};

/** Lets the fates happen that come after the registration. */
export async function befall(stage: Stage, all: readonly Pick<Made, "entry">[]): Promise<void> {
  const { server, fate, now } = stage;
  if (fate === "signer revoked")
    for (const { id } of server.notary.issuers.list()) await server.notary.issuers.revoke(id, "stolen", now() - 3600);
  if (fate !== "revoked" && fate !== "superseded") return;
  const own = await openOrCreateSigner(dataFolder(server.data).custodyKey, {});
  for (const { entry } of all) {
    const { issuer, subject, digest, entry: bytes } = parseProofFile(entry).statement;
    const signer: Signer = issuer === server.issuer.name ? server.issuer.signer : own;
    const kind = fate === "revoked" ? "revokes" : "supersedes";
    const relation: Relation = { kind, target: leafHash(bytes), reason: "by order" };
    const claims = { issuer, subject, relation, issuedAt: now(), digest: kind === "revokes" ? digest : sha256(bytes) };
    await register(stage, await signStatement(claims, signer));
  }
}
