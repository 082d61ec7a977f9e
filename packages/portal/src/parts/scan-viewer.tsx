/** The pages of a scan, one at a time. The notary draws them, so that a TIFF shows in every browser. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useShell } from "../shell.ts";
import { scanWords as en } from "../words/en/scan.ts";
import { scanWords as es } from "../words/es/scan.ts";
import { Button } from "./button.tsx";
import "../style/record.scss";

interface ScanViewerProps {
  /** The address of a page's picture. Pages count from 1. */
  urlOf(page: number): string;
  /** Undefined if it is not known. */
  readonly pageCount: number | undefined;
  onShown?(): void;
}

export function ScanViewer({ urlOf, pageCount, onShown }: ScanViewerProps): VNode {
  const words = { en, es }[useShell().language];
  const [page, setPage] = useState(1);
  const [failedUrl, setFailedUrl] = useState<string>();
  const url = urlOf(page);
  const hasFailed = failedUrl === url;
  const lastPage = pageCount ?? (hasFailed ? page : page + 1);
  const turnTo = (next: number): void => {
    setFailedUrl(undefined);
    setPage(Math.max(1, Math.min(lastPage, next)));
  };
  const caption = words.page(page, pageCount);
  return (
    <figure class="scan-viewer">
      {!hasFailed && (
        <img key={url} src={url} alt={words.picture(page)} onLoad={onShown} onError={() => setFailedUrl(url)} />
      )}
      <figcaption>
        {lastPage > 1 && (
          <>
            <Button label={words.previous} onClick={() => turnTo(page - 1)} />
            <Button label={words.next} onClick={() => turnTo(page + 1)} />
          </>
        )}
        <span role="status">{hasFailed ? words.failed(page) : caption}</span>
        {!hasFailed && (
          <a href={url} target="_blank" rel="noopener">
            {words.enlarge}
          </a>
        )}
      </figcaption>
    </figure>
  );
}
