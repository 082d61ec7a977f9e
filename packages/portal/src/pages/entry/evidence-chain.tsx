/**
 * Shows the chain of evidence for an entry, one step at a time: each with its content and the result of checking it.
 */
import { type Check, type CheckName, encodeHex, thumbprintUri } from "@attestry/core";
import { closedSubject } from "@attestry/core/register";
import type { ComponentChildren, VNode } from "preact";
import { type CheckDisplayStatus, checkIcons, reliesOnNotaryAlone } from "../../parts/check-list.tsx";
import { HashText } from "../../parts/hash-text.tsx";
import { Icon } from "../../parts/icons.tsx";
import { KeyText, LabeledRows } from "../../parts/labeled-rows.tsx";
import { Time } from "../../parts/time.tsx";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { EntryWords } from "./entry-words.ts";
import type { ProofContents } from "./proof-contents.ts";

export interface EvidenceChainProps {
  readonly words: EntryWords;
  readonly result: VerifyResult;
  readonly contents: ProofContents;
}

export function EvidenceChain(props: EvidenceChainProps): VNode {
  const { words } = props;
  const { cosignatures, anchors, timeStamps } = props.contents;
  return (
    <section aria-labelledby="chain">
      <h2 id="chain">{words.chain.heading}</h2>
      <p>{words.chain.intro}</p>
      <ol class="chain">
        <ChainStep {...props} stepWords={words.statement} checks={["format", "signature"]}>
          <StatementRows {...props} />
        </ChainStep>
        <ChainStep {...props} stepWords={words.issuer} checks={["issuer_key", "issuer"]}>
          <IssuerRows {...props} />
        </ChainStep>
        <ChainStep {...props} stepWords={words.receipt} checks={["inclusion", "receipt", "checkpoint", "log"]}>
          <ReceiptRows {...props} />
        </ChainStep>
        <ChainStep {...props} stepWords={words.witnesses} checks={cosignatures.length === 0 ? [] : ["witnesses"]}>
          <WitnessRows {...props} />
        </ChainStep>
        <ChainStep
          {...props}
          stepWords={words.anchors}
          checks={anchors.length + timeStamps.length === 0 ? [] : ["anchors", "time_stamps"]}
        >
          <AnchorRows {...props} />
        </ChainStep>
        <ChainStep {...props} stepWords={words.later} checks={["later"]}>
          <LaterStatements {...props} />
        </ChainStep>
      </ol>
    </section>
  );
}

interface ChainStepProps extends EvidenceChainProps {
  readonly stepWords: { readonly heading: string; readonly description: string };
  /** The checks that belong to this step of the chain. */
  readonly checks: readonly CheckName[];
  readonly children: ComponentChildren;
}

function ChainStep({ words, result, stepWords, checks, children }: ChainStepProps): VNode {
  const stepChecks = result.report?.checks.filter(({ name }) => checks.includes(name)) ?? [];
  const status = worstStatusOf(stepChecks);
  return (
    <li class="chain__link">
      <div class="chain__head">
        <h3>{stepWords.heading}</h3>
        {status !== undefined && (
          <span class={`chain__status chain__status--${status}`}>
            <Icon name={checkIcons[status]} size={20} /> {words.verdicts.checks.status[status]}
          </span>
        )}
      </div>
      <p class="chain__about">{stepWords.description}</p>
      {children}
    </li>
  );
}

function worstStatusOf(checks: readonly Check[]): CheckDisplayStatus | undefined {
  const statuses = checks.map((check): CheckDisplayStatus => (reliesOnNotaryAlone(check) ? "alone" : check.status));
  return (["fail", "unknown", "alone", "pass"] as const).find((status) => statuses.includes(status));
}

function StatementRows({ words: { statement: labels }, result, contents: { statement } }: EvidenceChainProps): VNode {
  const { subject, digest, contentType, issuedAt, issuer, algorithm, relation } = statement;
  return (
    <LabeledRows
      rows={[
        {
          label: labels.record,
          value: result.record ?? (subject === closedSubject ? labels.closedRecord : labels.noRecord),
        },
        { label: labels.hash, value: <HashText hex={encodeHex(digest)} /> },
        contentType === undefined ? undefined : { label: labels.mediaType, value: contentType },
        issuedAt === undefined
          ? undefined
          : { label: labels.issued, value: <Time at={issuedAt} />, note: labels.issuedNote },
        { label: labels.issuer, value: issuer },
        { label: labels.algorithm, value: algorithm },
        relation && { label: labels.relation[relation.kind], value: <HashText hex={encodeHex(relation.target)} /> },
        relation && { label: labels.reason, value: relation.reason },
      ]}
    />
  );
}

function IssuerRows({ words: { issuer: labels }, contents: { statement, certificates } }: EvidenceChainProps): VNode {
  const { kind, thumbprint } = statement.key;
  return (
    <LabeledRows
      rows={[
        kind === "kid" ? { label: labels.key, value: <KeyText text={thumbprintUri(thumbprint)} /> } : undefined,
        ...certificates.map(({ subject, issuer, notBefore, notAfter }) => ({
          label: labels.certificate,
          value: subject,
          note: (
            <>
              {labels.issuedBy(issuer)}. {labels.valid} <Time at={notBefore} /> {labels.until} <Time at={notAfter} />.
            </>
          ),
        })),
      ]}
    />
  );
}

function ReceiptRows({ words, contents: { receipt, leafHash } }: EvidenceChainProps): VNode {
  const { receipt: labels } = words;
  if (receipt === undefined) return <p>{words.chain.none}</p>;
  const { origin, size, rootHash, pathLength, time } = receipt;
  return (
    <LabeledRows
      rows={[
        { label: labels.log, value: origin },
        { label: labels.leaf, value: <HashText hex={encodeHex(leafHash)} /> },
        { label: labels.size, value: String(size) },
        rootHash && { label: labels.root, value: <HashText hex={encodeHex(rootHash)} /> },
        { label: labels.path, value: String(pathLength) },
        time === undefined
          ? undefined
          : { label: labels.registered, value: <Time at={time} />, note: labels.registeredNote },
      ]}
    />
  );
}

function WitnessRows({ words, contents: { cosignatures } }: EvidenceChainProps): VNode {
  const { witnesses: labels } = words;
  if (cosignatures.length === 0) return <p>{words.chain.none}</p>;
  return (
    <LabeledRows
      rows={cosignatures.map(({ name, time }) => ({
        label: name,
        value: time === undefined ? labels.unknown : <Time at={time} />,
        note: time === undefined ? undefined : labels.validSignature,
      }))}
    />
  );
}

function AnchorRows({ words, contents: { anchors, timeStamps } }: EvidenceChainProps): VNode {
  const { anchors: labels } = words;
  if (anchors.length + timeStamps.length === 0) return <p>{words.chain.none}</p>;
  return (
    <LabeledRows
      rows={[
        ...anchors.map(({ facts: { block, ...ledgerFacts }, time }) => {
          const [ledger, ...otherFacts] = Object.entries(ledgerFacts).map(([fact, value]) => ({
            name: labels.facts[fact] ?? fact,
            value: String(value),
          }));
          return {
            label: `${ledger?.name} ${ledger?.value}`,
            value: (
              <>
                {block === undefined ? labels.noLaterThan : labels.block(Number(block))} <Time at={time} />
              </>
            ),
            note: otherFacts.map(({ name, value }) => (
              <span key={name}>
                {name} {value.startsWith("0x") ? <KeyText text={value} /> : value}{" "}
              </span>
            )),
          };
        }),
        ...timeStamps.map(({ time }) => ({
          label: labels.authority,
          value: time === undefined ? labels.unreadable : <Time at={time} />,
        })),
      ]}
    />
  );
}

function LaterStatements({ words: { later: labels }, result: { report } }: EvidenceChainProps): VNode {
  const laterStatements = report?.later ?? [];
  if (laterStatements.length > 0)
    return (
      <ul>
        {laterStatements.map(({ kind, index, issuer, issuedAt, reason }) => (
          <li key={index}>
            <a href={`/entry/${index}`}>
              {labels.kinds[kind]} {index}
            </a>
            , {issuer}, <Time at={issuedAt} />. {labels.reason}: {reason}
          </li>
        ))}
      </ul>
    );
  const wasChecked = report?.checks.some(({ name, status }) => name === "later" && status === "pass") === true;
  return <p>{wasChecked ? labels.none : labels.unknown}</p>;
}
