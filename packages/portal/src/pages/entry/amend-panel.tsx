/** Lets staff replace or revoke a registration. Only its own issuer can do that, so nobody else gets the form. */
import { decodeHex, encodeBase64Url, encodeHex, type Signer, type Statement, tidyText } from "@attestry/core";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { notary } from "../../notary-api.ts";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../parts/hash-dropped-file.ts";
import { Panel } from "../../parts/panel.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { Progress } from "../../parts/progress.tsx";
import { fetchSession, type Session } from "../../session.ts";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRemote } from "../../use-remote.ts";
import { openDatabase } from "../notarize/device-database.ts";
import { findDeviceKey, findUnclaimedKey } from "../notarize/device-key.ts";
import { findOtherRecords, signAmendment, submitAmendment } from "./amendment.ts";
import type { EntryWords } from "./entry-words.ts";
import { StoreField, useStoreChoice } from "./store-choice.tsx";
import type { UnfinishedStoring } from "./stored-version.ts";

export interface AmendPanelProps {
  readonly words: EntryWords["amend"];
  readonly statement: Statement;
  /** Called once the registration has ended. */
  onDone(unfinished: UnfinishedStoring | undefined): Promise<void>;
}

export function AmendPanel(props: AmendPanelProps): VNode | null {
  const { words, statement } = props;
  const { value: session } = useRemote(fetchSession, "session");
  const isStaff = session?.signedIn === true;
  const { value: key, problem } = useRemote(
    async () => (isStaff ? findIssuerKey(statement.issuer, session) : undefined),
    `${isStaff}`,
  );
  if (!isStaff || statement.relation?.kind === "revokes" || key === "notary") return null;
  return (
    <Panel title={words.heading} className="amend">
      {problem && <ProblemAlert error={problem} />}
      {key === "another" && <p>{words.otherIssuer(statement.issuer)}</p>}
      {key === "unreadable" && <p>{words.unreadableKeys}</p>}
      {typeof key === "object" && <AmendForm {...props} signer={key} session={session} />}
    </Panel>
  );
}

/**
 * Returns the user's key if it is enrolled under that issuer name. Otherwise returns who holds the issuer's key:
 * "notary" or "another"; or "unreadable" if the browser's storage fails.
 */
async function findIssuerKey(name: string, session: Session): Promise<Signer | "another" | "notary" | "unreadable"> {
  const enrolledKeys = (await notary.listIssuers()).filter(({ issuer, revokedAt }) => issuer === name && !revokedAt);
  if (enrolledKeys.some(({ isNotary }) => isNotary)) return "notary";
  const database = await openDatabase().catch(() => undefined); // harmless: reported
  if (database === undefined) return "unreadable";
  const keys = [await findDeviceKey(database, session), await findUnclaimedKey(database)];
  return keys.find((key) => key && enrolledKeys.some(({ id }) => id === encodeBase64Url(key.thumbprint))) ?? "another";
}

interface AmendFormProps extends AmendPanelProps {
  readonly signer: Signer;
  readonly session: Session;
}

function AmendForm({ words, statement, signer, session, onDone }: AmendFormProps): VNode {
  const draft = useDraft("amendment");
  const [kind, setKind] = useDraftState<"replace" | "revoke">(draft, "kind", "replace");
  const [reasonInput, setReasonInput] = useDraftState(draft, "reasonInput", "");
  const [isSubmitted, setSubmitted] = useState(false);
  const [draftVersion, setDraftVersion] = useDraftState<NewVersion | undefined>(draft, "version", undefined);
  const [file, setFile] = useState<File>();
  const [sentFraction, setSentFraction] = useState<number>();
  const store = useStoreChoice(session, statement);
  // A draft keeps only the file's hash, so a file that is to be stored must be chosen again after a reload.
  const version = store.isOn && file === undefined ? undefined : draftVersion;
  const { busy, error, run } = useAction(draft);
  /** The signed statements, cached so that a retry sends the same ones: the first attempt may have arrived. */
  const signedCache = useRef(new Map<string, Uint8Array[]>());
  const otherCopies = useRemote(() => findOtherRecords(statement), "copies").value ?? [];
  const reason = tidyText(reasonInput);

  const chooseVersion = (chosen?: NewVersion, chosenFile?: File): void => {
    setDraftVersion(chosen);
    setFile(chosenFile);
  };

  async function send(statements: readonly Uint8Array[]): Promise<UnfinishedStoring | undefined> {
    if (kind === "revoke" || !store.isOn || file === undefined) {
      await submitAmendment(statements);
      return undefined;
    }

    const { replaceAndStore } = await import("./stored-version.ts");
    const { recordClass } = store;
    const caseNumbers = store.mayFile ? store.caseNumbers : [];
    return replaceAndStore(session, {
      file,
      statements,
      recordClass,
      caseNumbers,
      onProgress: setSentFraction,
    }).finally(() => setSentFraction(undefined));
  }

  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    const replacement = kind === "replace" ? version : undefined;
    if (reason === "" || (kind === "replace" && !replacement) || !confirm(words[kind].question(reason))) return;
    const content = replacement && {
      digest: decodeHex(replacement.hash),
      ...(replacement.type && { contentType: replacement.type }),
    };
    void run(async () => {
      const cacheKey = `${replacement?.hash} ${reason}`;
      const statements =
        signedCache.current.get(cacheKey) ?? (await signAmendment(statement, { reason, content }, signer));
      signedCache.current.set(cacheKey, statements);
      await onDone(await send(statements));
    });
  };
  return (
    <form onSubmit={submit}>
      <p>{words.text}</p>
      <ChoiceField
        id="amend-kind"
        label={words.kind}
        options={[
          ["replace", words.replace.choice],
          ["revoke", words.revoke.choice],
        ]}
        value={kind}
        onChange={(value) => setKind(value === "revoke" ? value : "replace")}
      />
      {kind === "replace" && (
        <VersionField
          words={words}
          statement={statement}
          version={version}
          isSubmitted={isSubmitted}
          onChange={chooseVersion}
        />
      )}
      {kind === "replace" && <StoreField words={words.store} choice={store} />}
      <TextField
        id="amend-reason"
        label={words.reason}
        hint={words.reasonHint}
        error={isSubmitted && reason === "" ? words.noReason : undefined}
        value={reasonInput}
        onInput={setReasonInput}
      />
      {otherCopies.map(({ index }) => (
        <p key={index}>
          <a href={`/entry/${index}`}>{words.otherCopy(index)}</a>
        </p>
      ))}
      {sentFraction !== undefined && <Progress label={words.store.sending} fraction={sentFraction} />}
      {error && <FailureAlert words={words} error={error} />}
      <p class="buttons">
        <SubmitButton
          variant="secondary"
          label={words[kind].submit}
          disabled={busy || (kind === "replace" && store.isLoading)}
        />
      </p>
    </form>
  );
}

interface NewVersion {
  readonly name: string;
  readonly type: string;
  readonly hash: string;
}

interface VersionFieldProps extends Omit<AmendPanelProps, "onDone"> {
  readonly version: NewVersion | undefined;
  readonly isSubmitted: boolean;
  onChange(version?: NewVersion, file?: File): void;
}

function VersionField({ words, statement, version, isSubmitted, onChange }: VersionFieldProps): VNode {
  const [message, setMessage] = useState<string>();
  const latestFile = useRef<File | undefined>(undefined);
  const acceptFiles = async ([file, secondFile]: readonly File[]): Promise<void> => {
    latestFile.current = file;
    onChange(undefined);
    if (file === undefined || secondFile !== undefined) return setMessage(words.noFile);
    const hash = await hashDroppedFile([file], words, setMessage);
    if (hash === undefined || latestFile.current !== file) return;
    if (hash === encodeHex(statement.digest)) setMessage(words.sameFile);
    else onChange({ name: file.name, type: file.type, hash }, file);
  };
  return (
    <div class="field">
      <FileDrop
        label={words.drop}
        action={words.choose}
        hint={version && words.chosen(version.name)}
        compact
        onFiles={acceptFiles}
      />
      <p class="field__error" role="alert">
        {message ?? (isSubmitted && version === undefined && words.noFile)}
      </p>
    </div>
  );
}
