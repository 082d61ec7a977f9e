/**
 * The names that subscribers follow, decrypted, and held only in memory. A stored key that found every spelling of a
 * name would give the name away. All are read once; after that, the log says whose followers any notary has changed.
 */
import { createLock } from "@attestry/core/lock";
import { alwaysAwaited, inChunks } from "@attestry/platform/internal/system";
import { compareNames, parseName } from "../fields/names/compare-names.ts";
import { createTypedNameIndex, type TypedNameIndex } from "../fields/names/name-index.ts";
import type { RegisterStore } from "../store/register-store.ts";
import type { FollowedNames, ReadContext } from "../store/state/register-context.ts";
import { decryptMailbox } from "./mailbox.ts";

interface FollowedName {
  /** Of the subscription. */
  readonly id: string;
  readonly text: string;
  /** What its subscription follows in the database. */
  readonly target: string;
}

interface RegisterNames {
  readonly index: TypedNameIndex<FollowedName>;
  readonly namesByTarget: Map<string, FollowedName[]>;
  /** The targets that must be read. One whose rows do not match the log stays here, since they may be restored. */
  readonly staleTargets: Set<string>;
  /** How many of the log's changes are known. */
  changeCount: number;
}

/** The number of targets that are read at once. */
const pageSize = 200;

export function createFollowedNames(store: RegisterStore): FollowedNames {
  const registers = new Map<string, RegisterNames>();
  const lock = createLock();

  /** A subscription may have no change in the log, so that only its row tells its target. */
  async function beginWithStoredTargets(register: string): Promise<RegisterNames> {
    const rows = await store.db
      .selectFrom("followed")
      .select("record")
      .where("register", "=", register)
      .where("record", ">=", "name:0000")
      .where("record", "<=", "name:ffff")
      .execute();
    const staleTargets = new Set(rows.map(({ record }) => record));
    return { index: createTypedNameIndex(), namesByTarget: new Map(), staleTargets, changeCount: 0 };
  }

  async function catchUp(context: ReadContext, register: string, signal?: AbortSignal): Promise<RegisterNames> {
    const known = registers.get(register) ?? (await beginWithStoredTargets(register));
    registers.set(register, known);
    const changedTargets = await context.reader.listChangedNameTargets(register, known.changeCount);
    for (const target of changedTargets) known.staleTargets.add(target);
    known.changeCount += changedTargets.length;
    for await (const targets of inChunks([...known.staleTargets], pageSize, alwaysAwaited)) {
      if (signal?.aborted) break;
      await readTargets(context, register, known, targets);
    }
    return known;
  }

  return {
    load: async (context, register, signal) => void (await lock.run(() => catchUp(context, register, signal))),
    async findTargets(context, register, names) {
      if (names.length === 0) return [];
      const { index } = await lock.run(() => catchUp(context, register));
      return names
        .map(parseName)
        .flatMap((name) => [...index.findCandidates(name)].filter(({ text }) => compareNames(parseName(text), name)))
        .map(({ target }) => target);
    },
  };
}

async function readTargets(
  { reader, loadSecrets }: ReadContext,
  register: string,
  { index, namesByTarget, staleTargets }: RegisterNames,
  targets: readonly string[],
): Promise<void> {
  for (const { target, subscriptions, isIntact } of await reader.checkFollowers(register, targets)) {
    const knownNames = namesByTarget.get(target) ?? [];
    const newNames: FollowedName[] = [];
    for (const { id, url } of subscriptions) {
      if (knownNames.some((name) => name.id === id)) continue;
      const text = (await decryptMailbox(await loadSecrets(), id, url))?.name?.text;
      if (text !== undefined) newNames.push({ id, text, target });
    }
    const { ended = [], kept = [] } = Object.groupBy(knownNames, (name) =>
      isIntact && !subscriptions.some(({ id }) => id === name.id) ? "ended" : "kept",
    );
    for (const name of ended) index.delete(parseName(name.text), name);
    for (const name of newNames) index.add(parseName(name.text), name);
    namesByTarget.set(target, [...kept, ...newNames]);
    if (isIntact) staleTargets.delete(target);
  }
}
