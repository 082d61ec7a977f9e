/** "Export" and "Disclose" for chosen exhibits: one form, since both make the same package. */
import { encodeHex } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { CourtPackage, Disclosed, PackingProgress } from "@attestry/core/internal/disclosure";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button, Submit } from "../../../parts/button.tsx";
import { Failure } from "../../../parts/failure.tsx";
import { TextField } from "../../../parts/field.tsx";
import { Progress } from "../../../parts/progress.tsx";
import { ShareLink } from "../../../parts/share-link.tsx";
import { formatBytes } from "../../../parts/size.ts";
import { useRemote } from "../../../remote.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { sender, useWords } from "./context.ts";

export interface HandOverProps {
  readonly exhibits: readonly VaultObject[];
  /** Called when their custody may have changed. */
  onDone(): void;
}

type Way = "export" | "disclose";

export function HandOver({ exhibits, onDone }: HandOverProps): VNode {
  const words = useWords();
  const [way, setWay] = useState<Way>();
  const close = (): void => {
    setWay(undefined);
    onDone();
  };
  return (
    <>
      {(["export", "disclose"] as const).map((one) => (
        <Button key={one} disabled={exhibits.length === 0} onClick={() => setWay(one)}>
          {words[one]}…
        </Button>
      ))}
      {way && <Dialog way={way} exhibits={exhibits} onDone={close} />}
    </>
  );
}

const isText = (text: string): boolean => /^[^\p{C}\u2028\u2029]+$/u.test(text);
const newKey = (): string => encodeHex(crypto.getRandomValues(new Uint8Array(16)));

function Dialog({ way, exhibits, onDone }: HandOverProps & { readonly way: Way }): VNode {
  const [words, { language }] = [useWords(), useShell()];
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const hasMail = useRemote(async () => (await (await sender()).list({})).hasMail, way).value;
  const [typed, setTyped] = useState({ recipient: "", address: "", days: "30", purpose: "" });
  const [isTried, setTried] = useState(false);
  const [key, setKey] = useState(newKey); // so that trying again after a lost answer does not send twice
  const [progress, setProgress] = useState<PackingProgress>();
  const [made, setMade] = useState<CourtPackage | Disclosed>();
  const { busy, error, run } = useAction();
  const [recipient, address, purpose] = [typed.recipient.trim(), typed.address.trim(), typed.purpose.trim()];
  const wrong = {
    recipient: !isText(recipient) && words.wrong.text,
    address: !/^([!-?A-~]+@[a-z\d.-]*[a-z\d])?$/i.test(address) && words.wrong.address,
    days: !(/^[1-9]\d*$/.test(typed.days.trim()) && Number(typed.days) <= 365) && words.wrong.days,
    purpose: !isText(purpose) && words.wrong.text,
  };
  const names = (["recipient", "address", "days", "purpose"] as const).filter((name) =>
    way === "export" ? name === "purpose" : name !== "address" || hasMail !== false,
  );
  const hints: Partial<Record<string, string>> = { address: words.addressHint, purpose: words.purposeHint };

  async function make(): Promise<void> {
    const [client, wish] = [
      await sender(),
      {
        key,
        exhibits: exhibits.toSorted((one, other) => one.entryIndex - other.entryIndex).map(({ id }) => id),
        purpose,
        language,
      },
    ];
    if (way === "export") return setMade(await client.export(wish, setProgress));
    const to = { recipient, days: Number(typed.days), ...(address && { address }) };
    const disclosed = await client.disclose({ ...wish, ...to }, setProgress);
    if (disclosed.disclosure.state === "interrupted") setKey(newKey());
    setMade(disclosed);
  }

  const submit = (event: Event): void => {
    event.preventDefault();
    setTried(true);
    const first = names.find((name) => wrong[name]);
    if (first === undefined) void run(make);
    else document.getElementById(`hand-over-${first}`)?.focus();
  };
  const originals = exhibits.filter(({ releases = [] }) => releases.length > 0);
  const isDone = made !== undefined && !("disclosure" in made && made.disclosure.state === "interrupted");
  return (
    <dialog class="confirm" aria-labelledby="hand-over-title" ref={dialog} onClose={onDone}>
      <h2 id="hand-over-title">{words[`${way}Title`](exhibits.length)}</h2>
      <form onSubmit={submit}>
        {!isDone && <p>{words.contents}</p>}
        {!isDone && originals.length > 0 && (
          <p role="alert">
            <strong>{words.unredacted}</strong> <bdi>{originals.map(({ subject }) => subject).join(", ")}</bdi>
          </p>
        )}
        {!isDone && way === "disclose" && hasMail === false && <p>{words.noMail}</p>}
        {!isDone &&
          names.map((name) => (
            <TextField
              key={name}
              id={`hand-over-${name}`}
              label={words[name]}
              hint={hints[name] ?? ""}
              error={(isTried && wrong[name]) || undefined}
              value={typed[name]}
              onInput={(text) => setTyped((before) => ({ ...before, [name]: text }))}
            />
          ))}
        {busy && <Progress label={words.checking} share={progress?.size ? progress.read / progress.size : undefined} />}
        {error && <Failure words={words} error={error} />}
        {made && !busy && <Made made={made} />}
        <div class="confirm__buttons">
          {!isDone && <Submit label={way === "export" ? words.make : words.send} disabled={busy} />}
          <Button label={words.close} disabled={busy} onClick={() => dialog.current?.close()} />
        </div>
      </form>
    </dialog>
  );
}

function Made({ made }: { readonly made: CourtPackage | Disclosed }): VNode {
  const words = useWords();
  if (!("disclosure" in made))
    return (
      <p role="status">
        <a href={`/v1/packages/${made.id}`} download={made.name}>
          {words.download(formatBytes(made.size))}
        </a>
        . {words.ready}
      </p>
    );
  const { state, address = "" } = made.disclosure;
  if (made.link === undefined)
    return <p role="status">{state === "delivered" ? words.sent(address) : words.list.states[state]}</p>;
  return (
    <>
      <p role="status">{words.handOver}</p>
      <ShareLink words={words.share} href={made.link} />
    </>
  );
}
