/**
 * What others do with a document, and the verdict that it must get afterwards. The laws:
 *
 * 1. A document inside another file keeps its verdict, whatever lies beside it, and gives none to that file.
 * 2. What a seal's signer has withdrawn stays withdrawn inside a stamp or a copy.
 * 3. A stranger's entry decides only for content that nobody else vouches for. A recording outranks it, and no seal.
 * 4. The agency is the author only of what it issued. Of what it copied, it is the copyist.
 */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { beginsLikePdf, openSealedPdf, parseProofFile, sealPdf, sha256, type Verdict } from "@attestry/core";
import { testMail, testZip } from "../../core/test-kit/containers.ts";
import { pdfWithAttachments, testPdf } from "../../core/test-kit/pdf.ts";
import { type Office, secretArea } from "../../registers/test-kit/counter.ts";
import { createIssuer } from "../../server/test-kit/notary.ts";
import { befall, fates, kinds, type Made, register, type Stage, sealed, stamped } from "./exhibits.ts";
import type { AgencyRole } from "./places.ts";

export interface County extends Pick<Stage, "server" | "now"> {
  readonly counter: Office;
}

export const states = ["good", "revoked", "superseded", "altered"] as const;
export type State = (typeof states)[number];

/** A file, and what must be said of it. */
export interface Exhibit extends Pick<Made, "name" | "bytes" | "proof"> {
  /** By the path of each document inside the file. The file's own is at "", unless nobody vouches for a container. */
  readonly verdicts: Readonly<Record<string, Verdict>>;
  readonly agencyRole: AgencyRole;
  /** What decides the file's own verdict: a proof in or beside it, or else what the notary finds by its hash. */
  readonly basis: "proof" | "step" | "stranger" | "nothing";
  /** The worst that has happened to any seal in it, or to any that it names. */
  readonly sealsVerdict: Verdict;
  /** Its own entry: the proof, its verdict alone, and that with the sources that it names. */
  readonly entry?:
    | { readonly proof: Uint8Array; readonly verdict: Verdict; readonly verdictWithSources: Verdict }
    | undefined;
  /** Lets its states happen. That comes last, so that nobody who handles the file has a reason to refuse it. */
  readonly withdrawals: readonly (() => Promise<void>)[];
}

const worstFirst: readonly Verdict[] = ["altered", "revoked", "superseded", "verified"];
const worseOf = (a: Verdict, b: Verdict): Verdict => (worstFirst.indexOf(a) < worstFirst.indexOf(b) ? a : b);
/** An altered file leaves its entry in force. */
const entryVerdictOf = (state: State): Verdict => (state === "altered" ? "verified" : fates[state]);

export const isPdf = ({ bytes }: Pick<Exhibit, "bytes">): boolean => beginsLikePdf(bytes.subarray(0, 8));

export type MakeExhibit = (county: County) => Promise<Exhibit>;

export async function makeExhibit(county: County, kind: string, state: State): Promise<Exhibit> {
  const stage = { ...county, fate: state };
  const { name, bytes, proof, entry, member } = await (kinds[kind] ?? assert.fail(kind))(stage);
  const verdict = entryVerdictOf(state);
  return {
    name,
    bytes,
    ...(proof && { proof }),
    verdicts: { [member ?? ""]: fates[state] },
    agencyRole: parseProofFile(entry).statement.issuer === county.server.issuer.name ? "none" : "author",
    basis: member === undefined ? "proof" : "nothing",
    sealsVerdict: verdict,
    entry: { proof: entry, verdict, verdictWithSources: verdict },
    withdrawals: [() => befall(stage, [{ entry }])],
  };
}

/** Anybody's page, which claims to be the county's. */
export const makeHomeMadePage: MakeExhibit = async () => ({
  name: "page.pdf",
  bytes: testPdf(`Certified extract ${randomUUID()}`),
  verdicts: { "": "not_found" },
  agencyRole: "none",
  basis: "nothing",
  sealsVerdict: "verified",
  withdrawals: [],
});

export interface Treatment {
  /** Whether only a PDF can be treated so. */
  readonly needsPdf: boolean;
  /** The states that the stamp, copy or entry can have itself. */
  readonly states: readonly State[];
  apply(exhibit: Exhibit, state: State, county: County): Promise<Exhibit>;
}

/** The stage of a new issuer, who has made none of the documents. */
async function enrollStranger({ server, now }: County, fate: State): Promise<Stage> {
  const issuer = createIssuer();
  await server.notary.issuers.addKey(issuer.signer.publicKey);
  return { server: { ...server, issuer }, now, fate };
}

async function record({ bytes }: Exhibit, { counter }: County, isBlackedOut = false): Promise<string> {
  return (await counter.record(bytes, "deed", "WREN", "LARK", isBlackedOut ? { hidden: [secretArea] } : {})).number;
}

function copyTreatment(kind: "stamped-copy" | "certified-copy", isBlackedOut = false): Treatment {
  return {
    needsPdf: true,
    states: ["good"],
    async apply(exhibit, _, county) {
      const bytes = await county.counter.clerk.paper(await record(exhibit, county, isBlackedOut), kind);
      const { sealsVerdict, withdrawals } = exhibit;
      const entry = {
        proof: openSealedPdf(bytes)?.proof ?? assert.fail(),
        verdict: "verified",
        verdictWithSources: sealsVerdict,
      } as const;
      return {
        name: "copy.pdf",
        bytes,
        verdicts: { "": sealsVerdict },
        agencyRole: "copyist",
        basis: "proof",
        sealsVerdict,
        entry,
        withdrawals,
      };
    },
  };
}

export const treatments: Readonly<Record<string, Treatment>> = {
  "stamped by a second sealer": {
    needsPdf: true,
    states,
    async apply({ bytes: inner, sealsVerdict, withdrawals }, state, county) {
      const stage = await enrollStranger(county, state);
      const { bytes, entry } = await sealed(stage, stamped(inner));
      const verdict = entryVerdictOf(state);
      return {
        name: "filed.pdf",
        bytes,
        verdicts: { "": worseOf(fates[state], sealsVerdict) },
        agencyRole: "none",
        basis: "proof",
        sealsVerdict: worseOf(verdict, sealsVerdict),
        entry: { proof: entry, verdict, verdictWithSources: verdict },
        withdrawals: [...withdrawals, () => befall(stage, [{ entry }])],
      };
    },
  },
  recorded: {
    needsPdf: true,
    states: ["good"],
    async apply(exhibit, _, county) {
      await record(exhibit, county);
      return exhibit.basis === "proof" ? exhibit : { ...exhibit, verdicts: { "": "verified" }, basis: "step" };
    },
  },
  "as the counter's stamped copy": copyTreatment("stamped-copy"),
  "as a certified copy": copyTreatment("certified-copy"),
  "as a certified copy with an area blacked out": copyTreatment("certified-copy", true),
  "registered again by another issuer": {
    needsPdf: false,
    states: ["good", "revoked", "superseded"],
    async apply(exhibit, state, county) {
      const stage = await enrollStranger(county, state);
      // The stranger takes the file's hash, and the one that its own signer signed.
      const signedDigests = exhibit.entry ? [parseProofFile(exhibit.entry.proof).statement.digest] : [];
      const entries: Pick<Made, "entry">[] = [];
      for (const digest of [sha256(exhibit.bytes), ...signedDigests]) {
        const claims = { subject: `claim ${entries.length}`, issuedAt: county.now(), digest };
        entries.push({ entry: await register(stage, await stage.server.issuer.statement(claims)) });
      }
      const withdrawals = [...exhibit.withdrawals, () => befall(stage, entries)];
      if (exhibit.basis !== "nothing") return { ...exhibit, withdrawals };
      return {
        ...exhibit,
        verdicts: { ...exhibit.verdicts, "": fates[state] },
        agencyRole: "none",
        basis: "stranger",
        withdrawals,
      };
    },
  },
};

type Files = readonly (readonly [name: string, content: Uint8Array])[];

interface Container {
  readonly name: string;
  pack(files: Files): Uint8Array;
  /** Whether a stranger vouches for the container itself. */
  readonly isRegistered: boolean;
}

export const containers: Readonly<Record<string, Container>> = {
  "an archive": { name: "all.zip", pack: testZip, isRegistered: false },
  "an archive with a proof": { name: "all.zip", pack: (files) => testZip(files.toReversed()), isRegistered: true },
  "a mail": { name: "all.eml", pack: testMail, isRegistered: false },
  "a PDF": { name: "all.pdf", pack: pdfWithAttachments, isRegistered: false },
  "a sealed PDF": { name: "all.pdf", pack: (files) => pdfWithAttachments(files.toReversed()), isRegistered: true },
};

/** @param members their withdrawals have happened */
export async function pack(container: Container, members: readonly Exhibit[], county: County): Promise<Exhibit> {
  const named = members.map((member, index) => ({ ...member, name: `${index}-${member.name}` }));
  const bytes = container.pack(
    named.flatMap(
      ({ name, bytes: content, proof }): Files => [
        [name, content],
        ...(proof ? [[`${name}.proof`, proof] as const] : []),
      ],
    ),
  );
  const verdicts = Object.fromEntries(
    named.flatMap(({ name, verdicts: own }) =>
      Object.entries(own).map(([path, verdict]) => [path === "" ? name : `${name}/${path}`, verdict]),
    ),
  );
  const exhibit = {
    name: container.name,
    bytes,
    verdicts,
    agencyRole: "none",
    basis: "nothing",
    sealsVerdict: "verified",
    withdrawals: [],
  } as const;
  if (!container.isRegistered)
    return isPdf(exhibit) ? { ...exhibit, verdicts: { ...verdicts, "": "not_found" } } : exhibit;
  const stage = await enrollStranger(county, "good");
  const proof = await register(
    stage,
    await stage.server.issuer.statement({ issuedAt: county.now(), digest: sha256(bytes) }),
  );
  const proven = isPdf(exhibit) ? { bytes: sealPdf(bytes, proof) } : { proof };
  return { ...exhibit, ...proven, verdicts: { ...verdicts, "": "verified" }, basis: "proof" };
}
