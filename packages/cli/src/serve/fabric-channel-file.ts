/** Reads the file that `--fabric` names. It gives the channel, the peer to connect to, and the client's identity. */

import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { AttestryError, decodeLossyText } from "@attestry/core";
import { normalizePem } from "@attestry/core/internal/pem";
import {
  exactObject,
  fileErrorFactory,
  parseSettings,
  textMatching,
  v,
  wholeNumber,
} from "@attestry/core/internal/schema";
import type { FabricLedgerSettings } from "@attestry/server";

const textSchema = textMatching(/./s, "text");
const requiredFields = {
  peer: textSchema,
  channel: textSchema,
  chaincode: textSchema,
  organisation: textSchema,
  certificate: textSchema,
  key: textSchema,
};
const channelFileSchema = v.pipe(
  exactObject({
    ...requiredFields,
    ...v.entriesFromList(["tlsRoots", "tlsCertificate", "tlsKey"], v.optional(textSchema)),
    proofsFrom: v.optional(wholeNumber(0), 0),
  }),
  v.check(
    ({ tlsCertificate, tlsKey }) => (tlsCertificate === undefined) === (tlsKey === undefined),
    'it needs both "tlsCertificate" and "tlsKey", or neither',
  ),
);

const missingFileHint =
  `--fabric takes a JSON file with ${Object.keys(requiredFields).join(", ")}. ` +
  "Write it as docs/trust/ledgers.md#hyperledger-fabric shows, or use the one that attestry network files writes into MEMBER/notary.";

/**
 * Reads the file, and the certificates and keys that it names. Relative paths start at the file's folder.
 * @throws NOT_FOUND, USAGE_FILE with what is wrong
 */
export async function readChannelFile(path: string): Promise<FabricLedgerSettings> {
  const createError = fileErrorFactory("USAGE_FILE", path, "See docs/trust/ledgers.md#hyperledger-fabric.");
  const settings = parseSettings(await readText(path, missingFileHint), channelFileSchema, createError);
  for (const member of ["certificate", "key", "tlsRoots", "tlsCertificate", "tlsKey"] as const) {
    const file = settings[member];
    const hint = `Correct "${member}" in ${path}; a relative path starts at that file's folder.`;
    if (file !== undefined) settings[member] = normalizePem(await readText(resolve(dirname(path), file), hint));
  }
  return settings;
}

async function readText(path: string, hint: string): Promise<string> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    throw new AttestryError("NOT_FOUND", `${path} cannot be read. ${hint}`, { cause });
  });
  return decodeLossyText(bytes);
}
