/** Extracts the signatures from a PDF, and checks them with openssl. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DerReader } from "@attestry/core/timestamp";
import { pino } from "pino";
import { createNotaryAuthority } from "../../platform/src/tsa/notary-authority.ts";
import { createInProcessStamper, type Stamper } from "../src/pdf/pades/stamper.ts";
import { now } from "./tsa.ts";

/** A time stamp authority with its keys in that folder. */
export function testStamper(folder: string): Stamper {
  return createInProcessStamper(
    createNotaryAuthority({ folder, origin: "log.example", now, logger: pino({ level: "silent" }) }),
  );
}

export interface FoundSignature {
  /** The bytes that the signature covers. */
  readonly signed: Buffer;
  readonly der: Uint8Array;
  /** The length of the PDF revision that the signature covers. */
  readonly end: number;
}

export function signaturesOf(pdf: Uint8Array): FoundSignature[] {
  const text = Buffer.from(pdf).toString("latin1");
  return [...text.matchAll(/\/ByteRange \[0 (\d+) (\d+) (\d+) *\]/g)].map((found) => {
    const [from = 0, to = 0, rest = 0] = found.slice(1).map(Number);
    assert.match(text.slice(from, to), /^<[0-9a-f]+>$/);
    const der = new DerReader(Buffer.from(text.slice(from + 1, to - 1), "hex")).element().whole;
    return { signed: Buffer.concat([pdf.subarray(0, from), pdf.subarray(to, to + rest)]), der, end: to + rest };
  });
}

/** The common name of the PDF's last signer. @throws unless that signature is valid, and leads to the root */
export function checkedSigner(pdf: Uint8Array, rootFile: string, folder: string): string {
  const { signed, der } = signaturesOf(pdf).at(-2) ?? assert.fail("no signature before a time stamp");
  writeFileSync(join(folder, "signed.bin"), signed);
  const openssl = (words: readonly string[], input?: Uint8Array): string =>
    execFileSync("openssl", words, { cwd: folder, stdio: "pipe", ...(input && { input }) }).toString();
  const options =
    "-verify -cades -binary -inform DER -content signed.bin -purpose any -signer signer.pem -out copy.bin";
  openssl(["cms", ...options.split(" "), "-CAfile", rootFile], der);
  return /CN ?= ?(.+)/.exec(openssl(["x509", "-in", "signer.pem", "-noout", "-subject"]))?.[1] ?? "";
}
