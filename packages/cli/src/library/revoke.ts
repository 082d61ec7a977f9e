/** The library's `revoke`. */
import { AttestryError } from "@attestry/core";
import { parseScope } from "@attestry/core/internal/versions";
import { endEntries } from "../notarize/end-entries.ts";
import { readFileToRevoke } from "../notarize/read-earlier-file.ts";
import { checkText } from "../settings/cli-settings.ts";
import { checkOptions, checkString, notaryOptionKinds } from "./arguments.ts";
import { resolveReference } from "./file-reference.ts";
import { chooseKey, connectWithKey, endWithToken, listStillInForce } from "./registrar.ts";
import type { FileReference, Revoked, RevokeOptions } from "./types.ts";

export async function revoke(file: FileReference, options: RevokeOptions): Promise<Revoked> {
  const key = chooseKey(options);
  checkArguments(options);
  const input = await resolveReference(file, "The proof", options);
  const { reason, trust } = options;
  const ending = { scope: parseScope(options), ...(await readFileToRevoke(input)), reason, trust };

  const result =
    key === undefined
      ? await endWithToken(ending, undefined, options)
      : await endEntries(await connectWithKey(key, { reason }, options), ending);
  return { index: result.index, ...listStillInForce(result) };
}

/** @throws USAGE */
function checkArguments(options: RevokeOptions): void {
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
  if (options.key === undefined && options.trust !== undefined)
    throw new AttestryError("USAGE", "The option trust requires a key.");
}
