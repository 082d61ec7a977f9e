/** In FIPS mode, checks that OpenSSL's provider has the algorithms of the log, before anything is created with it. */
import { generateKeyPairSync, getFips, sign } from "node:crypto";
import { AttestryError } from "@attestry/core";

const probeData = new Uint8Array(32);

const algorithmProbes: Readonly<Record<string, () => unknown>> = {
  "ECDSA P-256 (FIPS 186-5)": () =>
    sign("sha256", probeData, generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey),
  "Ed25519 (FIPS 186-5)": () => sign(null, probeData, generateKeyPairSync("ed25519").privateKey),
  "ML-DSA-44 (FIPS 204)": () => sign(null, probeData, generateKeyPairSync("ml-dsa-44").privateKey),
};

/** Does nothing outside FIPS mode. @throws USAGE, naming what the provider lacks */
export function checkFipsProvider(): void {
  if (!getFips()) return;
  const missingAlgorithms = Object.entries(algorithmProbes).flatMap(([name, probe]) => (succeeds(probe) ? [] : [name]));
  if (missingAlgorithms.length === 0) return;
  const message =
    `FIPS mode is on, and OpenSSL's provider lacks what the log is signed with: ${missingAlgorithms.join(", ")}. ` +
    "Activate the FIPS provider of OpenSSL 3.5 or later (docs/reference/compliance.md#run-in-fips-mode).";
  throw new AttestryError("USAGE", message, { data: { lacking: missingAlgorithms } });
}

function succeeds(probe: () => unknown): boolean {
  try {
    probe();
    return true;
  } catch {
    return false; // harmless: probe
  }
}
