/** The facts of a verification: who signed, when it existed and who confirms that, where it is registered. */

import { type Check, encodeHex, type Report } from "@attestry/core";
import type { VNode } from "preact";
import { currentLanguage } from "../language.ts";
import { isMirror } from "../mirror.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { HashText } from "./hash-text.tsx";
import { timeLabelOf } from "./later-statement.tsx";
import { describeSigner, isKeyName } from "./signer-label.ts";
import { Time } from "./time.tsx";

export interface VerificationFactsProps {
  readonly words: (typeof verdicts)["facts"];
  readonly report: Report;
  /** The issuer's own name for the record. */
  readonly record?: string | undefined;
}

export function VerificationFacts(props: VerificationFactsProps): VNode {
  return (
    <dl class="facts">
      <SignerFacts {...props} />
      <TimeFacts {...props} />
      <LogFacts {...props} />
    </dl>
  );
}

function SignerFacts({ words, report, record }: VerificationFactsProps): VNode | null {
  const { statement, checks } = report;
  if (statement === undefined) return null;
  const hardware = checks.find(({ name }) => name === "evidence")?.facts;
  const isKnownOnlyByKey = isKeyName(statement.issuer) && describeSigner(words, report) === words.unnamedSigner;
  return (
    <div class="facts__group">
      <dt>{words.signerHeading}</dt>
      <dd class="facts__main">{describeSigner(words, report)}</dd>
      {isKnownOnlyByKey && (
        <dd class="facts__key">
          {words.key} <HashText hex={encodeHex(statement.keyThumbprint)} />
        </dd>
      )}
      {record !== undefined && (
        <dd>
          {words.record}: {record}
        </dd>
      )}
      {hardware?.["platform"] !== undefined && <dd>{describeEnclave(words.enclave, hardware)}</dd>}
      {hardware?.["platform"] === "tpm" && <dd>{words.enclave.tpmCaveat}</dd>}
    </div>
  );
}

/** Which code signed, and in which environment. */
function describeEnclave(
  words: VerificationFactsProps["words"]["enclave"],
  facts: NonNullable<Check["facts"]>,
): string {
  const { platform, code, name, level, firmware } = facts;
  let state: string | false = false;
  if (level === "UpToDate") state = words.upToDate;
  else if (level !== undefined) state = words.level(String(level));
  else if (firmware !== undefined) state = words.firmware(String(firmware));
  const hardware = words.platforms[platform as keyof typeof words.platforms];
  const codeName = name === undefined ? words.unnamed(String(code)) : String(name);
  return `${words.by(codeName)} ${hardware}${state ? `, ${state}` : ""}`;
}

function TimeFacts({ words, report }: VerificationFactsProps): VNode {
  const { statement, notAfter, notBefore } = report;
  return (
    <div class="facts__group">
      <dt>{words.timeHeading}</dt>
      {notAfter === undefined ? (
        <dd class="facts__main">{words.noTime}</dd>
      ) : (
        <>
          <dd class="facts__main">
            {timeLabelOf(words, report)} <Time at={notAfter.time} />
          </dd>
          <dd>
            {words.sources[notAfter.source]}
            {notAfter.source === "log" ? "" : `: ${new Intl.ListFormat(currentLanguage()).format(notAfter.names)}`}
          </dd>
          {!notAfter.independent && notAfter.source !== "log" && <dd>{words.nobodyElse}</dd>}
        </>
      )}
      {notBefore !== undefined && statement?.after !== undefined && (
        <dd>
          {words.signedAfter} <Time at={notBefore.time} />,{" "}
          {words.quotes(String(statement.after.size), statement.after.origin)}
        </dd>
      )}
      {statement?.issuedAt !== undefined && (
        <dd>
          {words.claimed} <Time at={statement.issuedAt} />, {words.claimedBasis}
        </dd>
      )}
    </div>
  );
}

function LogFacts({ words, report: { entry, checks } }: VerificationFactsProps): VNode {
  const anchors = checks.filter(({ name }) => name === "anchors" || name === "time_stamps");
  const name = entry && words.entry(String(entry.index), entry.origin);
  return (
    <div class="facts__group">
      <dt>{words.logHeading}</dt>
      {entry !== undefined && (
        <dd class="facts__main">{isMirror ? name : <a href={`/entry/${entry.index}`}>{name}</a>}</dd>
      )}
      {anchors.map((check, index) => (
        <AnchorFact key={`${index}-${check.name}`} words={words} check={check} />
      ))}
      {anchors.length === 0 && <dd>{words.notAnchored}</dd>}
    </div>
  );
}

function describeAnchor(
  words: VerificationFactsProps["words"],
  facts: NonNullable<Check["facts"]>,
  isProven: boolean,
): string {
  const { ledger, chainId, channel, block, notary } = facts;
  if (notary !== undefined) return isProven ? words.notary(String(ledger)) : words.unconfirmedNotary(String(notary));
  if (isProven) return words.block(String(ledger), String(block));
  const { ledgers } = words;
  const ledgerLabel = channel === undefined ? ledgers.chain(String(chainId)) : ledgers.channel(String(channel));
  return words.unconfirmedBlock(ledgerLabel, String(block));
}

function AnchorFact({
  words,
  check,
}: {
  readonly words: VerificationFactsProps["words"];
  readonly check: Check;
}): VNode | null {
  const { facts, status, name } = check;
  if (facts === undefined || status === "fail") return null;
  const { authority, time, blockHash } = facts;
  const text =
    name === "time_stamps" ? words.stamp(String(authority)) : describeAnchor(words, facts, status === "pass");
  return (
    <>
      <dd>
        {text}
        {status === "pass" && typeof time === "number" && (
          <>
            , <Time at={time} />
          </>
        )}
      </dd>
      {typeof blockHash === "string" && (
        <dd class="facts__key">
          {words.blockHash} <HashText hex={blockHash.slice(2)} />
        </dd>
      )}
    </>
  );
}
