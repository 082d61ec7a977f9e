/** The values that a credential, or the proof of a guarded row, discloses. */
import { profileLabelOf } from "@attestry/core/internal/register";
import { Fragment, type VNode } from "preact";
import { loadProfiles } from "../../profiles.ts";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/disclosed-values.ts";
import { words as es } from "../../words/es/disclosed-values.ts";

export function DisclosedValues({ result }: { result: VerifyResult }): VNode | null {
  const words = { en, es }[useShell().language];
  if (result.row) return <GuardedRow words={words.row} row={result.row} />;
  return result.credential === undefined ? null : <CredentialClaims words={words} credential={result.credential} />;
}

/** The claims that the holder of a register's credential chose to disclose. */
function CredentialClaims({
  words,
  credential,
}: {
  words: typeof en;
  credential: NonNullable<VerifyResult["credential"]>;
}): VNode {
  const { register, record, version, claims, hidden, binding } = credential;
  const { language } = useShell();
  const { value: [profile] = [] } = useRemote(() => loadProfiles([register]), register);
  return (
    <section>
      <h3>{words.credential.heading(record, version)}</h3>
      <dl class="compared">
        {claims.map(({ name, value }) => (
          <Fragment key={name}>
            <dt>{profileLabelOf(profile, "fields", name, language)}</dt>
            <dd>{typeof value === "boolean" ? words.credential[value ? "yes" : "no"] : String(value)}</dd>
          </Fragment>
        ))}
      </dl>
      {hidden > 0 && <p>{words.credential.hidden(hidden)}</p>}
      <p>{words.credential[binding === "none" || binding === "not_shown" ? "anybody" : "holder"]}</p>
    </section>
  );
}

/** The columns that the proof of a guarded row discloses. */
function GuardedRow({ words, row }: { words: typeof en.row; row: NonNullable<VerifyResult["row"]> }): VNode {
  return (
    <section class="shown-row">
      <h3>{words.heading(row.table, row.guard, row.scan)}</h3>
      <dl class="compared">
        {Object.entries(row.values).map(([name, value]) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{value === null ? <em>{words.none}</em> : `“${value}”`}</dd>
          </Fragment>
        ))}
      </dl>
      {row.hidden > 0 && <p>{words.hidden(row.hidden)}</p>}
    </section>
  );
}
