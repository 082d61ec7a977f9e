/** Exports a copy from the vault: downloads it, checks its hash, and only then lets the browser save it. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { hashFile } from "../../hash/hash-file.ts";
import { Failure } from "../../parts/failure.tsx";
import { Icon } from "../../parts/icons.tsx";
import { Progress } from "../../parts/progress.tsx";
import { formatBytes } from "../../parts/size.ts";
import { type Shell, useShell } from "../../shell.ts";
import type { VaultContext } from "./context.ts";
import { preparePackage } from "./package.tsx";
import { fileName, receive } from "./receive.ts";

export interface CopyProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  /** `download`: a view, for the user alone. `package`: an export with its evidence. */
  readonly way: "download" | "export" | "package";
  readonly purpose: string;
  /** Called when the access is recorded. */
  onUsed(): void;
}

type Stage =
  | { readonly name: "receiving"; readonly bytes: number }
  | { readonly name: "checking"; readonly bytes: number }
  | { readonly name: "good"; readonly url: string }
  | { readonly name: "bad" | "broken off" | "cancelled" | "too large" }
  | { readonly name: "failed"; readonly error: AttestryError };

export function Copy({ context, object, way, purpose, onUsed }: CopyProps): VNode {
  const words = context.words.use;
  const [stage, setStage] = useState<Stage>({ name: "receiving", bytes: 0 });
  const shell = useShell();
  const stop = useRef(new AbortController());
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    const { signal } = stop.current;
    let url: string | undefined;
    takeOut({ context, object, way, purpose, onUsed, shell, signal, onStage: setStage })
      .then((copy) => {
        if (typeof copy === "string") return setStage({ name: copy });
        url = URL.createObjectURL(copy);
        setStage({ name: "good", url });
      })
      .catch((error: unknown) => setStage(signal.aborted ? { name: "cancelled" } : failureOf(error)));
    return () => {
      stop.current.abort();
      if (url !== undefined) URL.revokeObjectURL(url);
    };
  }, []);
  const isGood = stage.name === "good";
  useEffect(() => {
    if (isGood) link.current?.click();
  }, [isGood]);
  return (
    <div class="copy" data-stage={stage.name}>
      {(stage.name === "receiving" || stage.name === "checking") && (
        <>
          <Progress
            label={stage.name === "receiving" ? words.reading : words.checking}
            share={object.size === 0 ? 1 : stage.bytes / object.size}
            detail={words.amount(formatBytes(stage.bytes), formatBytes(object.size))}
          />
          <button type="button" class="usa-button usa-button--outline" onClick={() => stop.current.abort()}>
            {words.cancel}
          </button>
        </>
      )}
      {stage.name === "good" && (
        <p class="copy__good" role="status">
          <Icon name="check" /> {words.good}{" "}
          <a
            href={stage.url}
            download={
              way === "package"
                ? `${fileName(object).replace(/\.\w+$/, "")}-${object.entryIndex}.zip`
                : fileName(object)
            }
            ref={link}
          >
            {words.again}
          </a>
        </p>
      )}
      {stage.name === "cancelled" && <p role="status">{words.cancelled}</p>}
      {stage.name === "bad" && <Alert text={words.bad} />}
      {stage.name === "broken off" && <Alert text={words.brokenOff} />}
      {stage.name === "too large" && <Alert text={words.tooLarge} command={`attestry vault get ${object.hash}`} />}
      {stage.name === "failed" && <Failure words={context.words} error={stage.error} />}
    </div>
  );
}

function Alert({ text, command }: { readonly text: string; readonly command?: string }): VNode {
  return (
    <div class="usa-alert usa-alert--error usa-alert--slim" role="alert">
      <div class="usa-alert__body">
        <p class="usa-alert__text">
          {text} {command !== undefined && <code>{command}</code>}
        </p>
      </div>
    </div>
  );
}

interface TakeOut extends CopyProps {
  readonly shell: Shell;
  readonly signal: AbortSignal;
  onStage(stage: Stage): void;
}

/** The copy; "bad" when its hash is wrong. */
async function takeOut({
  context,
  object,
  way,
  purpose,
  onUsed,
  shell,
  signal,
  onStage,
}: TakeOut): Promise<Blob | "bad" | "broken off"> {
  const { vault } = context;
  const pack = way === "package" ? await preparePackage({ context, object, shell, signal }) : undefined;
  const content = await (way === "download" ? vault.read(object.id, purpose) : vault.export(object.id, purpose));
  onUsed();
  const blob = await receive(content, signal, (bytes) => onStage({ name: "receiving", bytes })).catch(() => undefined);
  signal.throwIfAborted();
  // The notary stops at the first damaged part, which looks like a lost connection.
  if (blob === undefined) return "broken off";
  const hash = await hashFile(blob, { signal, onBytes: (bytes) => onStage({ name: "checking", bytes }) });
  if (hash !== object.hash) return "bad";
  return pack === undefined ? blob : pack(blob);
}

function failureOf(error: unknown): Stage {
  const known = isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL", undefined, { cause: error });
  // A browser without enough space reports that only when the copy is read back.
  return known.code === "USAGE_FILE" ? { name: "too large" } : { name: "failed", error: known };
}
