/** Shows the verified file from the user's own device, if the browser can display it without running scripts in it. */
import { decodeLossyText } from "@attestry/core";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "./button.tsx";
import { Icon } from "./icons.tsx";
import { useBlobUrl } from "./use-blob-url.ts";
import type { VerdictWords } from "./verdict-banner.tsx";

/**
 * A file's media type is taken from its first bytes, never from its name. HTML and SVG are not listed: at a URL of the
 * portal's origin, their scripts could run as a part of the portal.
 */
const signatures: readonly (readonly [RegExp, string])[] = [
  [/^%PDF-/, "application/pdf"],
  [/^\x89PNG/, "image/png"],
  [/^\xff\xd8\xff/, "image/jpeg"],
  [/^GIF8/, "image/gif"],
  [/^RIFF.{4}WEBP/s, "image/webp"],
  [/^(II\*|MM.\*)/s, "image/tiff"],
  [/^.{4}ftyp(hei|avi|mif)/s, "image/heif"],
  [/^.{4}ftyp/s, "video/mp4"],
  [/^.E\xdf\xa3/s, "video/webm"],
  [/^RIFF.{4}WAVE/s, "audio/wav"],
  [/^OggS/, "audio/ogg"],
  [/^ID3/, "audio/mpeg"],
];
/** The size limit in bytes for pictures and PDFs, which are read into memory as a whole. */
const maxInMemoryBytes = 100 * 1024 * 1024;

interface PreviewProps {
  readonly words: Pick<VerdictWords["summary"], "preview" | "noPreview" | "enlarge" | "shrink">;
  readonly file: File;
}

export function Preview({ words, file }: PreviewProps): VNode {
  const [loaded, setLoaded] = useState<{ readonly file: File; readonly content: Blob | string | undefined }>();
  const showNoPreview = (): void => setLoaded({ file, content: undefined });
  useEffect(
    // harmless: optional
    () => void readPreviewContent(file).then((result) => setLoaded({ file, content: result }), showNoPreview),
    [file],
  );
  const content = loaded?.file === file ? loaded.content : "";
  return (
    <figure class="preview">
      {typeof content === "string" && <pre>{content}</pre>}
      {content instanceof Blob && <Media words={words} blob={content} onError={showNoPreview} />}
      {content === undefined && (
        <p>
          <Icon name="file" size={48} /> {words.noPreview}
        </p>
      )}
      <figcaption>
        <strong>{file.name}</strong> ({formatSize(file.size)})
      </figcaption>
    </figure>
  );
}

/** Enlarging moves the frame out of its column. */
const scrollToFrame = (frame: HTMLElement | null): void => void frame?.scrollIntoView();

function Media({ words, blob, onError }: Pick<PreviewProps, "words"> & { blob: Blob; onError(): void }): VNode {
  const src = useBlobUrl(blob);
  // A PDF is enlarged in place, since a tab of its own would outlast the session.
  const [isEnlarged, setEnlarged] = useState(false);
  const playerProps = { src, onError, controls: true, preload: "metadata", "aria-label": words.preview } as const;
  if (blob.type.startsWith("image/")) return <img src={src} alt={words.preview} onError={onError} />;
  if (blob.type.startsWith("video/")) return <video {...playerProps} playsInline />;
  if (blob.type.startsWith("audio/")) return <audio {...playerProps} />;
  return (
    <>
      <iframe
        key={isEnlarged}
        ref={isEnlarged ? scrollToFrame : null}
        class={isEnlarged ? "preview__enlarged" : undefined}
        src={`${src}#toolbar=${Number(isEnlarged)}&navpanes=0&view=FitH`}
        title={words.preview}
      />
      <Button
        variant="unstyled"
        label={isEnlarged ? words.shrink : words.enlarge}
        onClick={() => setEnlarged(!isEnlarged)}
      />
    </>
  );
}

/** Returns the file as a blob of a harmless media type, or the start of its text; undefined if it has no preview. */
async function readPreviewContent(file: File): Promise<Blob | string | undefined> {
  const start = new Uint8Array(await file.slice(0, 1200).arrayBuffer());
  const [, type] = signatures.find(([signature]) => signature.test(String.fromCharCode(...start))) ?? [];
  if (type === "application/pdf" && !navigator.pdfViewerEnabled) return undefined;
  if (type !== undefined)
    return file.size <= maxInMemoryBytes || /^(video|audio)/.test(type) ? file.slice(0, file.size, type) : undefined;
  const text = decodeLossyText(start);
  return /[^\P{Cc}\s]|\p{Co}/u.test(text) ? undefined : text;
}
