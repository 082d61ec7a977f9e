/** Names the other recordings that a device signed under the same file name, as after its memory card was formatted. */
import { namesakesOf } from "@attestry/core/file-subject";
import type { VNode } from "preact";
import { notary } from "../../notary-api.ts";
import { useRemote } from "../../use-remote.ts";
import type { RecordingWords } from "./positions.ts";

export interface SameNameNoticeProps {
  readonly words: RecordingWords["sameName"];
  readonly statement: { readonly subject: string; readonly issuer: string };
}

export function SameNameNotice({ words, statement: { subject, issuer } }: SameNameNoticeProps): VNode | null {
  const names = namesakesOf(subject);
  const { value, problem } = useRemote(async () => {
    if (names === undefined) return undefined;
    const findEntryIndex = async (name: string | undefined): Promise<number | undefined> =>
      name === undefined ? undefined : (await notary.find({ subject: name, issuer, limit: 1 })).entries[0]?.index;
    const [earlier, later, { behind }] = await Promise.all([
      findEntryIndex(names.earlier ?? names.possiblyEarlier),
      findEntryIndex(names.later),
      notary.status(),
    ]);
    return { earlier, later, isBehind: behind !== undefined };
  }, `${issuer} ${subject}`);
  if (names === undefined) return null;
  const earlier = value?.earlier === undefined ? names.earlier : (names.earlier ?? names.possiblyEarlier);
  const renderNamesake = (label: string, name: string, index: number | undefined): VNode => (
    <p class="verdict__caution">
      {label} {index === undefined ? <bdi>{name}</bdi> : <a href={`/entry/${index}`}>{name}</a>}.
    </p>
  );
  return (
    <>
      {earlier !== undefined && renderNamesake(words.earlier, earlier, value?.earlier)}
      {value?.later !== undefined && renderNamesake(words.later, names.later, value.later)}
      {value?.later === undefined && (problem !== undefined || value?.isBehind) && <p>{words.unknown}</p>}
    </>
  );
}
