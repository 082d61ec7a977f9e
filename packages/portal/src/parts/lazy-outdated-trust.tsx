/** Loads the notice of an outdated trust file. Few visitors have a trust file at all. */
import { mayTrustBeOutdated } from "@attestry/core/internal/may-be-outdated";
import type { VNode } from "preact";
import { isMirror } from "../mirror.ts";
import { useRemote } from "../use-remote.ts";
import { loadTrustFile } from "../verify/trust-store.ts";
import type { VerifyResult } from "../verify/verify-messages.ts";

interface LazyOutdatedTrustProps {
  readonly result: VerifyResult;
  onReplaced(): void;
}

export function LazyOutdatedTrust({ result, onReplaced }: LazyOutdatedTrustProps): VNode | null {
  const file = !isMirror && mayTrustBeOutdated(result) ? loadTrustFile() : undefined;
  const { value: code } = useRemote(async () => file && import("./outdated-trust.tsx"), String(file !== undefined));
  return code && file ? <code.OutdatedTrustNotice file={file} onReplaced={onReplaced} /> : null;
}
