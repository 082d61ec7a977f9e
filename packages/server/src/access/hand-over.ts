/**
 * Replacement of the notary's own key: the log gets the statement that ends the earlier key's validity
 * (docs/format/custody.md).
 */
import {
  encodeCoseKey,
  handOverKind,
  keyThumbprint,
  type PublicKey,
  parseThumbprintUri,
  thumbprintUri,
} from "@attestry/core";
import type { Logger } from "pino";
import type { DataFolder } from "../folder/data-folder.ts";
import { hasKeptKeys, keepOwnKeys, namesOf, readOwnKeys } from "../keys/own-keys.ts";
import type { Notary } from "../notary/notary.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";

/** An earlier key, and the entry in which a later one replaced it. */
export interface EarlierIssuer {
  readonly issuer: string;
  readonly until: number;
}

export interface HandOverParts {
  readonly folder: DataFolder;
  readonly notary: Pick<Notary, "issuers" | "find">;
  readonly issuer: NotaryIssuer;
  /** The key that signed the first event: if no keys were stored yet, it may have been an earlier one. */
  readonly findFirstSigner: () => Promise<string | undefined>;
  readonly logger: Logger;
}

/**
 * Returns the earlier keys, after registering missing replacement statements. Call it when every statement by an
 * earlier key is in the log. A failed registration is tried again at the next start.
 */
export async function handOver({
  folder,
  notary,
  issuer,
  findFirstSigner,
  logger,
}: HandOverParts): Promise<EarlierIssuer[]> {
  const own = await readOwnKeys(folder);
  if (!(await hasKeptKeys(folder))) {
    const first = parseThumbprintUri((await findFirstSigner()) ?? "");
    const enrolled = first && notary.issuers.findKey(first);
    if (enrolled !== undefined && !namesOf(own).includes(enrolled.issuer)) own.unshift(enrolled.key);
  }
  await keepOwnKeys(folder, own);
  const earlier: EarlierIssuer[] = [];
  for (const key of own) {
    const name = thumbprintUri(keyThumbprint(key));
    const hasSigned = notary.issuers.findKey(keyThumbprint(key)) !== undefined; // enrolled with its first statement
    if (name === issuer.name || !hasSigned) continue;
    try {
      const until =
        (await findHandOver(notary, key, namesOf(own))) ??
        (await issuer.register(encodeCoseKey(key), handOverKind)).index;
      earlier.push({ issuer: name, until });
    } catch (error) {
      logger.error({ err: error, issuer: name }, "the replacement of the notary's own key is not in the log yet");
    }
  }
  return earlier;
}

/** The first entry in which another of the notary's own keys replaced this one. */
async function findHandOver(
  { find }: Pick<Notary, "find">,
  key: PublicKey,
  own: readonly string[],
): Promise<number | undefined> {
  const digest = keyThumbprint(key);
  let first: number | undefined;
  for (let below: number | undefined; ; ) {
    const { entries, next } = await find({ digest, subject: handOverKind.subject, limit: 100, below });
    for (const { index, statement } of entries) {
      const isMeant = statement.contentType === handOverKind.contentType && statement.issuer !== thumbprintUri(digest);
      if (isMeant && own.includes(statement.issuer)) first = index;
    }
    if (next === undefined) return first;
    below = next;
  }
}
