/** Asks the notary what a recording or photo holds, and for its working copy. */
import type { AttestryError } from "@attestry/core";
import {
  createRedactionClient,
  type MediaDescription,
  type OpenWorkingCopy,
  type RedactionClient,
  type TrackChoice,
} from "@attestry/core/internal/redaction";
import { useEffect, useMemo, useState } from "preact/hooks";
import { fetchAs, fetchSession, type Session } from "../../../../session.ts";
import { useShell } from "../../../../shell.ts";
import { useRemote } from "../../../../use-remote.ts";
import { workingCopy as en } from "../../../../words/en/working-copy.ts";
import { workingCopy as es } from "../../../../words/es/working-copy.ts";

export function useWorkingCopyWords(): typeof en {
  return { en, es }[useShell().language];
}

export function useRedactionClient(objectId: string): RedactionClient {
  return useMemo(() => {
    let session: Session | undefined;
    const send: typeof fetch = async (input, init) => {
      session ??= await fetchSession();
      return fetchAs(session)(input, init);
    };
    return createRedactionClient({ url: location.origin, fetch: send }, objectId);
  }, [objectId]);
}

/** The tracks that players choose. */
export function defaultChoiceOf({ tracks }: MediaDescription): TrackChoice {
  const channelOf = (kind: string): number =>
    tracks.find((track) => track.kind === kind && track.isDefault)?.channel ?? 0;
  return { picture: channelOf("picture"), sound: channelOf("sound"), dropsEarlySound: false };
}

export interface WorkingCopyState {
  readonly copy: OpenWorkingCopy | undefined;
  /** From 0 to 1; undefined while other copies come first. */
  readonly progress: number | undefined;
  readonly problem: AttestryError | undefined;
  retry(): void;
}

/** @param choice undefined if no copy is wanted */
export function useWorkingCopy(
  client: RedactionClient,
  choice: TrackChoice | undefined,
  purpose: string,
): WorkingCopyState {
  const [attempt, setAttempt] = useState(0);
  const [progress, setProgress] = useState<number | undefined>(0);
  const key = JSON.stringify([choice, attempt]);
  const controller = useMemo(() => new AbortController(), [key]);
  useEffect(() => () => controller.abort(), [controller]);
  const { value: copy, problem } = useRemote(async () => {
    setProgress(0);
    return choice && client.openWorkingCopy({ choice, purpose, signal: controller.signal, onProgress: setProgress });
  }, key);
  return { copy, progress, problem, retry: () => setAttempt(attempt + 1) };
}
