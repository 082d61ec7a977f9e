/** Reads the QR codes in one PDF or picture, with ZXing. A worker can be ended, however long a hostile file takes. */
import { prepareZXingModule, readBarcodes } from "zxing-wasm/reader";
import zxingUrl from "zxing-wasm/reader/zxing_reader.wasm?url";
import { type CodeRequest, type CodeSearch, codeLimits } from "./code-messages.ts";

const { maxPages, maxSearchedPixels, maxCodes } = codeLimits;
/** A code's smallest squares then cover more than three pixels. */
const dotsPerInch = 200;

// By default the library would fetch its module from another host.
prepareZXingModule({ overrides: { locateFile: () => zxingUrl } });

interface PageImage {
  readonly image: ImageData;
  readonly pageCount: number;
}

function limitScale(scale: number, width: number, height: number): number {
  return Math.min(scale, Math.sqrt(maxSearchedPixels / (width * height)));
}

async function* drawPdf(file: Blob): AsyncGenerator<PageImage> {
  const [{ PDFiumLibrary }, { default: wasmUrl }] = await Promise.all([
    import("@hyzyla/pdfium"),
    import("@hyzyla/pdfium/pdfium.wasm?url"),
  ]);
  const pdf = await (await PDFiumLibrary.init({ wasmUrl })).loadDocument(new Uint8Array(await file.arrayBuffer()));
  const pageCount = pdf.getPageCount();
  for (let index = 0; index < Math.min(pageCount, maxPages); index++) {
    const page = pdf.getPage(index);
    const { originalWidth, originalHeight } = page.getOriginalSize();
    const scale = limitScale(dotsPerInch / 72, originalWidth, originalHeight);
    const { data, width, height } = await page.render({ scale, colorSpace: "RGBA", render: "bitmap" });
    page.close();
    yield { image: new ImageData(new Uint8ClampedArray(data), width, height), pageCount };
  }
}

async function* drawPicture(file: Blob): AsyncGenerator<PageImage> {
  const bitmap = await createImageBitmap(file);
  const scale = limitScale(1, bitmap.width, bitmap.height);
  const [width, height] = [Math.ceil(bitmap.width * scale), Math.ceil(bitmap.height * scale)];
  const canvas = new OffscreenCanvas(width, height).getContext("2d");
  if (canvas === null) throw new TypeError("This browser cannot draw in a worker.");
  canvas.fillStyle = "white"; // transparent pixels would be read as black
  canvas.fillRect(0, 0, width, height);
  canvas.drawImage(bitmap, 0, 0, width, height);
  yield { image: canvas.getImageData(0, 0, width, height), pageCount: 1 };
}

async function searchFile({ file, kind }: CodeRequest): Promise<void> {
  const codes = new Set<string>();
  let fraction = 0;
  const report = (state: CodeSearch["state"]): void =>
    postMessage({ codes: [...codes].slice(0, maxCodes), state, fraction } satisfies CodeSearch);
  try {
    let searchedPages = 0;
    for await (const { image, pageCount } of kind === "pdf" ? drawPdf(file) : drawPicture(file)) {
      const results = await readBarcodes(image, { formats: ["QRCode"], maxNumberOfSymbols: maxCodes });
      for (const { text, isValid } of results) if (isValid) codes.add(text);
      if (codes.size > maxCodes) break;
      fraction = ++searchedPages / pageCount;
      report("searching");
    }
    report(fraction === 1 ? "complete" : "partial");
  } catch {
    // harmless: reported; a damaged or locked file is no fault of the page
    report("partial");
  }
}

addEventListener("message", ({ data }: MessageEvent<CodeRequest>) => void searchFile(data));
