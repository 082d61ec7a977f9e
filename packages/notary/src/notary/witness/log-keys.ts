/**
 * A log's keys as a witness knows them: those that its operator configured, updated by the key changes that it has
 * received. Replaced keys get no more cosignatures. Only the operator can name the successors of stolen keys.
 */
import { generationsOf, type KeyHistory, parseVerifierKey, type VerifierKey } from "@attestry/core";

export function resolveCurrentLogKeys(
  configuredKeys: readonly VerifierKey[],
  history: KeyHistory | undefined,
): readonly VerifierKey[] {
  if (history === undefined) return configuredKeys;
  const generationOf = ({ text }: VerifierKey) =>
    history.earlierKeys?.find((generation) => generation.verifierKeys.includes(text));
  const unreplacedKeys = configuredKeys.filter((key) => generationOf(key) === undefined);
  if (unreplacedKeys.length > 0) return unreplacedKeys;
  const hasTrustedSuccessor = configuredKeys.some((key) => generationOf(key)?.stolenSince === undefined);
  return hasTrustedSuccessor ? history.verifierKeys.map(parseVerifierKey) : [];
}

/** Whether one of these keys belongs to a generation in the history, and so signed the changes. */
export function isSignedByOneOf(history: KeyHistory, keys: readonly VerifierKey[]): boolean {
  return generationsOf(history).some(({ verifierKeys }) => keys.some(({ text }) => verifierKeys.includes(text)));
}
