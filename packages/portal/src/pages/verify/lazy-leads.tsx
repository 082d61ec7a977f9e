/** Loads the way on from a file that was not found, which most visitors never need. */
import type { VNode } from "preact";
import { isMirror } from "../../mirror.ts";
import { useRemote } from "../../use-remote.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";

/** A mirror has no pages of records to lead to. */
export function hasLeads({ outcome, contents }: VerifyResult): boolean {
  return outcome === "not_found" && contents === undefined && !isMirror;
}

export function LazyLeads({ file, result }: { readonly file: File; readonly result: VerifyResult }): VNode | null {
  const { value: code } = useRemote(() => import("./copy-leads.tsx"), "leads");
  const traces = (result.copyOf ?? []).flatMap(({ address }) => address ?? []);
  return code === undefined ? null : <code.CopyLeads file={file} traces={traces} />;
}
