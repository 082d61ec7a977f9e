/** The library's `revoke`. */
import { AttestryError, tidyText } from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import { revokeEntries } from "../notarize/revoke-entries.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { checkText, dataFolder } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { resolveIdentity } from "../settings/identity.ts";
import { checkOptions, checkPathOrBytes, checkString, notaryOptionKinds } from "./arguments.ts";
import { chooseKey, findEntryIndex, loadProof, postWithToken } from "./registrar.ts";
import type { Revoked, RevokeOptions } from "./types.ts";

export async function revoke(input: string | Uint8Array, options: RevokeOptions): Promise<Revoked> {
  const key = chooseKey(options);
  checkArguments(input, options);
  const { reason, all, only, trust, chain } = options;
  const proof = loadProof(input);
  if (key === undefined) {
    const entry = await findEntryIndex(proof, options);
    return { index: (await postWithToken("/v1/revoke", { entry, reason }, options)).index };
  }
  const server = chooseServer(options);
  const { notary } = await contactNotary(server, dataFolder(options.data));
  await checkClock({ url: server });
  const identity = await resolveIdentity(key, { issuer: options.issuer && tidyText(options.issuer), chain }, notary);
  const path = typeof input === "string" ? input : undefined;
  const { index, others } = await revokeEntries(notary, identity, {
    statement: proof.statement,
    path,
    reason,
    all,
    only,
    trust,
  });
  for (const { result } of others) if ("error" in result) throw result.error;
  return { index };
}

/** @throws USAGE */
function checkArguments(input: unknown, options: RevokeOptions): void {
  checkPathOrBytes(input, "The proof");
  checkOptions(options, {
    ...notaryOptionKinds,
    key: "object",
    token: "string",
    issuer: "string",
    chain: "string",
    reason: "string",
    all: "boolean",
    only: "boolean",
    trust: "string",
  });
  checkString(options.reason, "The option reason");
  checkText("--reason", options.reason);
  if (options.all && options.only) throw new AttestryError("USAGE", "The options all and only exclude each other.");
  if (options.key === undefined && (options.all || options.only || options.trust !== undefined))
    throw new AttestryError("USAGE", "The options all, only and trust require a key.");
}
