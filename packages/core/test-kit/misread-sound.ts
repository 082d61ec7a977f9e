/**
 * A QuickTime file with a test pattern and two seconds of silence in µ-law, which ffmpeg wrote. Version 0.4.0 signed it
 * and cut a clip of it. That version took two bytes for each sample of the sound, so the clip's sound holds pictures.
 */
import { readFileSync } from "node:fs";
import { type ProofFile, parseProofFile } from "../src/index.ts";

export interface SignedSample {
  readonly bytes: Uint8Array;
  readonly proofBytes: Uint8Array;
  readonly proof: ProofFile;
}

export function readMisreadSample(name: "recording" | "clip"): SignedSample {
  const read = (extension: string): Uint8Array =>
    new Uint8Array(readFileSync(new URL(`./misread-sound/${name}${extension}`, import.meta.url)));
  const proofBytes = read(".mov.proof");
  return { bytes: read(".mov"), proofBytes, proof: parseProofFile(proofBytes) };
}
