/** The newest checkpoint, with every signature verified in the browser. */
import { type Checkpoint, encodeHex, parseCheckpoint, parseNote, parseVerifierKey } from "@attestry/core";
import type { NotaryStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { findValidSignatures } from "../../cosignatures.ts";
import { fetchCheckpoint } from "../../notary-api.ts";
import { HashText } from "../../parts/hash-text.tsx";
import { Icon } from "../../parts/icons.tsx";
import { type LabeledRow, LabeledRows } from "../../parts/labeled-rows.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../use-remote.ts";
import type { StatusWords } from "./status-words.ts";

interface CheckedCheckpoint {
  readonly text: string;
  readonly checkpoint: Checkpoint;
  /** Whether every signature of the log is present and valid. */
  readonly isSigned: boolean;
  /** `time` is that of the witness's valid cosignature, in whole seconds of Unix time; undefined if it has none. */
  readonly witnesses: readonly { readonly name: string; readonly time: number | undefined }[];
}

export function NewestCheckpoint(props: { readonly status: NotaryStatus; readonly words: StatusWords }): VNode {
  const { status, words } = props;
  const { checkpoint: labels } = words;
  const cosignedSizes = status.witnesses?.map(({ lastSize }) => lastSize).join(" ") ?? "";
  const { value, problem } = useRemote(() => fetchCheckedCheckpoint(status), `${status.treeSize} ${cosignedSizes}`);
  return (
    <section aria-labelledby="checkpoint">
      <h2 id="checkpoint">{labels.heading}</h2>
      {problem && <ProblemAlert error={problem} />}
      {value && <p>{labels.intro}</p>}
      {value && <LabeledRows rows={[...rowsOf(value, status, words)]} />}
      {value && (
        <details>
          <summary>{labels.raw}</summary>
          <pre class="raw">{value.text}</pre>
        </details>
      )}
    </section>
  );
}

function rowsOf(
  { checkpoint, isSigned, witnesses }: CheckedCheckpoint,
  status: NotaryStatus,
  words: StatusWords,
): LabeledRow[] {
  const { checkpoint: labels } = words;
  const outcome = isSigned ? (
    <StatusBadge isGood>{labels.valid}</StatusBadge>
  ) : (
    <StatusBadge>{labels.invalid}</StatusBadge>
  );
  return [
    { label: labels.origin, value: checkpoint.origin },
    { label: labels.size, value: String(checkpoint.size) },
    { label: labels.root, value: <HashText hex={encodeHex(checkpoint.rootHash)} /> },
    ...(status.checkpointTime === undefined
      ? []
      : [{ label: labels.time, value: <Time at={status.checkpointTime} /> }]),
    { label: labels.signature, value: outcome, note: isSigned ? labels.schemes : labels.failNote },
    ...(witnesses.length === 0
      ? [{ label: labels.cosignatures, value: labels.none, note: <a href="/manual/witness#pair">{labels.add}</a> }]
      : []),
    ...witnesses.map(({ name, time }) => ({
      label: name,
      value: time === undefined ? labels.notCosigned : <StatusBadge isGood>{labels.cosignature}</StatusBadge>,
      note: time === undefined ? undefined : <Time at={time} />,
    })),
  ];
}

function StatusBadge({ isGood = false, children }: { readonly isGood?: boolean; readonly children: string }): VNode {
  return (
    <span class={isGood ? "mark mark--good" : "mark mark--bad"}>
      <Icon name={isGood ? "check" : "cross"} size={20} /> {children}
    </span>
  );
}

async function fetchCheckedCheckpoint(status: NotaryStatus): Promise<CheckedCheckpoint> {
  const text = await fetchCheckpoint();
  const note = parseNote(text);
  const checkpoint = parseCheckpoint(note.text);
  const keys = status.verifierKeys.map(parseVerifierKey);
  const validSignatures = await findValidSignatures(note, keys);
  const isSigned = checkpoint.origin === status.origin && keys.length > 0 && validSignatures.length === keys.length;
  const witnesses = (status.witnesses ?? []).map(async ({ name, organization, verifierKeys }) => {
    const times = (await findValidSignatures(note, verifierKeys.map(parseVerifierKey))).map(
      (signature) => signature.time,
    );
    return { name: organization ?? name, time: times.length === 0 ? undefined : Math.min(...times) };
  });
  return { text, checkpoint, isSigned, witnesses: await Promise.all(witnesses) };
}
