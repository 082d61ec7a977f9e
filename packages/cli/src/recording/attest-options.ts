/** Hardware evidence for a recorder's key: the options `--attest`, `--attest-from` and `--collateral`. */
import { join } from "node:path";
import { type Attester, type AttesterKind, attesterKinds, createAttester } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { isVbsKey, openWindowsKey } from "../settings/vbs-key.ts";
import { type Output, sanitize } from "../terminal/output.ts";

export interface AttestOptions {
  readonly attest?: string;
  readonly attestFrom?: string;
  readonly collateral?: string;
}

/** @param help what `--attest` does in this command */
export function addAttestOptions(command: Command, help = "get a hardware attestation for your key"): Command {
  return command
    .option("--attest <kind>", `${help}: ${attesterKinds.join(", ")} (default: none)`)
    .option(
      "--attest-from <source>",
      "a folder, a TPM key's handle, or the URL of an Azure Attestation service (docs/files/hardware-attestation.md)",
    )
    .option(
      "--collateral <url>",
      "a cache of the manufacturers' collateral, or one for each: intel=URL,amd=URL (default: their own services)",
    );
}

/** @throws USAGE */
export function parseAttesterKind({ attest = "none", attestFrom, collateral }: AttestOptions): AttesterKind {
  const kind = attesterKinds.find((candidate) => candidate === attest);
  if (kind === undefined)
    throw new AttestryError("USAGE", `--attest takes ${attesterKinds.join(", ")}, not "${attest}".`);
  if (kind === "none" && (attestFrom ?? collateral) !== undefined)
    throw new AttestryError("USAGE", "--attest-from and --collateral require --attest.");
  return kind;
}

/** @throws USAGE, and UNAVAILABLE_EVIDENCE saying what this machine lacks */
export async function createAttesterFromOptions(
  options: AttestOptions & { readonly key?: string },
  data: string,
  output: Output,
): Promise<Attester> {
  const { attestFrom: from, collateral, key } = options;
  return createAttester(parseAttesterKind(options), {
    from,
    collateral,
    folder: join(data, "collateral"),
    vbsKey: isVbsKey(key) ? () => openWindowsKey(key) : undefined,
    onTrouble: ({ message }) => output.note(`The hardware attestation is missing or incomplete: ${sanitize(message)}`),
  });
}
