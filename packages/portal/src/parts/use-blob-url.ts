/** A blob URL for the content, valid while the component is mounted. */
import { useEffect, useMemo } from "preact/hooks";

/** @param content A blob, or the bytes of a proof file. */
export function useBlobUrl(content: Blob | Uint8Array): string {
  const url = useMemo(
    () =>
      URL.createObjectURL(
        content instanceof Blob ? content : new Blob([content as BlobPart], { type: "application/cose" }),
      ),
    [content],
  );
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return url;
}
