/**
 * Refuses a start whose settings would lock people out. It compares them with those of the last start, which the folder
 * remembers, or the database that several notaries share.
 */
import { AttestryError } from "@attestry/core";
import { recordSchemaOf, v } from "@attestry/core/internal/schema";
import type { RegisterParty } from "@attestry/core/register";
import { isAdministrator, type Person, passkeyAddress } from "@attestry/notary/internal/access";
import { type AccessControl, readSignInConfig } from "@attestry/notary/internal/access-store";
import { loadStateStore, openNote, type SealedNotes } from "@attestry/notary/internal/peers";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Storage } from "@attestry/platform/internal/db";
import { findLastPasskeyOrigin, hasPasskeyApproval } from "@attestry/registers/internal/registers";
import type { Logger } from "pino";
import type { ServerOptions } from "./server-options.ts";

/** The ways in that a start has offered. */
interface SignInMethods {
  readonly publicUrl?: string | undefined;
  readonly hasClientCa: boolean;
  /** Whether an OpenID provider could make somebody an administrator. */
  readonly hasProviderAdministrators: boolean;
  /** The host name of each passkey that is known to have another one than this start's. */
  readonly strandedPasskeys: Readonly<Record<RegisterParty, string>>;
}

export interface LockOutDeps {
  readonly folder: DataFolder;
  readonly storage: Storage;
  readonly access: Pick<AccessControl, "people" | "credentials" | "now">;
  readonly notes: SealedNotes | undefined;
  readonly logger: Logger;
}

export interface CheckedSignInMethods {
  /** The staff's passkeys that were made for another host name. */
  readonly strandedPasskeys: ReadonlySet<RegisterParty>;
  /** Call it when the start has succeeded. */
  save(): Promise<void>;
}

const schema = v.object({
  publicUrl: v.optional(v.string()),
  hasClientCa: v.boolean(),
  hasProviderAdministrators: v.boolean(),
  strandedPasskeys: recordSchemaOf(v.string()),
});

/** Empty if passkeys do not work at that address. */
function passkeyHostOf(publicUrl = "http://localhost"): string {
  return URL.parse(passkeyAddress(publicUrl).page ?? "")?.hostname ?? "";
}

/** @throws USAGE_LOCK_OUT, unless the options accept that */
export async function checkSignInMethods(options: ServerOptions, deps: LockOutDeps): Promise<CheckedSignInMethods> {
  const { folder, storage, access, notes, logger } = deps;
  // A copy that only serves changes nothing, and people go on using the notary that it was copied from.
  if (options.serveOnly) return { strandedPasskeys: new Set(), save: async () => {} };
  const { providers } = await readSignInConfig(folder.portal);
  const note = openNote<SignInMethods>(notes, "ways in");
  const store = loadStateStore({ path: folder.signInMethods, schema, note, merge: (_own, shared) => shared, logger });
  const ownLast = store.peek();
  const last = (await store.read()) ?? (await inferSignInMethods(storage));
  const [host, lastHost] = [passkeyHostOf(options.publicUrl), passkeyHostOf(last?.publicUrl)];
  const hasProviderAdministrators = providers.some(({ roles }) =>
    Object.values(roles).flat().includes("administrator"),
  );
  const hasClientCa = options.tls?.clientCa !== undefined;
  const problems: string[] = [];
  const hostByPasskey = { ...last?.strandedPasskeys };

  if (last !== undefined && host !== lastHost) {
    const people = (await access.people.list()).filter(({ party }) => party && !(party in hostByPasskey));
    for (const { party = "" } of people) hostByPasskey[party] = lastHost;
    if (people.length > 0 || (await hasPasskeyApproval(storage, lastHost)))
      problems.push(describeEndedPasskeys(people, last, lastHost));
  }
  if (last?.hasProviderAdministrators && !hasProviderAdministrators) {
    const hasPasskeyHere = ({ party = "" }: Person): boolean => (hostByPasskey[party] ?? host) === host;
    if (!(await access.people.list()).filter(hasPasskeyHere).some(isAdministrator))
      problems.push(
        "No provider under portal gives the role administrator any more, and no administrator has a passkey. Put that back until you have invited one: attestry staff invite.",
      );
  }
  // The notaries of a database may serve different clients.
  if (ownLast?.hasClientCa && !hasClientCa) {
    const names = (await access.credentials.list())
      .filter(({ kind, revokedAt }) => kind === "certificate" && revokedAt === undefined)
      .filter(({ expiresAt = Number.POSITIVE_INFINITY }) => expiresAt > access.now())
      .map(({ name }) => name);
    if (names.length > 0)
      problems.push(
        `Without clientCa, these clients' certificates are refused: ${names.join(", ")}. Put it back until they have tokens, and revoke their certificates: attestry token.`,
      );
  }
  if (problems.length > 0 && options.acceptLockOut !== true)
    throw new AttestryError(
      "USAGE_LOCK_OUT",
      `Nothing was changed. ${problems.join(" ")} To go on anyway, start once with --accept-lock-out.`,
    );

  const stranded = Object.entries(hostByPasskey).filter(([, passkeyHost]) => passkeyHost !== host);
  const next: SignInMethods = {
    publicUrl: options.publicUrl,
    hasClientCa,
    hasProviderAdministrators,
    strandedPasskeys: Object.fromEntries(stranded),
  };
  return {
    strandedPasskeys: new Set(stranded.map(([party]) => party)),
    save: () => store.write(next).catch((err: unknown) => logger.warn({ err }, "the address was not noted")),
  };
}

/** Without a note of the last start, its address is known only from the registers' rules. */
async function inferSignInMethods(storage: Storage): Promise<SignInMethods | undefined> {
  const origin = await findLastPasskeyOrigin(storage);
  if (origin === undefined) return undefined;
  const publicUrl = origin.startsWith("https:") ? origin : undefined;
  return { publicUrl, hasClientCa: false, hasProviderAdministrators: false, strandedPasskeys: {} };
}

function describeEndedPasskeys(people: readonly Person[], { publicUrl }: SignInMethods, lastHost: string): string {
  const count = people.length === 1 ? "1 member" : `${people.length} members`;
  const ended =
    people.length > 0 ? `those of ${count} of staff, and all citizens'` : "those with which citizens have signed";
  const oldSetting = publicUrl === undefined ? "without publicUrl" : `with publicUrl ${publicUrl}`;
  return (
    `Passkeys work only at ${lastHost}, so this address ends ${ended}. ` +
    `Start ${oldSetting} again. If the name must change, first give each office in the registers a holder with a key file, ` +
    "who can appoint the others anew (docs/reference/recovery.md#change-the-url)."
  );
}
