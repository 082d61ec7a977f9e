/** Verifies the documents in a mail or ZIP archive that has no proof of its own. Nothing is written to the disk. */
import { readFileSync, statSync } from "node:fs";
import {
  beginsLikePdf,
  decodeSavedProof,
  encodeHex,
  isAttestryError,
  isContainerName,
  isManifestPath,
  maxContainerLength,
  sha256,
} from "@attestry/core";
import type { Contained } from "@attestry/core/container";
import type { PresentFile } from "@attestry/core/manifest";
import { fileError } from "../errors.ts";
import { withFolder } from "./manifests.ts";
import { goneReport } from "./missing.ts";
import { type FileReport, type VerifyContext, verifyByLookUp, verifyWithProof } from "./verification.ts";

export type NamedReport = readonly [name: string, report: FileReport];

/**
 * Returns a report for each document in the mail or archive. Returns only `own`, the report on the file itself, if the
 * file is not a container, has a proof, or cannot be unpacked.
 */
export async function lookInside(path: string, own: FileReport, context: VerifyContext): Promise<NamedReport[]> {
  if (own.proof !== undefined || !isContainerName(path)) return [[path, own]];
  const contents = await listFile(path).catch((error: unknown) => fileError(error, path, "read"));
  if (isAttestryError(contents) || contents === undefined) {
    const why = contents?.message ?? "It is larger than 256 MiB.";
    return [
      [
        path,
        { ...own, warnings: [...own.warnings, `${path} was not looked into. ${why} Unpack it, and verify its files.`] },
      ],
    ];
  }
  const reports: NamedReport[] = [];
  for (const one of contents) {
    const report = await verifyContained(one, path, context);
    const manifest = isManifestPath(one.name) ? one.bytes : undefined;
    const compared = manifest && withFolder(report, one.name, manifest, [...hashed(contents), ...(one.hidden ?? [])]);
    reports.push([`${path}/${one.name}`, compared ?? report]);
  }
  const [first, ...rest] = reports;
  if (first === undefined) return [[path, own]];
  const all = reports.some(([, { manifest }]) => manifest !== undefined) ? "" : ", or that they are all";
  const note = `${path} has no proof of its own, so the documents in it are verified. Nothing shows who sent them${all}.`;
  return [[first[0], { ...first[1], warnings: [note, ...first[1].warnings] }], ...rest];
}

function hashed(contents: readonly Contained[]): PresentFile[] {
  return contents.flatMap(({ name, bytes }) => (bytes === undefined ? [] : [[name, encodeHex(sha256(bytes))]]));
}

async function listFile(path: string): Promise<Contained[] | undefined> {
  if (statSync(path).size > maxContainerLength) return undefined;
  return (await import("@attestry/core/container")).listContents(path, readFileSync(path));
}

async function verifyContained(
  { name, bytes, proof }: Contained,
  path: string,
  given: VerifyContext,
): Promise<FileReport> {
  const source = `${path}/${name}.proof`;
  if (bytes === undefined) return goneReport(source);
  const context: VerifyContext = {
    ...given,
    readPdf: async (use) => (beginsLikePdf(bytes) ? use(bytes) : undefined),
    rehash: async (hash) => (await import("@attestry/core/renewal")).hashFunctions[hash](bytes),
  };
  const hash = sha256(bytes);
  const report =
    proof === undefined
      ? verifyByLookUp(hash, context)
      : verifyWithProof(decodeSavedProof(proof), source, hash, context);
  return { ...(await report), hash };
}
