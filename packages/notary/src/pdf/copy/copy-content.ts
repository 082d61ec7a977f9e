/** Writes a content stream anew from the operators on a list, with only the resources that they use (ISO 32000-1 §7.8). */
import {
  decodePdfText,
  dictionaryOf,
  encodePdfValue,
  isReference,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
  parsePdfValue,
  readToken,
  skipSpace,
} from "@attestry/core/internal/pdf";
import type { Box } from "../pades/page-strip.ts";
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
} from "./copy-state.ts";
import {
  contains,
  cornersOf,
  type createPageCanvas,
  emptyBox,
  extendBox,
  intersect,
  type Matrix,
  multiply,
} from "./page-canvas.ts";
import { listOf, memberOf, readContent } from "./source-pdf.ts";

export interface PageCopy {
  readonly state: CopyState;
  readonly paint: ReturnType<typeof createPageCanvas>;
  /** False if the page shows none of its text, as when a scan lies over it. */
  readonly keepsText: boolean;
  readonly keepsTags: boolean;
}

/** The part of the graphics state that decides what shows. */
interface Graphics {
  readonly matrix: Matrix;
  readonly clip: Box;
  readonly hasShapedClip?: boolean;
  readonly lineWidth?: number;
  readonly isFaint?: boolean;
  readonly isTextInvisible?: boolean;
  /** How many forms and fonts enclose the stream. */
  readonly depth: number;
}

/**
 * The allowed operators, after the operands that they take: `n` is a number, `s` a string, `/` a name, `d` a
 * dictionary, and `[` an array of numbers, or of strings too for `TJ`.
 */
const operandPatterns = new Map(
  Object.entries({
    "": "q Q h S s f F f* B B* b b* n W W* BT ET T* EMC BX EX",
    n: "w J j M i g G Tc Tw Tz TL Tr Ts",
    nn: "m l Td TD d0",
    nnn: "rg RG",
    nnnn: "re v y k K",
    nnnnnn: "cm c Tm d1",
    "n{1,4}": "sc SC scn SCN",
    "\\[n": "d",
    "\\[": "TJ",
    s: "Tj '",
    nns: '"',
    "/n": "Tf",
    "/": "gs cs CS Do ri BMC MP",
    "/[d/]": "BDC DP",
  }).flatMap(([pattern, operators]) => operators.split(" ").map((operator) => [operator, RegExp(`^${pattern}$`)])),
);
/** These change nothing on a screen. */
const skippedOperators = new Set(["BX", "EX", "ri", "MP", "DP"]);
const showingOperators = new Set(["Tj", "TJ", "'", '"']);
const positioningOperators = new Set(["BT", "Td", "TD", "Tm", "T*"]);
const pathOperators = new Set(["m", "l", "c", "v", "y", "re"]);
const paintingOperators = new Set(["S", "s", "f", "F", "f*", "B", "B*", "b", "b*", "n"]);
const maxDepth = 12;
/** A path with more segments may be a letter or a signature. A rectangle counts as four. */
const maxShapeSegments = 10;
/** Text that stands for a ligature, such as "ffi". Longer text need not be what the page shows. */
const maxActualText = 3;

function kindOf(operand: PdfValue, operator: string): string {
  const isString = (value: PdfValue): boolean => typeof value === "string" && /^[(<]/.test(value);
  if (Array.isArray(operand))
    return operand.every((item) => isNumber(item) || (operator === "TJ" && isString(item))) ? "[" : "?";
  if (typeof operand !== "string") return "d";
  if (isNumber(operand)) return "n";
  return isString(operand) ? "s" : operand.charAt(0);
}

/** @throws NotCopyable, USAGE_FILE */
function* parseOperations(bytes: Buffer): Generator<{ operator: string; operands: PdfValue[] }> {
  const cursor = { bytes, offset: 0 };
  let operands: PdfValue[] = [];
  for (skipSpace(cursor); cursor.offset < bytes.length; skipSpace(cursor)) {
    const isCompound =
      bytes[cursor.offset] === 0x5b || (bytes[cursor.offset] === 0x3c && bytes[cursor.offset + 1] === 0x3c);
    const token = isCompound ? parsePdfValue(cursor) : readToken(cursor);
    if (typeof token !== "string" || !/^[A-Za-z'"]/.test(token)) operands.push(token);
    else {
      const kinds = operands.map((operand) => kindOf(operand, token)).join("");
      if (!operandPatterns.get(token)?.test(kinds)) throw new NotCopyable(`the operator ${token}`);
      yield { operator: token, operands };
      operands = [];
    }
  }
  if (operands.length > 0) throw new NotCopyable("operands without an operator");
}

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
  const savedGraphics: Graphics[] = [];
  const lines: string[] = [];
  let graphics = initialGraphics;
  let path = { box: emptyBox, segments: 0, isClip: false };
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

  function followPath(operator: string, numbers: readonly number[]): void {
    const [x = 0, y = 0, width = 0, height = 0] = numbers;
    const points = operator === "re" ? cornersOf([x, y, x + width, y + height]) : numbers;
    const segments = path.segments + (operator === "re" ? 4 : 1);
    path = { ...path, segments, box: extendBox(path.box, points, graphics.matrix) };
  }

  function endPath(operator: string): void {
    const [a = 1, b = 0] = graphics.matrix;
    const isFilled = /^[fFbB]/.test(operator);
    const halfWidth = /^[sSbB]/.test(operator) ? ((graphics.lineWidth ?? 1) * Math.hypot(a, b)) / 2 : 0;
    const box = path.box.map((edge, index) => edge + (index < 2 ? -halfWidth : halfWidth)) as unknown as Box;
    const kind = path.segments > maxShapeSegments ? "drawing" : "shape";
    if (kind === "drawing" && (operator === "n" ? !path.isClip : graphics.isFaint))
      throw new HiddenContent("a drawing");
    if (operator !== "n" && path.segments > 0)
      page.paint({ box, kind, isOpaque: isFilled || halfWidth > 1.5 }, graphics.clip);

    if (path.isClip) {
      const hasShapedClip = graphics.hasShapedClip === true || path.segments > 5;
      graphics = { ...graphics, clip: intersect(graphics.clip, path.box), hasShapedClip };
    }
    path = { box: emptyBox, segments: 0, isClip: false };
  }

  function copyParameters(original: PdfValue | undefined): PdfDictionary {
    const member = (key: string) => memberOf(state.source, original, key);
    const blendMode = member("/BM") ?? "/Normal";
    const isKnown = ["/Normal", "/Compatible", "/Multiply"].includes(String(blendMode));
    if (!isKnown || (member("/SMask") ?? "/None") !== "/None" || member("/Font") !== undefined)
      throw new NotCopyable("an unusual graphics state");

    const copy = copyNumbers(state.source, original, "LW LC LJ ML CA ca SA");
    if (copy.has("/LW")) graphics = { ...graphics, lineWidth: Number(copy.get("/LW")) };
    if (copy.has("/ca")) graphics = { ...graphics, isFaint: Number(copy.get("/ca")) < 0.05 };
    if (member("/BM") !== undefined) copy.set("/BM", blendMode);
    const dash = listOf(state.source, member("/D"));
    if (kindOf(dash[0] ?? "", "d") === "[" && isNumber(dash[1])) copy.set("/D", dash.slice(0, 2));
    return copyOnce(state, encodePdfValue(copy), () => copy);
  }

  function copyMark([tag, properties]: readonly PdfValue[]): string {
    if (tag === "/OC") throw new NotCopyable("a layer");
    const member = (key: string) => (properties instanceof Map ? properties.get(key) : undefined);
    const [id, text] = [member("/MCID"), member("/ActualText")];
    const kept = dictionaryOf({
      ...(page.keepsTags && graphics.depth === 0 && isNumber(id) && { MCID: id }),
      ...(typeof text === "string" && decodePdfText(text).length <= maxActualText && { ActualText: text }),
    });
    isWhole = false;
    const newTag = tag === "/Artifact" ? tag : "/Span";
    return kept.size > 0 ? `${newTag} ${encodePdfValue(kept)} BDC` : `${newTag} BMC`;
  }

  /** Returns the operation as the copy has it. */
  function copyOperation(operator: string, operands: readonly PdfValue[]): string {
    const [name] = operands;
    if (pathOperators.has(operator)) followPath(operator, operands.map(Number));
    else if (paintingOperators.has(operator)) endPath(operator);
    else if (positioningOperators.has(operator)) hasSkippedText = false;
    else if (showingOperators.has(operator)) {
      if (!page.keepsText || graphics.isTextInvisible) {
        [hasSkippedText, isWhole] = [true, false];
        return operator.startsWith("T") ? "" : "T*";
      }
      if (hasSkippedText) throw new NotCopyable("text whose place depends on invisible text");
    }

    switch (operator) {
      case "q":
        savedGraphics.push(graphics);
        break;
      case "Q":
        if (savedGraphics.length === 0) return "";
        graphics = savedGraphics.pop() as Graphics;
        break;
      case "cm":
        graphics = { ...graphics, matrix: multiply(operands.map(Number), graphics.matrix) };
        break;
      case "w":
        graphics = { ...graphics, lineWidth: Number(name) };
        break;
      case "W":
      case "W*":
        path.isClip = true;
        break;
      case "Tr":
        if (Number(name) > 3) throw new NotCopyable("text that clips");
        graphics = { ...graphics, isTextInvisible: Number(name) === 3 };
        break;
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
        return `${use("/Font", name, (font) => copyAnyFont(page, font, graphics.depth))} ${operands[1]} Tf`;
      case "Do":
        return `${use("/XObject", name, (object) => copyObject(page, object, resources, graphics))} Do`;
    }
    return [...operands.map(encodePdfValue), operator].join(" ");
  }

  for (const { operator, operands } of parseOperations(bytes)) {
    if (skippedOperators.has(operator)) isWhole = false;
    else lines.push(copyOperation(operator, operands));
  }

  for (const stream of listOf(state.source, contents))
    if (isWhole && isReference(stream)) state.wholeStreams.add(stream.number);
  return { operators: [...lines, ...savedGraphics.map(() => "Q")].join("\n"), resources: copiedResources };
}

/** A Type 3 font draws each of its letters with a content stream (§9.6.5). */
function copyAnyFont(page: PageCopy, font: PdfValue | undefined, depth: number): PdfDictionary {
  const { state } = page;
  const copy = copyFont(state, font);
  const letters = memberOf(state.source, font, "/CharProcs");
  if (!(letters instanceof Map) || copy.has("/CharProcs")) return copy;

  const graphics = { matrix: [], clip: emptyBox, depth: depth + 1 };
  const drawings = [...letters].map(([name, contents]): [string, PdfValue] => {
    const { operators, resources } = copyContent({ ...page, paint() {} }, { contents, resources: undefined }, graphics);
    if (resources.size > 0 || !state.allowsFontStreams) throw new NotCopyable("a drawn letter");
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
