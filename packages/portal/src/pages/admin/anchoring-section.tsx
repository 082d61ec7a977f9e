/** Witnesses, ledgers and time stamp authorities, with their state. */
import type { AnchorSummary, NotaryStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { StatusBadge } from "../../parts/icons.tsx";
import { formatLedgerName } from "../../parts/ledger-name.ts";
import { Time } from "../../parts/time.tsx";
import { useNumberFormat } from "../../shell.ts";
import { useReloadable } from "../../use-remote.ts";
import { IsolatedName } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";

const pollIntervalMs = 5000;

export function AnchoringSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.anchoring;
  const { notary } = context;
  const { value, problem } = useReloadable(
    async () => {
      const [status, anchors] = await Promise.all([notary.status(), notary.anchors(10)]);
      return { status, anchors };
    },
    () => pollIntervalMs,
  );
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      {value && <Witnesses words={words} status={value.status} />}
      {value && <Ledgers words={words} status={value.status} />}
      {value && <Anchors words={words} anchors={value.anchors} />}
    </>
  );
}

type AnchoringWords = AdminWords["anchoring"];

function Witnesses({ words, status }: { readonly words: AnchoringWords; readonly status: NotaryStatus }): VNode {
  const formatCount = useNumberFormat();
  const { witnesses = [], treeSize } = status;
  return (
    <>
      <h3>{words.witnesses}</h3>
      {witnesses.length === 0 && (
        <p>
          {words.noWitnesses} <a href="/manual/witness#pair">{words.addWitness}</a>
        </p>
      )}
      <ul class="listed">
        {witnesses.map(({ name, url, lastSize, lastTime, healthy }) => (
          <li key={url} class="listed__one">
            <div class="listed__words">
              <h4>
                <IsolatedName text={name} />
              </h4>
              <p>{url}</p>
              <p>
                {words.cosigned(formatCount(lastSize), formatCount(treeSize))}
                <LastTime label={words.last} time={lastTime} />
              </p>
            </div>
            <StatusBadge tone={healthy ? "good" : "warn"}>{healthy ? words.working : words.trouble}</StatusBadge>
          </li>
        ))}
      </ul>
    </>
  );
}

function Ledgers({ words, status }: { readonly words: AnchoringWords; readonly status: NotaryStatus }): VNode {
  const formatCount = useNumberFormat();
  const { treeSize, anchoring } = status;
  const targets = anchoring?.places ?? [];
  return (
    <>
      <h3>{words.ledgers}</h3>
      {targets.length === 0 && anchoring?.problem === undefined && (
        <p>
          {words.noLedgers} <a href="/manual/ledgers">{words.addLedger}</a>
        </p>
      )}
      {anchoring?.problem !== undefined && (
        <p>
          {words.paused}: <span lang="en">{anchoring.problem}</span>
        </p>
      )}
      <ul class="listed">
        {targets.map(({ name, kind, about, finalSize, finalTime, submitted, included, final, lost, problem }) => (
          <li key={name} class="listed__one">
            <div class="listed__words">
              <h4>{formatLedgerName(name)}</h4>
              <p>{words.kinds[kind]}</p>
              <p>
                {words.covered(formatCount(finalSize), formatCount(treeSize))}
                <LastTime label={"bridge" in about ? words.noLaterThan : words.last} time={finalTime} />
              </p>
              <p>{words.counts(formatCount(final), formatCount(submitted + included), formatCount(lost))}</p>
              {problem !== undefined && (
                <p>
                  {words.why}: <span lang="en">{problem}</span>
                </p>
              )}
            </div>
            <StatusBadge tone={problem === undefined ? "good" : "warn"}>
              {problem === undefined ? words.working : words.trouble}
            </StatusBadge>
          </li>
        ))}
      </ul>
    </>
  );
}

function Anchors({
  words,
  anchors,
}: {
  readonly words: AnchoringWords;
  readonly anchors: readonly AnchorSummary[];
}): VNode {
  const formatCount = useNumberFormat();
  return (
    <>
      <h3>{words.anchors}</h3>
      {anchors.length === 0 && <p>{words.noAnchors}</p>}
      <ul class="listed">
        {anchors.map(({ place, size, state, submittedAt }) => (
          <li key={`${place} ${size} ${submittedAt}`} class="listed__one">
            <div class="listed__words">
              <p>
                <strong>{words.states[state]}</strong> {words.of(formatCount(size))}, {formatLedgerName(place)}
              </p>
            </div>
            <p>
              <Time at={submittedAt} />
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

function LastTime({ label, time }: { readonly label: string; readonly time: string | undefined }): VNode | null {
  if (time === undefined) return null;
  return (
    <>
      , {label} <Time at={time} />
    </>
  );
}
