/** Says how the office's present trust file differs from the visitor's, and takes it for the announced fingerprint. */
import { isAttestryError, parseTrustFile } from "@attestry/core";
import {
  describeTrustDifference,
  fetchPublishedTrust,
  findOutdatedTrust,
  isDroppedWitness,
  type PublishedTrust,
  updateTrustFile,
} from "@attestry/core/internal/published-trust";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { serverUrl } from "../mirror.ts";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import { installTrustFile, type TrustFile } from "../verify/trust-store.ts";
import { outdatedTrust as english } from "../words/en/outdated-trust.ts";
import { outdatedTrust as spanish } from "../words/es/outdated-trust.ts";
import { Alert } from "./alert.tsx";
import { SubmitButton } from "./button.tsx";
import { TextField } from "./field.tsx";
import { HashText } from "./hash-text.tsx";

type Problem = keyof typeof english.problems;

interface OutdatedTrustNoticeProps {
  readonly file: TrustFile;
  onReplaced(): void;
}

export function OutdatedTrustNotice({ file, onReplaced }: OutdatedTrustNoticeProps): VNode | null {
  const { language } = useShell();
  const words = language === "es" ? spanish : english;
  const [announced, setAnnounced] = useState("");
  const [problem, setProblem] = useState<Problem>();
  const { value, problem: readError } = useRemote(async () => {
    const published = await fetchPublishedTrust({ url: serverUrl });
    return { published, outdated: findOutdatedTrust(parseTrustFile(file.text), published) };
  }, file.text);
  if (readError !== undefined) return <Alert isSlim tone="warning" text={words.unread} />;
  if (value?.outdated === undefined) return null;
  const { fingerprint, differences } = value.outdated;
  const submit = (event: Event): void => {
    event.preventDefault();
    const refusal = replace(file, value.published, announced);
    setProblem(refusal);
    if (refusal === undefined) onReplaced();
  };
  return (
    <Alert tone="warning" heading={words.heading} text={words.intro}>
      <ul>
        {differences.map((difference) => (
          <li key={JSON.stringify(difference)}>{describeTrustDifference(difference, language)}</li>
        ))}
      </ul>
      {differences.some(isDroppedWitness) && <p>{words.askWitness}</p>}
      <p>
        {words.fingerprint} <HashText hex={fingerprint} />
      </p>
      <form onSubmit={submit}>
        <TextField
          id="announced-fingerprint"
          label={words.announced}
          hint={words.hint}
          error={problem && words.problems[problem]}
          value={announced}
          onInput={setAnnounced}
        />
        <SubmitButton label={words.replace} />
      </form>
    </Alert>
  );
}

function replace(file: TrustFile, published: PublishedTrust, announced: string): Problem | undefined {
  try {
    const { text } = updateTrustFile(file.text, published, announced);
    const logs = [...new Set(published.trust.logs.map(({ origin }) => origin))];
    return installTrustFile({ ...file, text, logs }) ? undefined : "unsaved";
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return error.code === "CONFLICT_EXISTS" ? "lostLog" : "fingerprint";
  }
}
