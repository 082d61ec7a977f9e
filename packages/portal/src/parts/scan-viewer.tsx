/** The pages of a scan, one at a time. The notary draws them, so that a TIFF shows in every browser. */
import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useShell } from "../shell.ts";
import { scanWords as en } from "../words/en/scan.ts";
import { scanWords as es } from "../words/es/scan.ts";
import { Button } from "./button.tsx";
import "../style/record.scss";

export interface ShownPage {
  readonly page: number;
  readonly image: HTMLImageElement;
}

interface ScanViewerProps {
  /** The address of a page's picture. Pages count from 1. */
  urlOf(page: number): string;
  /** Undefined if it is not known. */
  readonly pageCount: number | undefined;
  onShown?(shown: ShownPage): void;
  /** What lies over the picture. */
  renderOverlay?(page: number): VNode | null;
}

export function ScanViewer({ urlOf, pageCount, onShown, renderOverlay }: ScanViewerProps): VNode {
  const words = { en, es }[useShell().language];
  const [page, setPage] = useState(1);
  const [failedUrl, setFailedUrl] = useState<string>();
  // The picture is enlarged in place, since a tab of its own would outlast the session.
  const [isEnlarged, setEnlarged] = useState(false);
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isEnlarged) frame.current?.focus();
  }, [isEnlarged]);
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
        <div
          ref={frame}
          {...(isEnlarged && {
            class: "scan-viewer__enlarged",
            role: "group",
            tabIndex: 0,
            "aria-label": words.enlarged,
          })}
        >
          <div class="scan-viewer__page">
            <img
              key={url}
              src={url}
              alt={words.picture(page)}
              onLoad={({ currentTarget: image }) => onShown?.({ page, image })}
              onError={() => setFailedUrl(url)}
            />
            {renderOverlay?.(page)}
          </div>
        </div>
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
          <Button label={isEnlarged ? words.shrink : words.enlarge} onClick={() => setEnlarged(!isEnlarged)} />
        )}
      </figcaption>
    </figure>
  );
}
