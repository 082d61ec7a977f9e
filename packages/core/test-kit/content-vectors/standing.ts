/** Vectors of docs/format/standing.md, as far as it needs no notary. */
import { leafHash, type StatementClaims, sealPdf, sha256, withStatusProof } from "../../src/index.ts";
import { authorSubjects, copySubjects, voidSubject } from "../../src/statement/capacity.ts";
import { outdatedContentType, type StandingMarks, standingSubjects } from "../../src/statement/standing-marks.ts";
import { testPdf } from "../pdf.ts";
import { type ContentVector, vectorsOf } from "./case.ts";
import { stamped } from "./documents.ts";
import { day, type Entry, keeper, openOffice, time } from "./office.ts";

export async function standingVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const pages = testPdf("License 7");
  const digest = sha256(pages);
  const subject = "register:licenses/7";
  const issue = (also: string[]) =>
    office.register(pages, { by: keeper, subject, contentType: "application/pdf", also });
  const certificate = (marks: StandingMarks = {}) =>
    issue([...authorSubjects(digest), ...standingSubjects(marks, digest)]);
  const current = async (entry: Entry) => {
    const status = await office.status(entry);
    return sealPdf(pages, withStatusProof(await office.prove(entry), status));
  };
  const withdrawn = async (entry: Entry, kind: "revokes" | "supersedes", claims: Partial<StatementClaims> = {}) =>
    sealPdf(
      pages,
      await office.prove(entry, { later: [await office.withdraw(entry, kind, { by: keeper, ...claims })] }),
    );
  let variants = 0; // equal statements would be one entry
  async function endedByRegister(kind: "revokes" | "supersedes", force?: string): Promise<Uint8Array> {
    const entry = await certificate({ term: { lastDay: "2099-12-31", endsAt: 4_102_444_799 + variants++ } });
    const also = [`force:${force}:${sha256(leafHash(entry.statement.entry)).toHex()}`];
    return withdrawn(entry, kind, { contentType: outdatedContentType, ...(force && { also }) });
  }

  const content = await current(await certificate());
  const term = { lastDay: "2026-09-21", endsAt: time + 3600 };
  const expiring = await current(await certificate({ term }));
  const resealed = stamped(expiring);
  const ended = (reason: string) => ({ state: "ended", reason });
  const unknown = (cause: string) => ({ state: "unknown", cause });
  const inForce = { state: "in_force" };
  const trust = office.trustWithKeeper;
  return vectorsOf({ kind: "sealed-pdf", feature: "status", fileName: "license.pdf", content, trust }, [
    ["in force by a recent status proof", "verified", { standing: inForce }],
    ["not known by a status proof of two days ago", "verified", { now: time + 2 * day, standing: unknown("stale") }],
    [
      "in force by such a proof, if the trust file allows it",
      "verified",
      { now: time + 2 * day, trust: { ...trust, maxStatusAge: 3 * day }, standing: inForce },
    ],
    [
      "not known without a status proof",
      "verified",
      { content: sealPdf(pages, await office.notarize(pages)), standing: unknown("not_asked") },
    ],
    ["not known if it is not genuine", "untrusted", { trust: {}, standing: unknown("unproven") }],
    [
      "in force in the last second of its last day",
      "verified",
      { content: expiring, now: term.endsAt, standing: inForce },
    ],
    ["expired a second later", "verified", { content: expiring, now: term.endsAt + 1, standing: ended("expired") }],
    [
      "expired, though stamped and sealed again",
      "verified",
      { content: sealPdf(resealed, await office.notarize(resealed)), now: term.endsAt + 1, standing: ended("expired") },
    ],
    [
      "of a record that was suspended",
      "verified",
      { content: await current(await certificate({ force: "suspended" })), standing: ended("suspended") },
    ],
    [
      "of a record that is not in force yet",
      "verified",
      { content: await current(await certificate({ force: "pending" })), standing: unknown("pending") },
    ],
    [
      "with a force that is too new",
      "verified",
      {
        content: await current(await issue([...authorSubjects(digest), `force:lapsed:${digest.toHex()}`])),
        standing: ended("closed"),
      },
    ],
    [
      "a copy, whose release only its register could tell",
      "verified",
      { content: await current(await issue(copySubjects(digest, []))), standing: unknown("register") },
    ],
    [
      "a copy that is marked void",
      "revoked",
      {
        content: await current(await issue([...copySubjects(digest, []), voidSubject("77", digest)])),
        standing: ended("void"),
      },
    ],
    [
      "revoked by its signer",
      "revoked",
      { content: await withdrawn(await issue(["author:a"]), "revokes"), standing: ended("revoked") },
    ],
    [
      "replaced by its signer",
      "superseded",
      { content: await withdrawn(await issue(["author:b"]), "supersedes"), standing: ended("replaced") },
    ],
    [
      "superseded by its register",
      "superseded",
      { content: await endedByRegister("supersedes"), standing: ended("replaced") },
    ],
    [
      "superseded since its record was revoked",
      "superseded",
      { content: await endedByRegister("supersedes", "revoked"), standing: ended("revoked") },
    ],
    ["revoked by its register", "revoked", { content: await endedByRegister("revokes"), standing: ended("expired") }],
    [
      "revoked since a court has struck it",
      "revoked",
      { content: await endedByRegister("revokes", "void:77"), standing: ended("void") },
    ],
  ]);
}
