/** Describes hardware evidence in a sentence. */
import type { Platform, TcbStatus } from "../attestation/appraisal.ts";
import type { Check } from "./verify-report.ts";

const platformDescriptions: Readonly<Record<Platform, string>> = {
  sgx: "inside an SGX enclave",
  tdx: "inside a TDX machine",
  "sev-snp": "inside an SEV-SNP machine",
  vbs: "inside a VBS enclave of Windows",
  "vbs-key": "with a key that Windows keeps in virtualization-based security",
  tpm: "on a machine whose TPM measured what it booted",
};

const levelDescriptions: Readonly<Record<TcbStatus, string>> = {
  UpToDate: "up to date when it signed",
  SWHardeningNeeded: "up to date when it signed if its code avoids known vulnerabilities (SWHardeningNeeded)",
  ConfigurationNeeded: "up to date when it signed but for the machine's settings (ConfigurationNeeded)",
  ConfigurationAndSWHardeningNeeded:
    "up to date when it signed but for the machine's settings, if its code avoids known vulnerabilities (ConfigurationAndSWHardeningNeeded)",
  OutOfDate: "out of date when it signed",
  OutOfDateConfigurationNeeded: "out of date when it signed",
  Revoked: "revoked by its maker",
};

/** No manufacturer's root stands behind a TPM's key, so a program that imitates a TPM gives the same evidence. */
const tpmCaveat = "Only the trust file vouches for that TPM: nothing else shows that it is a real chip.";

/** Turns the check's facts into words: "Signed by code 5f1e… inside an SGX enclave, up to date when it signed." */
export function describeAttestation({ platform, code, name, level, firmware }: NonNullable<Check["facts"]>): string {
  const firmwareText = firmware === undefined ? "" : `, with firmware ${firmware}`;
  const codeName = name ?? `code ${code}`;
  const sentence = `Signed by ${codeName} ${platformDescriptions[platform as Platform]}${level === undefined ? firmwareText : `, ${levelDescriptions[level as TcbStatus]}`}.`;
  return platform === "tpm" ? `${sentence} ${tpmCaveat}` : sentence;
}
