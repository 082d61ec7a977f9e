/** Opens a PDF with PDFium, and reaches the parts of its C interface that `@hyzyla/pdfium` does not wrap. */
import { readFileSync } from "node:fs";
import { type PDFiumDocument, PDFiumLibrary, type PDFiumPage } from "@hyzyla/pdfium";
import { createScanError, maxScanPages } from "./scan-error.ts";

type NativeFunction = (...args: number[]) => number;

interface PdfiumModule {
  readonly HEAPU8: Uint8Array;
  readonly HEAPU32: Uint32Array;
  readonly HEAPF32: Float32Array;
  readonly HEAPF64: Float64Array;
  readonly wasmExports: Readonly<Record<string, NativeFunction>>;
  addFunction(callback: NativeFunction, signature: string): number;
  removeFunction(pointer: number): void;
}

/** Named here, so that it is packed. */
const wasmUrl = new URL(import.meta.resolve("@hyzyla/pdfium/pdfium.wasm"));
let library: Promise<PDFiumLibrary> | undefined;
let pdfium: PdfiumModule;
/** Memory for the arguments and results of one call. */
let scratch: number;

async function loadLibrary(): Promise<PDFiumLibrary> {
  const loaded = await PDFiumLibrary.init({ wasmBinary: readFileSync(wasmUrl) });
  pdfium = loaded["module"];
  scratch = call("malloc", 64);
  return loaded;
}

/** @throws MALFORMED_REQUEST */
export async function withDocument<T>(pdf: Uint8Array, use: (document: PDFiumDocument) => T | Promise<T>): Promise<T> {
  library ??= loadLibrary();
  const document = await (await library).loadDocument(pdf).catch((error: unknown) => {
    throw createScanError(/password/i.test(String(error)) ? "encrypted" : "damaged", error);
  });
  try {
    if (document.getPageCount() > maxScanPages) throw createScanError("too_large");
    if (document.getPageCount() === 0) throw createScanError("damaged");
    document.initializeFormFields();
    return await use(document);
  } finally {
    document.destroy();
  }
}

export const handleOf = (page: PDFiumPage): number => page["pageIdx"];

/** PDFium loads any page that passes, whatever its content. @param index from 0 @throws MALFORMED_REQUEST */
export function checkPageExists(document: PDFiumDocument, index: number): void {
  const size = readFloats(2, (at) => call("FPDF_GetPageSizeByIndexF", document["documentIdx"], index, at));
  if (!size.every((side) => side >= 1)) throw createScanError("damaged");
}

/** @param index from 0 @throws MALFORMED_REQUEST */
export function loadPage(document: PDFiumDocument, index: number): PDFiumPage {
  const page = document.getPage(index);
  const { originalWidth, originalHeight } = page.getOriginalSize();
  if (handleOf(page) === 0 || !(originalWidth >= 1 && originalHeight >= 1)) throw createScanError("damaged");
  return page;
}

/** Calls a function of PDFium's public headers. Only for use within `withDocument`. */
export function call(name: string, ...args: number[]): number {
  return (pdfium.wasmExports[name] as NativeFunction)(...args);
}

/** Returns the numbers that a call writes to the address that it is given. They are zeros if the call answers false. */
export function readFloats(count: number, write: (address: number) => number): number[] {
  return readScratch(write(scratch) ? pdfium.HEAPF32 : undefined, scratch / 4, count);
}

/** As `readFloats`. */
export function readDoubles(count: number, write: (address: number) => number): number[] {
  return readScratch(write(scratch) ? pdfium.HEAPF64 : undefined, scratch / 8, count);
}

/** It runs several times for each letter, and a loop is much faster than spreading a typed array. */
function readScratch(heap: ArrayLike<number> | undefined, first: number, count: number): number[] {
  const numbers: number[] = [];
  for (let index = 0; index < count; index++) numbers.push(heap?.[first + index] ?? 0);
  return numbers;
}

/** Returns the bytes of a call that takes a buffer, its size, and the address to which it writes the size that it needs. */
export function readBytes(write: (address: number, size: number, sizeAddress: number) => number): Uint8Array {
  const size = write(0, 0, scratch) ? (pdfium.HEAPU32[scratch / 4] as number) : 0;
  const address = call("malloc", size);
  write(address, size, scratch);
  const bytes = pdfium.HEAPU8.slice(address, address + size);
  call("free", address);
  return bytes;
}

/** The address of a short ASCII string, until the next call of this module. */
export function toCString(text: string): number {
  pdfium.HEAPU8.set(Buffer.from(`${text}\0`), scratch);
  return scratch;
}

const removeSecurity = 4;

/** The document as PDFium reads it: repaired, decrypted, and in one revision. @throws MALFORMED_REQUEST */
export function saveDocument(document: PDFiumDocument): Uint8Array {
  const chunks: Uint8Array[] = [];
  const write = pdfium.addFunction(
    (_, data = 0, size = 0) => chunks.push(pdfium.HEAPU8.slice(data, data + size)),
    "iiii",
  );
  new Int32Array(pdfium.HEAPU8.buffer, scratch, 2).set([1, write]); // an FPDF_FILEWRITE of version 1
  const isSaved = call("FPDF_SaveAsCopy", document["documentIdx"], scratch, removeSecurity);
  pdfium.removeFunction(write);
  if (!isSaved) throw createScanError("damaged");
  return Buffer.concat(chunks);
}
