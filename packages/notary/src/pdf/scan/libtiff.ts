/** libtiff, in ImageMagick's WebAssembly. It reads nothing but TIFF, and sees neither the disk nor the network. */
import { readFileSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import type { IMagickImage, MagickError } from "@imagemagick/magick-wasm";
import { createScanError } from "./scan-error.ts";

/** Named here, so that it is packed. */
const wasmUrl = new URL(import.meta.resolve("@imagemagick/magick-wasm/magick.wasm"));

/** A later rule overrides an earlier one. The memory is enough for the largest page in color. */
const policy = `<policymap>
  <policy domain="delegate" rights="none" pattern="*"/>
  <policy domain="filter" rights="none" pattern="*"/>
  <policy domain="coder" rights="none" pattern="*"/>
  <policy domain="coder" rights="read|write" pattern="TIFF"/>
  <policy domain="coder" rights="write" pattern="JPEG"/>
  <policy domain="resource" name="memory" value="1GiB"/>
  <policy domain="resource" name="map" value="0"/>
  <policy domain="resource" name="disk" value="0"/>
</policymap>`;

export type Magick = typeof import("@imagemagick/magick-wasm");

export interface Libtiff {
  readonly magick: Magick;
  /**
   * Decodes a TIFF of one picture. The image is valid only during `use`.
   * @throws MALFORMED_REQUEST if libtiff misses or doubts a pixel
   */
  draw<T>(tiff: Uint8Array, use: (image: IMagickImage) => T): T;
  /** Whether libtiff decodes it without a fault, and without making allowance for a dialect. */
  isClean(tiff: Uint8Array): boolean;
}

/** What libtiff says of a file that is unusual, though every reader decodes it alike. */
const trivialWarningPattern = /^Nonstandard tile (width|length)|^The JPEG strip\/tile is encoded with progressive mode/;

/** What libtiff says of a dialect that it decodes whole. Any other warning counts as damage. */
const dialectWarningPatterns = [
  /^Old-style LZW codes/,
  /^Try to decode \(read\) fax Group 3 data without EOL/,
  /^Assuming 8-bit colormap/,
  /^JPEG strip size exceeds expected dimensions/,
  /^Auto-corrected former TIFF subsampling values/,
  /^Deprecated and troublesome old-style JPEG compression mode/,
  /^Subsampling (tag|inside JPEG data) /,
  /^Photometric tag value assumed incorrect, assuming data is YCbCr/,
  /^Planarconfig tag value assumed incorrect/,
];

function isHarmlessWarning(message: string): boolean {
  return [trivialWarningPattern, ...dialectWarningPatterns].some((pattern) => pattern.test(message));
}

let loading: Promise<Libtiff> | undefined;

/** Loads it once in each thread, and only for a page that needs it. @throws FATAL_INTERNAL */
export function loadLibtiff(): Promise<Libtiff> {
  loading ??= startLibtiff().catch((cause: unknown) => {
    throw new AttestryError("FATAL_INTERNAL", "The reader of TIFF files did not start. Install Attestry again.", {
      cause,
    });
  });
  return loading;
}

async function startLibtiff(): Promise<Libtiff> {
  const magick = await import("@imagemagick/magick-wasm");
  const configuration = magick.ConfigurationFiles.default;
  configuration.policy.data = policy;
  await magick.initializeImageMagick(readFileSync(wasmUrl), configuration);

  /** `use` also gets all that libtiff has said. After an error the image is undefined. */
  function read<T>(tiff: Uint8Array, use: (image: IMagickImage | undefined, messages: string[]) => T): T {
    const image = magick.MagickImage.create();
    const messages: string[] = [];
    const note = (error: MagickError): void =>
      void messages.push(...[error, ...error.relatedErrors].map(({ message }) => message));
    image.onWarning = ({ error }) => note(error);
    try {
      try {
        image.read(tiff, new magick.MagickReadSettings({ format: magick.MagickFormat.Tiff }));
      } catch (error) {
        if (!(error instanceof magick.MagickError)) throw error;
        if (error.severity === magick.MagickErrorSeverity.ResourceLimitError) throw createScanError("too_large", error);
        note(error);
        return use(undefined, messages);
      }
      return use(image, messages);
    } finally {
      image.dispose();
    }
  }

  return {
    magick,
    draw: (tiff, use) =>
      read(tiff, (image, messages) => {
        if (image !== undefined && messages.every(isHarmlessWarning)) return use(image);
        throw createScanError("damaged", new Error(messages.join("\n")));
      }),
    isClean: (tiff) =>
      read(
        tiff,
        (image, messages) => image !== undefined && messages.every((text) => trivialWarningPattern.test(text)),
      ),
  };
}
