/** Searches a dropped PDF or picture for QR codes, in a worker of its own. The file never leaves the browser. */

import { createWorker } from "../polyfills/load-polyfills.ts";
import { type CodeRequest, type CodeSearch, codeLimits } from "./code-messages.ts";
import workerUrl from "./code-worker.ts?worker&url";

/**
 * Calls `onChange` after each page, and a last time when the search has ended.
 * @returns a function that ends the search, without a further call
 */
export function searchCodes(request: CodeRequest, onChange: (search: CodeSearch) => void): () => void {
  let worker: Worker | undefined;
  let codes: readonly string[] = [];
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
    clearTimeout(timer);
    worker?.terminate();
  };
  const report = (search: CodeSearch): void => {
    if (hasEnded) return;
    codes = search.codes;
    if (search.state !== "searching") end();
    onChange(search);
  };
  const giveUp = (): void => report({ codes, state: "partial" });
  const timer = setTimeout(giveUp, codeLimits.timeoutMs);
  void isWithinLimits(request).then((isAllowed) => {
    if (hasEnded || !isAllowed) return giveUp();
    worker = createWorker(workerUrl);
    worker.onmessage = ({ data }: MessageEvent<CodeSearch>) => report(data);
    worker.onerror = (event) => {
      event.preventDefault(); // marks the error as handled
      giveUp();
    };
    worker.postMessage(request);
  });
  return end;
}

async function isWithinLimits({ file, kind }: CodeRequest): Promise<boolean> {
  if (file.size > codeLimits.maxFileBytes) return false;
  if (kind === "pdf") return true;
  // An image that is not shown gives its size without being decoded.
  const image = new Image();
  const url = URL.createObjectURL(file);
  const isReadable = await new Promise<boolean>((resolve) => {
    image.onload = () => resolve(true);
    image.onerror = () => resolve(false);
    image.src = url;
  });
  URL.revokeObjectURL(url);
  return isReadable && image.naturalWidth * image.naturalHeight <= codeLimits.maxPicturePixels;
}
