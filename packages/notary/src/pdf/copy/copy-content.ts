/** Writes a content stream anew from the operators on a list, with only the resources that they use (ISO 32000-1 §7.8). */
import {
  decodePdfText,
  dictionaryOf,
  encodePdfValue,
  isReference,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
} from "@attestry/core/internal/pdf";
import { copyColorSpace } from "./copy-color-space.ts";
import { copyFont } from "./copy-font.ts";
import { copyImage } from "./copy-image.ts";
import {
  type CopyState,
  compressStream,
  copyNumbers,
  copyOnce,
  HiddenContent,
  isNumber,
  NotCopyable,
  noProgram,
} from "./copy-state.ts";
import { followGraphics, type Graphics } from "./follow-graphics.ts";
import { contains, cornersOf, emptyBox, extendBox, intersect, multiply, type Paint } from "./page-canvas.ts";
import { type Operation, parseOperations } from "./parse-content.ts";
import { listOf, memberOf, readContent } from "./source-pdf.ts";

export interface PageCopy {
  readonly state: CopyState;
  readonly paint: Paint;
  /** False if the page shows none of its text, as when a scan lies over it. */
  readonly keepsText: boolean;
  readonly keepsTags: boolean;
}

/** These change nothing on a screen. */
const skippedOperators = new Set(["BX", "EX", "ri", "MP", "DP"]);
const showingOperators = new Set(["Tj", "TJ", "'", '"']);
const positioningOperators = new Set(["BT", "Td", "TD", "Tm", "T*"]);
const maxDepth = 12;
/** Text that stands for a ligature, such as "ffi". Longer text need not be what the page shows. */
const maxActualText = 3;

/** @throws NotCopyable, USAGE_FILE; MALFORMED_REQUEST if a stream is damaged */
export function copyContent(
  page: PageCopy,
  { contents, resources }: { readonly contents: PdfValue | undefined; readonly resources: PdfValue | undefined },
  initialGraphics: Graphics,
): { readonly operators: string; readonly resources: PdfDictionary } {
  const { state } = page;
  const bytes = readContent(state.source, contents);
  if (bytes === undefined || initialGraphics.depth > maxDepth) throw new NotCopyable("unusual content");

  const copiedResources = new Map<string, PdfDictionary>();
  const graphics = followGraphics(initialGraphics, page.paint);
  const lines: string[] = [];
  let hasSkippedText = false;
  let isWhole = !bytes.includes("%");

  /** Copies the named resource, and returns its new name. */
  function use(kind: string, name: PdfValue | undefined, copy: (original: PdfValue | undefined) => PdfValue): string {
    const originals = memberOf(state.source, resources, kind);
    const copied = copy(originals instanceof Map ? originals.get(String(name)) : undefined);
    const used = copiedResources.getOrInsertComputed(kind, () => new Map());
    const newName = used.entries().find(([, value]) => value === copied)?.[0] ?? `/R${used.size}`;
    used.set(newName, copied);
    return newName;
  }

  function copyParameters(original: PdfValue | undefined): PdfDictionary {
    const member = (key: string) => memberOf(state.source, original, key);
    const blendMode = member("/BM") ?? "/Normal";
    const isKnown = ["/Normal", "/Compatible", "/Multiply"].includes(String(blendMode));
    if (!isKnown || (member("/SMask") ?? "/None") !== "/None" || member("/Font") !== undefined)
      throw new NotCopyable("an unusual graphics state");

    const copy = copyNumbers(state.source, original, "LW LC LJ ML CA ca SA");
    if (copy.has("/LW")) graphics.change({ lineWidth: Number(copy.get("/LW")) });
    if (copy.has("/ca")) graphics.change({ isFaint: Number(copy.get("/ca")) < 0.05 });
    if (member("/BM") !== undefined) copy.set("/BM", blendMode);
    const dash = listOf(state.source, member("/D"));
    if (Array.isArray(dash[0]) && dash[0].every(isNumber) && isNumber(dash[1])) copy.set("/D", dash.slice(0, 2));
    return copyOnce(state, encodePdfValue(copy), () => copy);
  }

  function copyMark([tag, properties]: readonly PdfValue[]): string {
    if (tag === "/OC") throw new NotCopyable("a layer");
    const member = (key: string) => (properties instanceof Map ? properties.get(key) : undefined);
    const [id, text] = [member("/MCID"), member("/ActualText")];
    const kept = dictionaryOf({
      ...(page.keepsTags && initialGraphics.depth === 0 && isNumber(id) && { MCID: id }),
      ...(typeof text === "string" && decodePdfText(text).length <= maxActualText && { ActualText: text }),
    });
    isWhole = false;
    const newTag = tag === "/Artifact" ? tag : "/Span";
    return kept.size > 0 ? `${newTag} ${encodePdfValue(kept)} BDC` : `${newTag} BMC`;
  }

  /** Returns what stands in the copy for an operator that shows text, or undefined if that text is copied. */
  function skipText(operator: string): string | undefined {
    if (page.keepsText && !graphics.current().isTextInvisible) {
      if (hasSkippedText) throw new NotCopyable("text whose place depends on invisible text");
      return undefined;
    }
    [hasSkippedText, isWhole] = [true, false];
    return operator.startsWith("T") ? "" : "T*";
  }

  /** Returns the operation as the copy has it, or undefined if it stays as it is. */
  function rewrite({ operator, operands }: Operation): string | undefined {
    const [name] = operands;
    if (showingOperators.has(operator)) return skipText(operator);
    switch (operator) {
      case "Q":
        return graphics.countSaved() === 0 ? "" : undefined;
      case "BMC":
      case "BDC":
        return copyMark(operands);
      case "gs":
        return `${use("/ExtGState", name, copyParameters)} gs`;
      case "cs":
      case "CS": {
        const copySpace = (original: PdfValue | undefined) => copyColorSpace(state, original ?? name).value;
        return `${use("/ColorSpace", name, copySpace)} ${operator}`;
      }
      case "Tf":
        if (!page.keepsText) return "";
        return `${use("/Font", name, (font) => copyAnyFont(page, font, initialGraphics.depth))} ${operands[1]} Tf`;
      case "Do":
        return `${use("/XObject", name, (object) => copyObject(page, object, resources, graphics.current()))} Do`;
      default:
        return undefined;
    }
  }

  for (const operation of parseOperations(bytes)) {
    if (positioningOperators.has(operation.operator)) hasSkippedText = false;
    if (skippedOperators.has(operation.operator)) isWhole = false;
    else lines.push(rewrite(operation) ?? encodeOperation(operation));
    graphics.follow(operation);
  }

  for (const stream of listOf(state.source, contents))
    if (isWhole && isReference(stream)) state.wholeStreams.add(stream.number);
  return { operators: lines.join("\n") + "\nQ".repeat(graphics.countSaved()), resources: copiedResources };
}

const encodeOperation = ({ operator, operands }: Operation): string =>
  operands.reduceRight<string>((rest, operand) => `${encodePdfValue(operand)} ${rest}`, operator);

/** A Type 3 font draws each of its letters with a content stream (§9.6.5). */
function copyAnyFont(page: PageCopy, font: PdfValue | undefined, depth: number): PdfDictionary {
  const { state } = page;
  const copy = copyFont(state, font);
  const letters = memberOf(state.source, font, "/CharProcs");
  if (!(letters instanceof Map) || copy.has("/CharProcs")) return copy;

  const graphics = { matrix: [], clip: emptyBox, depth: depth + 1 };
  const drawings = [...letters].map(([name, contents]): [string, PdfValue] => {
    const { operators, resources } = copyContent({ ...page, paint() {} }, { contents, resources: undefined }, graphics);
    if (resources.size > 0 || !state.isFontHarmless(noProgram)) throw new NotCopyable("a drawn letter");
    return [name, compressStream(state, new Map(), operators)];
  });
  return copy.set("/CharProcs", new Map(drawings));
}

/** A picture, or a form, which is a content stream of its own (§8.10). */
function copyObject(
  page: PageCopy,
  object: PdfValue | undefined,
  outerResources: PdfValue | undefined,
  graphics: Graphics,
): PdfDictionary {
  const member = (key: string) => memberOf(page.state.source, object, key);
  if (!isReference(object) || member("/OC") !== undefined) throw new NotCopyable("a layer");
  if (graphics.isFaint) throw new HiddenContent("a transparent object");
  if (member("/Subtype") === "/Form") return copyForm(page, object, member("/Resources") ?? outerResources, graphics);

  const copy = copyImage(page.state, object);
  const box = extendBox(emptyBox, cornersOf([0, 0, 1, 1]), graphics.matrix);
  const isStencil = copy.get("/ImageMask") === "true" && Number(copy.get("/Width")) > 16;
  const isSpeck = contains([box[0], box[1], box[0], box[1]], box) && Number(copy.get("/Height")) > 64;
  if (isSpeck) throw new HiddenContent("a picture that is too small to see");
  if (graphics.hasShapedClip) throw new NotCopyable("a picture in a shape");
  page.paint({ box, kind: isStencil ? "stencil" : "picture", isOpaque: !isStencil }, graphics.clip);
  return copy;
}

function copyForm(page: PageCopy, form: PdfReference, resources: PdfValue | undefined, outer: Graphics): PdfDictionary {
  const { state } = page;
  const entries = copyNumbers(state.source, form, "BBox Matrix");
  const numbersOf = (key: string): number[] => listOf(state.source, entries.get(key)).map(Number);
  const matrix = multiply(numbersOf("/Matrix"), outer.matrix);
  const clip = intersect(outer.clip, extendBox(emptyBox, cornersOf(numbersOf("/BBox")), matrix));

  const copy = copyContent(page, { contents: form, resources }, { ...outer, matrix, clip, depth: outer.depth + 1 });

  const group = memberOf(state.source, form, "/Group");
  if (group !== undefined) entries.set("/Group", copyNumbers(state.source, group, "I K").set("/S", "/Transparency"));
  entries.set("/Type", "/XObject").set("/Subtype", "/Form").set("/Resources", copy.resources);
  const create = () => compressStream(state, entries, copy.operators);
  const hasOwnResources = memberOf(state.source, form, "/Resources") !== undefined;
  return hasOwnResources ? copyOnce(state, `form ${form.number} ${copy.operators}`, create) : create();
}
