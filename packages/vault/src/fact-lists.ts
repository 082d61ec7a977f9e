/** Lists that cannot be shortened, since each item is a fact of the map (docs/format/vault.md, "Cases"). */
import { decodeUtf8, encodeUtf8 } from "@attestry/core";
import { createKeyedLock } from "@attestry/core/lock";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { nextFactVersion } from "@attestry/notary/internal/map";
import { stateFacts } from "./state/owner-facts.ts";

export interface FactLists {
  list(key: string): Promise<string[]>;
  /** Safe to repeat. @param item up to 32 letters and digits */
  add(key: string, item: string): Promise<void>;
}

/**
 * @param kind what the facts' names begin with
 * @param readSecret gives the secret that hides a list from the log's readers
 */
export function createFactLists(
  issuer: NotaryIssuer,
  kind: string,
  readSecret: (key: string) => Promise<Uint8Array>,
): FactLists {
  const lock = createKeyedLock();
  const factNameOf = (key: string, position: number): string => `${kind} ${key} ${position}`;

  async function list(key: string): Promise<string[]> {
    const facts = issuer.notaryState.factStore(await readSecret(key));
    const items: string[] = [];
    for (;;) {
      const names = Array.from({ length: items.length + 1 }, (_, offset) => factNameOf(key, items.length + offset));
      for (const { value } of await facts.read(names)) {
        if (value === undefined) return items;
        items.push(decodeUtf8(value).trimEnd());
      }
    }
  }

  return {
    list,
    add: (key, item) =>
      lock.run([key], async () => {
        // Another notary may take the place first.
        for (let items = await list(key); !items.includes(item); items = await list(key)) {
          const slot = { name: factNameOf(key, items.length), version: 0 };
          const facts = [nextFactVersion(await readSecret(key), slot, encodeUtf8(item.padEnd(32)))];
          await stateFacts(issuer, facts);
        }
      }),
  };
}
