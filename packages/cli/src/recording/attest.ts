/** Hardware evidence for a recorder's key: the options `--attest`, `--attest-from` and `--collateral`. */
import { join } from "node:path";
import { type Attester, attesterKinds, openAttester } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type Output, plain } from "../terminal/output.ts";

export interface AttestOptions {
  readonly attest?: string;
  readonly attestFrom?: string;
  readonly collateral?: string;
}

export function addAttestOptions(command: Command): Command {
  return command
    .option("--attest <kind>", `get hardware evidence for your key: ${attesterKinds.join(", ")} (default: none)`)
    .option(
      "--attest-from <source>",
      "a folder, a TPM key's handle, or the address of an Azure Attestation service (docs/evidence.md)",
    )
    .option("--collateral <url>", "a cache of the manufacturers' collateral (default: their own services)");
}

/** @throws USAGE, and UNAVAILABLE_EVIDENCE saying what this machine lacks */
export async function openEvidence(options: AttestOptions, data: string, output: Output): Promise<Attester> {
  const { attest = "none", attestFrom: from, collateral } = options;
  const kind = attesterKinds.find((one) => one === attest);
  if (kind === undefined)
    throw new AttestryError("USAGE", `--attest takes ${attesterKinds.join(", ")}, not "${attest}".`);
  if (kind === "none" && (from ?? collateral) !== undefined)
    throw new AttestryError("USAGE", "--attest-from and --collateral require --attest.");
  if (collateral !== undefined && !/^https?:\/\//.test(collateral))
    throw new AttestryError("USAGE", "--collateral takes an address that begins with http:// or https://.");
  return openAttester(kind, {
    ...{ from, collateral, folder: join(data, "collateral") },
    onTrouble: ({ message }) => output.note(`The hardware evidence is missing or incomplete: ${plain(message)}`),
  });
}
