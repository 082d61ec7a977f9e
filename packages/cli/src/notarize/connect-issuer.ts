/** Preparation before the first file: checks the options, the notary's keys, the clock and the issuer. */
import { AttestryError, checkClaims } from "@attestry/core";
import {
  checkClock,
  checkServerVersion,
  createVaultClient,
  type NotaryClient,
  recordClassName,
  type VaultClient,
} from "@attestry/core/client";
import { mediaTypeForm } from "../files/media-type.ts";
import type { TokenOptions } from "../settings/administrator-token.ts";
import { checkFormat, checkText } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import type { Identity } from "../settings/identity.ts";
import { listLogOrigins } from "./proof-status.ts";
import type { VaultConnection } from "./store-run.ts";

/** The user's claims about the files. */
interface FileClaims {
  readonly subject?: string | undefined;
  readonly type?: string | undefined;
  readonly reason?: string | undefined;
  readonly purpose?: string | undefined;
  readonly recordClass?: string | undefined;
}

/**
 * The time-out for uploading one part of a file, in milliseconds; it allows for a slow connection. After a time-out,
 * the bytes that had arrived are not sent again.
 */
const vaultTimeoutMs = 120_000;

/** @throws as `contactNotary` and `checkClock`; USAGE or MALFORMED_STATEMENT for claims that would be refused */
export async function connectIssuer(
  {
    server,
    data,
    tokenOptions,
  }: { readonly server: string; readonly data: string; readonly tokenOptions?: TokenOptions | undefined },
  claims: FileClaims,
  loadIdentity: (notary: NotaryClient) => Promise<Identity>,
): Promise<VaultConnection & { readonly origin: string }> {
  const { notary, status, log } = await contactNotary(server, data);
  checkServerVersion(status, server, "signing");
  await checkClock({ url: server });
  const identity = await loadIdentity(notary);
  checkStatement(claims, identity);
  const vault = createVaultClient({ url: server, ...tokenOptions, timeout: vaultTimeoutMs });
  if (claims.recordClass !== undefined) await checkRecordClass(vault, claims.recordClass);
  const checkpoint = await notary.newestCheckpoint();
  return {
    notary,
    identity,
    ...(checkpoint && { quotedCheckpoint: checkpoint }),
    vault,
    readLog: async () => log,
    logOrigins: listLogOrigins(status),
    origin: status.origin,
  };
}

/** @throws USAGE */
export function checkClaimValues({ subject, type, reason, purpose, recordClass }: FileClaims): void {
  checkText("--subject", subject);
  checkText("--type", type);
  checkFormat("--type", type, mediaTypeForm);
  checkText("--reason", reason);
  checkText("--purpose", purpose);
  checkFormat("--record-class", recordClass, recordClassName);
}

/** @throws USAGE */
async function checkRecordClass(vault: VaultClient, name: string): Promise<void> {
  const classNames = (await vault.recordClasses()).map((recordClass) => recordClass.name);
  if (classNames.includes(name)) return;
  throw new AttestryError("USAGE", `--record-class takes ${classNames.join(", ")}, not "${name}".`, {
    data: { known: classNames },
  });
}

/** Checks the claims that all files share, so that an error is reported only once. @throws MALFORMED_STATEMENT */
function checkStatement(options: FileClaims, { issuer }: Identity): void {
  const { subject = "-", type, reason } = options;
  const digest = new Uint8Array(32);
  checkClaims({
    issuer,
    subject,
    issuedAt: 0,
    digest,
    ...(type && { contentType: type }),
    ...(reason && { relation: { kind: "supersedes", target: digest, reason } }),
  });
}
