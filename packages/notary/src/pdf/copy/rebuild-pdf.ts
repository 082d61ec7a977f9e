/**
 * Builds a new PDF from what another one's pages show. Nothing is removed from the original: the new file starts empty,
 * and gets only the operators, fonts, pictures and tags that are on a list. A page that uses anything else, or that
 * hides something, becomes a picture with its visible words laid over it.
 */
import { deflateSync } from "node:zlib";
import { isAttestryError } from "@attestry/core";
import {
  createPdfReader,
  dictionaryOf,
  isReference,
  type PdfDictionary,
  type PdfNode,
  type PdfPage,
  type PdfReference,
  type PdfValue,
  pagesOf,
} from "@attestry/core/internal/pdf";
import { formatNumbers } from "../pades/page-strip.ts";
import { createPdfEditor, type PdfEditor } from "../pades/pdf/pdf-editor.ts";
import { saveDocument, withDocument } from "../scan/pdfium.ts";
import { createPdfFromImages, type PdfImage } from "../scan/picture-pdf.ts";
import { copyContent } from "./copy-content.ts";
import { type CopyState, HiddenContent, isNumber, NotCopyable } from "./copy-state.ts";
import { copyLanguage, copyTags } from "./copy-tags.ts";
import { hasContentOutsidePages, hasOnlyPages } from "./other-content.ts";
import { createPageCanvas } from "./page-canvas.ts";
import { memberOf } from "./source-pdf.ts";
import type { PageSurvey } from "./survey-page.ts";
import { addTextLayer, layerFontName } from "./text-layer.ts";

export interface RebuiltPdf {
  readonly pdf: Uint8Array;
  /** The pages, from 1, that are blank until `addPictures` fills them. */
  readonly picturePages: readonly number[];
  /** Whether the clerk should hear that the original holds more than the copy. */
  readonly hasUnseenContent: boolean;
  /** Whether the original is known to hold nothing but what its pages show. */
  readonly isOriginalBare: boolean;
}

type PageContent = ReturnType<typeof copyContent>;
const pictureName = "/Picture";
/** By quarter turns: the matrix that turns a picture of the shown page back, within the unit square. */
const turnBack = ["1 0 0 1 0 0", "0 1 -1 0 1 0", "-1 0 0 -1 1 1", "0 -1 1 0 0 1"];

/** @param surveys of each page @throws MALFORMED_REQUEST */
export async function rebuildPdf(file: Uint8Array, surveys: readonly PageSurvey[]): Promise<RebuiltPdf> {
  const source = createPdfReader(await withDocument(file, saveDocument));
  const state: CopyState = {
    source,
    isFontHarmless: findHarmlessFonts(surveys),
    copies: new Map(),
    streamData: new Map(),
    wholeStreams: new Set(),
  };
  const sourcePages = [...pagesOf(source)];
  const hasTags = source.catalog.entries.has("/StructTreeRoot");

  const editor = createPdfEditor(await createPdfFromImages([]));
  const write = createWriter(editor, state);
  const pages = surveys.map((survey, index) => {
    // If the two readers count the pages differently, only PDFium's pictures are known to be the pages that it showed.
    const original = sourcePages.length === surveys.length ? sourcePages[index] : undefined;
    const keepsTags = hasTags && survey.recognizedWords.length === 0;
    const content = original === undefined ? new NotCopyable() : copyPage(state, original, survey, keepsTags);
    const unit = memberOf(source, original?.entries, "/UserUnit");
    const node = addPage(editor, survey, content instanceof NotCopyable ? undefined : content, { write, unit });
    return { survey, original, content, node, keepsTags: keepsTags && !(content instanceof NotCopyable) };
  });

  const root = editor.resolveNode(editor.catalog.entries.get("/Pages"));
  editor.set(
    root,
    "/Kids",
    pages.map(({ node }) => node.ownerReference),
  );
  editor.set(root, "/Count", String(pages.length));
  const tagged = pages.filter(({ keepsTags }) => keepsTags);
  if (tagged.length > 0)
    copyTags(source, editor, new Map(tagged.map(({ original, node }) => [original?.ownerReference.number ?? 0, node])));
  const language = copyLanguage(source, source.catalog.entries);
  if (language !== undefined) editor.set(editor.catalog, "/Lang", language);
  editor.save();

  const picturePages = pages.flatMap(({ content }, index) => (content instanceof NotCopyable ? [index + 1] : []));
  const isAnyHidden = pages.some(({ survey, content }) => survey.hasHiddenWords || content instanceof HiddenContent);
  return {
    pdf: Buffer.concat(editor.chunks),
    picturePages,
    hasUnseenContent: isAnyHidden || hasContentOutsidePages(file, source),
    isOriginalBare: picturePages.length === 0 && hasOnlyPages(file, source, state.wholeStreams.size),
  };
}

/** If any font has hidden text, a font that no page has listed is not harmless either: it may be that font. */
function findHarmlessFonts(surveys: readonly PageSurvey[]): CopyState["isFontHarmless"] {
  const uses = surveys.flatMap(({ fonts }) => [...fonts]);
  const listed = new Set(uses.map(([font]) => font));
  const withHiddenText = new Set(uses.filter(([, hasHiddenText]) => hasHiddenText).map(([font]) => font));
  return (font) => withHiddenText.size === 0 || (listed.has(font) && !withHiddenText.has(font));
}

function copyPage(state: CopyState, page: PdfPage, survey: PageSurvey, keepsTags: boolean): PageContent | NotCopyable {
  if (survey.hasAnnotations || survey.shownText === "some") return new NotCopyable("annotations or covered text");
  try {
    return copyContent(
      { state, paint: createPageCanvas(), keepsText: survey.shownText === "all", keepsTags },
      { contents: page.entries.get("/Contents"), resources: page.inheritedAttribute("/Resources") },
      { matrix: [], clip: survey.box, depth: 0 },
    );
  } catch (error) {
    if (error instanceof NotCopyable) return error;
    if (isAttestryError(error) && error.code === "USAGE_FILE") return new NotCopyable(error.message);
    throw error;
  }
}

/** Returns a function that adds a copied value to the file. Streams and fonts become objects, once each. */
function createWriter(editor: PdfEditor, { streamData }: CopyState): (value: PdfValue) => PdfValue {
  const written = new Map<PdfDictionary, PdfReference>();

  return function write(value): PdfValue {
    if (typeof value === "string" || isReference(value)) return value;
    if (Array.isArray(value)) return value.map(write);

    const writeEntries = (): PdfDictionary => new Map([...value].map(([key, member]) => [key, write(member)]));
    const data = streamData.get(value);
    if (data === undefined && !value.has("/Type")) return writeEntries();
    return written.getOrInsertComputed(value, () =>
      data === undefined ? editor.add(writeEntries()) : editor.addStream(data, writeEntries()),
    );
  };
}

/** @param content undefined for a page that becomes a picture */
function addPage(
  editor: PdfEditor,
  { box, turns, shownWords, recognizedWords }: PageSurvey,
  content: PageContent | undefined,
  { write, unit }: { readonly write: (value: PdfValue) => PdfValue; readonly unit: PdfValue | undefined },
): PdfNode {
  const placement = formatNumbers([box[2] - box[0], 0, 0, box[3] - box[1], box[0], box[1]]);
  const operators = ["q", content?.operators ?? `${placement} cm ${turnBack[turns]} cm ${pictureName} Do`, "Q"];
  const resources = write(content?.resources ?? new Map()) as PdfDictionary;

  const words = content === undefined ? [...shownWords, ...recognizedWords] : recognizedWords;
  if (words.length > 0) {
    const layer = addTextLayer(editor, words);
    operators.push(layer.operators);
    resources.set("/Font", new Map(resources.get("/Font") as PdfDictionary).set(layerFontName, layer.font));
  }

  const stream = deflateSync(Buffer.from(operators.join("\n"), "latin1"));
  const entries = dictionaryOf({
    Type: "/Page",
    Parent: editor.catalog.entries.get("/Pages") as PdfValue,
    MediaBox: formatNumbers(box).split(" "),
    Rotate: String(90 * turns),
    ...(isNumber(unit) && Number(unit) > 0 && { UserUnit: unit }),
    Resources: resources,
    Contents: editor.addStream(stream, dictionaryOf({ Filter: "/FlateDecode" })),
  });
  return editor.resolveNode(editor.add(entries));
}

/** @param pictures by the number of their page, from `drawPage` */
export function addPictures(pdf: Uint8Array, pictures: ReadonlyMap<number, PdfImage>): Uint8Array {
  const editor = createPdfEditor(pdf);
  for (const [index, page] of [...pagesOf(editor)].entries()) {
    const picture = pictures.get(index + 1);
    if (picture === undefined) continue;

    const { width, height, encoding, data } = picture;
    const coding = Object.entries(encoding).map(([key, value]) => [
      key,
      typeof value === "string" ? `/${value}` : String(value),
    ]);
    const entries = { Subtype: "/Image", Width: String(width), Height: String(height), ...Object.fromEntries(coding) };
    const image = editor.addStream(data, dictionaryOf(entries));
    editor.set(editor.getOrAddChild(page, "/Resources"), "/XObject", new Map([[pictureName, image]]));
  }
  editor.save();
  return Buffer.concat(editor.chunks);
}
