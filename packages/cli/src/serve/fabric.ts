/** Reads the file that `--fabric` names. It gives the channel, the peer to connect to, and the client's identity. */
import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import type { FabricLedgerSettings } from "@attestry/server";

const members = ["peer", "channel", "chaincode", "organisation", "certificate", "key"] as const;
const optionalFiles = ["tlsRoots", "tlsCertificate", "tlsKey"] as const;
const known: readonly string[] = [...members, ...optionalFiles, "proofsFrom"];

const howToGet =
  `--fabric takes a JSON file with ${members.join(", ")}. ` +
  "Write it as docs/fabric.md shows, or use the one that attestry network files writes into MEMBER/notary.";

/**
 * Reads the file, and the certificates and keys that it names. Relative paths start at the file's folder.
 * @throws NOT_FOUND, USAGE_FILE with what is wrong
 */
export async function readChannelFile(path: string): Promise<FabricLedgerSettings> {
  const refuse = (what: string): AttestryError =>
    new AttestryError("USAGE_FILE", `${path} does not describe a Fabric channel: ${what}. See docs/fabric.md.`);
  const parsed = parse(await readText(path, howToGet));
  if (parsed === undefined) throw refuse("it is not a JSON object");
  const stranger = Object.keys(parsed).find((member) => !known.includes(member));
  if (stranger !== undefined) throw refuse(`"${stranger}" is unknown; allowed are ${known.join(", ")}`);
  const text = (member: string): string => {
    const value = parsed[member];
    if (typeof value !== "string" || value === "") throw refuse(`"${member}" is missing`);
    return value;
  };
  const beside = (member: string): Promise<string> =>
    readText(
      resolve(dirname(path), text(member)),
      `Correct "${member}" in ${path}; a relative path starts at that file's folder.`,
    );
  const [peer, channel, chaincode, organisation] = members.slice(0, 4).map(text) as [string, string, string, string];
  const [certificate, key] = await Promise.all([beside("certificate"), beside("key")]);
  const [tlsRoots, tlsCertificate, tlsKey] = await Promise.all(
    optionalFiles.map((member) => (parsed[member] === undefined ? undefined : beside(member))),
  );
  if ((tlsCertificate === undefined) !== (tlsKey === undefined))
    throw refuse('it needs both "tlsCertificate" and "tlsKey", or neither');
  const { proofsFrom = 0 } = parsed;
  if (typeof proofsFrom !== "number" || !Number.isSafeInteger(proofsFrom) || proofsFrom < 0)
    throw refuse('"proofsFrom" is not the number of a block');
  return { peer, channel, chaincode, organisation, certificate, key, tlsRoots, tlsCertificate, tlsKey, proofsFrom };
}

async function readText(path: string, cure: string): Promise<string> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    throw new AttestryError("NOT_FOUND", `${path} cannot be read. ${cure}`, { cause });
  });
  return decodeSavedText(bytes, "replace");
}

function parse(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : undefined;
  } catch {
    return undefined; // harmless: probe
  }
}
