/** Checks whether a file is the extract that the notary issued, by a fingerprint computed on this device. */
import { isAttestryError } from "@attestry/core";
import type { ExtractStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { hashDropped } from "../../../parts/hash-dropped.ts";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { registers } from "../api.ts";

export interface PaperProps {
  readonly words: (typeof en)["paper"];
  /** The extract that the page is about. */
  readonly about: Pick<ExtractStatus, "register" | "number" | "version">;
}

export function Paper({ words, about }: PaperProps): VNode {
  const { mismatch } = useShell().words.problem;
  const [told, setTold] = useState<string>();
  const [found, setFound] = useState<ExtractStatus>();
  const compare = async (files: readonly File[]): Promise<void> => {
    setFound(undefined);
    const hash = await hashDropped(files, words, setTold);
    if (hash === undefined) return;
    try {
      setFound(await registers.extractStatus(hash));
    } catch (error) {
      const code = isAttestryError(error) ? error.code : undefined;
      setTold(code === "NOT_FOUND" ? words.unknown : code === "UNAVAILABLE_MISMATCH" ? mismatch : words.unreachable);
    }
  };
  const isOther =
    found !== undefined &&
    (found.register !== about.register || found.number !== about.number || found.version !== about.version);
  return (
    <>
      <FileDrop label={words.drop} action={words.choose} hint={words.hint} compact onFiles={compare} />
      <p role="status" class={found === undefined ? undefined : `mark mark--${isOther ? "bad" : "good"}`}>
        {told}
        {found && (
          <>
            {isOther ? words.other(found.number, found.version) : words.genuine} <Time at={found.issuedAt} />
          </>
        )}
      </p>
    </>
  );
}
