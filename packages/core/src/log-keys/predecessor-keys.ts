/** The keys of the logs that a log has succeeded. A successor begins with the last keys of its predecessor. */
import { decodeBase64 } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import { encodeVerifierKey, parseVerifierKey } from "../note/vkey.ts";
import { type Generation, generationsOf, type KeyHistory, readKeyHistory } from "./key-history.ts";

export interface Predecessor {
  readonly origin: string;
  /** That log's own key changes, in base64. */
  readonly keyChanges: readonly string[];
}

/**
 * Derives the key history of each predecessor. The keys are derived from the successor's keys and from signed changes,
 * so a notary cannot name keys that were never its own. Both `predecessors` and the result have the oldest log first.
 * @throws VERIFY_UNTRUSTED if a predecessor's changes do not lead to its successor's keys; as `readKeyHistory`
 */
export async function derivePredecessorKeys(
  log: KeyHistory,
  predecessors: readonly Predecessor[],
): Promise<KeyHistory[]> {
  const histories: KeyHistory[] = [];
  for (const { origin, keyChanges } of predecessors.toReversed()) {
    const successor = histories[0] ?? log;
    const [{ verifierKeys, receiptKey, stolenSince } = successor] = generationsOf(successor);
    const renamedKeys = verifierKeys
      .map(parseVerifierKey)
      .map(({ publicKey, type }) => encodeVerifierKey(origin, publicKey, type));
    const changed = await readKeyHistory(keyChanges.map((change) => decodeBase64(change)));
    if (changed !== undefined && (changed.origin !== origin || changed.receiptKey !== receiptKey))
      throw new AttestryError("VERIFY_UNTRUSTED", `The key changes of ${origin} do not lead to its successor's keys.`);
    const earlierKeys = changed?.earlierKeys?.map((generation) => withTheft(generation, stolenSince));
    histories.unshift({ origin, verifierKeys: renamedKeys, receiptKey, stolenSince, earlierKeys });
  }
  return histories;
}

/** A theft counts for all earlier keys, as it does within one log. */
function withTheft(generation: Generation, stolenSince: string | undefined): Generation {
  return { ...generation, stolenSince: [generation.stolenSince, stolenSince].sort()[0] }; // undefined is sorted last
}
