/** Loads the next steps that are offered for a PDF or picture that was not found. Most visitors never need them. */
import type { VNode } from "preact";
import { isMirror } from "../../mirror.ts";
import { useRemote } from "../../use-remote.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { CopyLeadsProps } from "./copy-leads.tsx";

/** A mirror has no pages of records to lead to. */
export function hasLeads({ outcome }: VerifyResult, file: File | undefined): boolean {
  const hasPages = file !== undefined && (file.type.startsWith("image/") || /\.(pdf|png|jpe?g|heic)$/i.test(file.name));
  return outcome === "not_found" && hasPages && !isMirror;
}

export function LazyLeads(props: CopyLeadsProps): VNode | null {
  const { value: code } = useRemote(() => import("./copy-leads.tsx"), "leads");
  return code === undefined ? null : <code.CopyLeads {...props} />;
}
