/** Rebuilds the access store and the issuers of a stopped notary from its log, as far as their rows can be derived. */

import { encodeHex, equalBytes, sha256 } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/fallback";
import { hasValues, type Repaired, type SaveEvidence } from "../db/mending.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { readKeyIds, readOwnKeys } from "../keys/own-keys.ts";
import { describeChain } from "../log/issuers/chains.ts";
import { localUserName } from "../log/issuers/issuers.ts";
import { type IssuerTables, issuersSchema } from "../log/issuers/schema.ts";
import { fromIssuer, issuerStore, toIssuer } from "../log/issuers/sql-store.ts";
import { actionContentType, actionSubject } from "./action-event.ts";
import { examineChains } from "./audit/chains.ts";
import { copyAccess } from "./move.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import { readNotaryMark } from "./notary-mark.ts";
import { type AccessTables, accessSchema } from "./schema.ts";
import { accessStore, toCredential, toInvitation, toSession } from "./sql-store.ts";
import { readEnding } from "./state/endings.ts";
import { actionsByDigest, type History, readHistory } from "./state/history.ts";
import { actionDelay, type IssuerProofParts, proveIssuer } from "./state/issuers.ts";
import { credentialOf, isSameCredential } from "./state/reader.ts";
import { invitationContent, issuerContent, sessionContent } from "./state/sealed.ts";

export interface AccessRepairParts {
  readonly storage: Storage;
  /** A restored backup, from which lost actions and issuers are taken if the log vouches for them. */
  readonly older?: Storage | undefined;
  readonly issuer: NotaryIssuer;
  /** The log's origin. */
  readonly origin: string;
  readonly saveEvidence: SaveEvidence;
}

type Repair = AccessRepairParts & Repaired;
type Access = Tables<AccessTables>;

/** Safe to repeat. @throws as `openTables` and `LogState.read` */
export async function repairAccess(parts: AccessRepairParts): Promise<Repaired> {
  const { storage, older, issuer } = parts;
  const repair: Repair = { ...parts, mended: [], needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const closing = <T extends { close(): Promise<void> }>(one: T): T => opened.adopt(one, () => one.close());
  const access = closing(await openTables(storage, accessSchema));
  await copyAccess(storage, access, issuer.state);
  const issuers = closing(await openTables(storage, issuersSchema));
  const olderAccess = older && closing(await openTables(older, accessSchema, { readOnly: true }));
  const olderIssuers = older && closing(await openTables(older, issuersSchema, { readOnly: true }));
  await repairActions(repair, access, olderAccess);
  const mark = await readNotaryMark(storage.folder.mark, await readOwnKeys(storage.folder)).catch(
    fallbackIf(isRefusal, undefined),
  );
  const history = await readHistory(accessStore(access), issuer.state, storage.isShared, mark?.heads);
  repair.needsBackup.push(...history.lost.map((entry) => `the action of entry ${entry}`));
  await repairCredentials(repair, access, history);
  await removeUnsealed(repair, access);
  const lacking = repair.needsBackup.length;
  await repairIssuers(repair, issuers, olderIssuers, { history, mark });
  // While an issuer's root certificate may be missing, the chains under that root cannot be validated.
  if (repair.needsBackup.length === lacking) await repairChains(repair, issuers, olderIssuers);
  return { mended: [...new Set(repair.mended)], needsBackup: repair.needsBackup };
}

async function repairActions(repair: Repair, access: Access, older: Access | undefined): Promise<void> {
  const { issuer, saveEvidence, mended } = repair;
  const { db } = access;
  const known = new Map([
    ...(older ? await actionsByDigest(accessStore(older)) : []),
    ...(await actionsByDigest(accessStore(access))),
  ]);
  const wanted = new Map<number, Uint8Array>();
  for (const { index, statement } of await issuer.state.eventsOf(actionContentType, actionSubject)) {
    const event = known.get(encodeHex(statement.digest))?.event;
    if (event !== undefined) wanted.set(index, event);
  }
  const entries = new Map([...wanted].map(([index, event]) => [encodeHex(sha256(event)), index]));
  const newest = [...wanted.keys()].at(-1);
  const rows = await db.selectFrom("actions").selectAll().orderBy("sequence").execute();
  const kept = new Set<number>();
  for (const row of rows) {
    const index = entries.get(encodeHex(sha256(row.event)));
    // A row may lack its entry index after a crash; the next start completes that action. With a single notary, only
    // the newest action can be in that state.
    const mayBePending = repair.storage.isShared ? index : newest;
    if (index !== undefined && !kept.has(index) && (row.entry_index ?? mayBePending) === index) kept.add(index);
    else if (index !== undefined || !(await isForeign(repair, row.entry_index, row.event))) {
      await saveEvidence("actions", row);
      await db.deleteFrom("actions").where("sequence", "=", row.sequence).execute();
      mended.push(`the row of action ${row.sequence}`);
    }
  }
  for (const [index, event] of wanted) {
    if (kept.has(index)) continue;
    const { sequence = 0 } = known.get(encodeHex(sha256(event))) ?? {};
    const taken = await db.selectFrom("actions").select("sequence").where("sequence", "=", sequence).executeTakeFirst();
    await db
      .insertInto("actions")
      .values({ ...(taken || repair.storage.isShared ? {} : { sequence }), event, entry_index: index })
      .execute();
    mended.push(`the action of entry ${index}`);
  }
}

/**
 * Whether the entry at `index` has the event's hash. Called for events that none of the notary's known keys signed, so
 * a match means that an unknown key did, such as a lost earlier one.
 */
async function isForeign({ issuer }: Repair, index: number | null, event: Uint8Array): Promise<boolean> {
  const entry =
    index === null ? undefined : await issuer.state.log.entry(index).catch(fallbackIf(isRefusal, undefined));
  return entry !== undefined && equalBytes(entry.statement.digest, sha256(event));
}

async function repairCredentials(repair: Repair, { db }: Access, { expected, unknownAt }: History): Promise<void> {
  const { issuer, saveEvidence, mended, needsBackup } = repair;
  const rows = await db.selectFrom("credentials").selectAll().execute();
  const stored = new Map(rows.map((row) => [row.id, toCredential(row)]));
  const right = new Set<string>();
  const wanted = [];
  for (const [id, token] of expected.tokens) {
    const row = stored.get(id);
    const revokedAt = token.revokedAt ?? (await readEnding(issuer.state, `token ${id}`))?.at;
    const credential = { ...credentialOf(id, token, row), revokedAt };
    const isRight = row && isSameCredential(row, credential) && Math.abs(row.addedAt - token.addedAt) <= actionDelay;
    if (revokedAt === undefined && (credential.key === "" || token.addedBy < unknownAt))
      needsBackup.push(`the ${token.kind} ${JSON.stringify(token.name)}`);
    if (isRight) right.add(id);
    else if (credential.key !== "") wanted.push(credential);
  }
  for (const row of rows.filter(({ id }) => !right.has(id))) {
    await saveEvidence("credentials", row);
    await db.deleteFrom("credentials").where("place", "=", row.place).execute();
    mended.push(`the row of the token ${row.id}`);
  }
  for (const { id, kind, key, name, roles, addedAt, expiresAt = null, lastUsedAt = null, revokedAt = null } of wanted) {
    const times = { added_at: addedAt, expires_at: expiresAt, last_used_at: lastUsedAt, revoked_at: revokedAt };
    await db
      .insertInto("credentials")
      .values({ id, kind, key, name, roles: roles.join(" "), ...times })
      .execute();
    mended.push(`the row of the token ${id}`);
  }
}

/** Removes sessions and enrollment codes that the notary did not write, or that have ended. */
async function removeUnsealed({ issuer, saveEvidence, mended }: Repair, { db }: Access): Promise<void> {
  const sessions = await db.selectFrom("sessions").selectAll().execute();
  const codes = await db.selectFrom("invitations").selectAll().execute();
  const all = [
    ...sessions.map((row) => ["sessions", "session", row, sessionContent(toSession(row))] as const),
    ...codes.map((row) => ["invitations", "code", row, invitationContent(toInvitation(row))] as const),
  ];
  for (const [table, kind, row, content] of all) {
    const hasEnded = (await readEnding(issuer.state, `${kind} ${row.key}`)) !== undefined;
    if (!hasEnded && (await issuer.isSealed(content, row.seal ?? undefined))) continue;
    await saveEvidence(table, row);
    if (table === "sessions") await db.deleteFrom("sessions").where("key", "=", row.key).execute();
    else await db.deleteFrom("invitations").where("key", "=", row.key).execute();
    mended.push(`a ${kind} of ${JSON.stringify(row.name)}, which is removed`);
  }
}

async function repairIssuers(
  repair: Repair,
  { db }: Tables<IssuerTables>,
  older: Tables<IssuerTables> | undefined,
  { history, mark }: Pick<IssuerProofParts, "history" | "mark">,
): Promise<void> {
  const { storage, issuer, origin, saveEvidence, mended, needsBackup } = repair;
  const { folder, isShared } = storage;
  const ownIds = await readKeyIds(folder);
  const parts: IssuerProofParts = { issuer, history, mark, ownIds, ownName: localUserName(origin), isShared };
  const rows = new Map((await db.selectFrom("issuers").selectAll().execute()).map((row) => [row.id, row]));
  const copies = new Map((older ? await issuerStore(older).list() : []).map((one) => [one.id, one]));
  const known = new Set([...history.expected.issuers.keys(), ...(mark?.issuers.keys() ?? [])]);
  for (const id of new Set([...rows.keys(), ...copies.keys(), ...known])) {
    const [row, copy] = [rows.get(id), copies.get(id)];
    const own = row && (await proveIssuer(parts, toIssuer(row), Number.POSITIVE_INFINITY));
    if (own !== undefined && own.row !== "edited") continue;
    const earlier = copy && (await proveIssuer(parts, copy, Number.POSITIVE_INFINITY));
    // Only a sealed row proves the exact time of an enrollment, so that time is taken from the backup's row.
    const time = earlier?.row === "sealed" && copy !== undefined ? { addedAt: copy.addedAt } : {};
    const proved = own?.proved ? { ...own.proved, ...time } : earlier?.proved;
    if (proved === undefined && known.has(id)) needsBackup.push(`the issuer ${id}`);
    if (proved === undefined && (row === undefined || known.has(id))) continue;
    const values = proved && fromIssuer({ ...proved, seal: await issuer.seal(issuerContent(proved)) });
    if (row !== undefined && (values === undefined || !hasValues(row, values))) await saveEvidence("issuers", row);
    if (values === undefined) await db.deleteFrom("issuers").where("id", "=", id).execute();
    else if (row === undefined) await db.insertInto("issuers").values(values).execute();
    else await db.updateTable("issuers").set(values).where("id", "=", id).execute();
    mended.push(`the issuer ${id}`);
  }
}

/** Repairs the stored certificate chains. The audit reports any chain that is still missing afterwards. */
async function repairChains(
  { saveEvidence, mended }: Repair,
  tables: Tables<IssuerTables>,
  older: Tables<IssuerTables> | undefined,
): Promise<void> {
  const issuers = await issuerStore(tables).list();
  const rowOf = ({ db }: Tables<IssuerTables>, x5t: Uint8Array) =>
    db.selectFrom("chains").selectAll().where("x5t", "=", x5t).executeTakeFirstOrThrow();
  const whole = new Set<string>();
  for await (const { x5t, isValid } of examineChains(tables, issuers)) {
    if (isValid) whole.add(encodeHex(x5t));
    if (isValid) continue;
    await saveEvidence("chains", await rowOf(tables, x5t));
    await tables.db.deleteFrom("chains").where("x5t", "=", x5t).execute();
    mended.push(describeChain(x5t));
  }
  if (older === undefined) return;
  for await (const { x5t, isValid } of examineChains(older, issuers)) {
    if (!isValid || whole.has(encodeHex(x5t))) continue;
    await tables.db
      .insertInto("chains")
      .values(await rowOf(older, x5t))
      .execute();
    mended.push(describeChain(x5t));
  }
}
