/**
 * The title of the original from which a copy was made, for those who may see that original. It is never stored with the
 * copy: a disclosure's recipient reads the copy's title, and the original's may have the very name that was taken out.
 */
import type { VNode } from "preact";
import { useRemote } from "../../use-remote.ts";
import type { VaultContext } from "./vault-context.ts";

interface SourceTitleProps {
  readonly context: VaultContext;
  /** The original's id. */
  readonly source: string;
}

export function SourceTitle({ context: { vault, words }, source }: SourceTitleProps): VNode | null {
  const title = useRemote(() => vault.label(source), source).value?.notes?.title;
  if (title === undefined) return null;
  return (
    <p>
      {words.storedFile.sourceTitle} <bdi>{title}</bdi>
    </p>
  );
}
