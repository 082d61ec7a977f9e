/** A stored PDF or scan, page by page. The notary draws the pages, so nothing of the file runs in the portal. */
import type { AttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ScanViewer } from "../../../parts/scan-viewer.tsx";
import { useRemote } from "../../../use-remote.ts";
import { useRedactionClient } from "../player/working-copy/use-media.ts";
import type { AccessProps } from "../vault-context.ts";

export function paperPageUrlOf({ id }: VaultObject, purpose: string, page: number, turns = 0): string {
  return `/v1/objects/${id}/paper/${page}?${new URLSearchParams({ purpose, turns: String(turns) })}`;
}

export function PaperView({ context, object, purpose, onAccessed }: AccessProps): VNode {
  const client = useRedactionClient(object.id);
  const { value: pageCount, problem } = useRemote(() => client.countPages(purpose), object.id);
  if (problem !== undefined) return <PaperProblem context={context} error={problem} />;
  if (pageCount === undefined) return <p role="status">{context.words.loading}</p>;
  return (
    <ScanViewer urlOf={(page) => paperPageUrlOf(object, purpose, page)} pageCount={pageCount} onShown={onAccessed} />
  );
}

export function PaperProblem({
  context,
  error,
}: Pick<AccessProps, "context"> & { readonly error: AttestryError }): VNode {
  const faults: Partial<Record<string, string>> = context.words.access.paperFaults;
  const text = faults[String(error.data["fault"])];
  return <FailureAlert words={text === undefined ? context.words : { errors: { [error.code]: text } }} error={error} />;
}
