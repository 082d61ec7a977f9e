/**
 * The names that subscribers follow, decrypted, and held only in memory. A stored key that found every spelling of a
 * name would give the name away.
 */
import { createLock } from "@attestry/core/lock";
import { compareNames, parseName } from "../fields/names/compare-names.ts";
import { nameKeysOf, nameQueriesOf } from "../fields/names/name-keys.ts";
import type { RegisterStore } from "../store/register-store.ts";
import type { FollowedNames, ReadContext } from "../store/state/register-context.ts";
import { decryptMailbox } from "./mailbox.ts";

interface FollowedName {
  readonly text: string;
  /** What its subscription follows in the database. */
  readonly target: string;
}

interface RegisterNames {
  readonly namesById: Map<string, FollowedName>;
  /** The subscriptions that a key of a recorded name may concern. A prefix ends with "*". */
  readonly idsByTerm: Map<string, string[]>;
}

/** The number of subscriptions that are read at once. */
const pageSize = 400;

export function createFollowedNames(store: RegisterStore): FollowedNames {
  const registers = new Map<string, RegisterNames>();
  const lock = createLock();

  /** The rows are listed each time, since another notary may have added one. */
  async function load({ reader, loadSecrets }: ReadContext, register: string): Promise<RegisterNames> {
    const rows = await store.db
      .selectFrom("followed")
      .select("follow")
      .where("register", "=", register)
      .where("record", ">=", "name:0000")
      .where("record", "<=", "name:ffff")
      .execute();
    const known: RegisterNames = registers.get(register) ?? { namesById: new Map(), idsByTerm: new Map() };
    registers.set(register, known);
    const ids = new Set(rows.map(({ follow }) => follow));
    for (const id of known.namesById.keys()) if (!ids.delete(id)) known.namesById.delete(id);
    const newIds = [...ids];
    for (let offset = 0; offset < newIds.length; offset += pageSize)
      for (const { id, url, followed } of await reader.readSubscriptions(
        register,
        newIds.slice(offset, offset + pageSize),
      )) {
        const text = (await decryptMailbox(await loadSecrets(), id, url))?.name?.text;
        const target = followed[0]?.record;
        if (text !== undefined && target !== undefined) addName(known, id, { text, target });
      }
    return known;
  }

  return {
    async findTargets(context, register, names) {
      if (names.length === 0) return [];
      const { namesById, idsByTerm } = await lock.run(() => load(context, register));
      return names.flatMap((text) => {
        const name = parseName(text);
        const terms = [...nameKeysOf(text, name)].flatMap((key) => [
          key,
          ...Array.from({ length: key.length }, (_, index) => `${key.slice(0, index + 1)}*`),
        ]);
        return [...new Set(terms.flatMap((term) => idsByTerm.get(term) ?? []))]
          .flatMap((id) => namesById.get(id) ?? [])
          .flatMap((followed) => (compareNames(parseName(followed.text), name) ? followed.target : []));
      });
    },
  };
}

function addName({ namesById, idsByTerm }: RegisterNames, id: string, name: FollowedName): void {
  namesById.set(id, name);
  const terms = nameQueriesOf(parseName(name.text)).flatMap(([rarestTerms = []]) => rarestTerms);
  for (const term of new Set(terms.map(({ key, isPrefix }) => (isPrefix ? `${key}*` : key)))) {
    const ids = idsByTerm.get(term);
    if (ids === undefined) idsByTerm.set(term, [id]);
    else ids.push(id);
  }
}
