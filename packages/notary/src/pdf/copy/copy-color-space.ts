/** Copies a color space (ISO 32000-1 §8.6). A profile, which may hold any text, gives way to the device's colors. */
import { decodePdfBytes, isReference, type PdfValue } from "@attestry/core/internal/pdf";
import { withoutComments } from "./copy-font.ts";
import { type CopyState, compressStream, copyNumbers, isNumber, NotCopyable } from "./copy-state.ts";
import { listOf, memberOf, readContent } from "./source-pdf.ts";

export interface ColorSpace {
  readonly value: PdfValue;
  /** The numbers that make up one color. */
  readonly components: number;
}

/** By the number of their components. */
const deviceSpaces = [undefined, "/DeviceGray", undefined, "/DeviceRGB", "/DeviceCMYK"];

/** @throws NotCopyable */
export function copyColorSpace(state: CopyState, space: PdfValue | undefined, isBase = false): ColorSpace {
  const { source } = state;
  const [first, second, third, fourth] = listOf(source, space);
  const family = source.resolve(first);
  if (typeof family !== "string") throw new NotCopyable("a missing color space");

  if (deviceSpaces.includes(family)) return { value: family, components: deviceSpaces.indexOf(family) };
  if (family === "/CalGray" || family === "/CalRGB") {
    const parameters = copyNumbers(source, second, "WhitePoint BlackPoint Gamma Matrix");
    return { value: [family, parameters], components: family === "/CalGray" ? 1 : 3 };
  }
  if (family === "/ICCBased") {
    const isLab = listOf(source, memberOf(source, second, "/Range")).some((limit) => Number(limit) > 1);
    return copyColorSpace(state, isLab ? undefined : deviceSpaces[Number(memberOf(source, second, "/N"))]);
  }
  if (family === "/Indexed" && !isBase) {
    const base = copyColorSpace(state, second, true);
    const [highest, table] = [source.resolve(third), source.resolve(fourth)];
    const colors = typeof table === "string" ? decodePdfBytes(table) : readContent(source, fourth);
    if (!isNumber(highest) || colors === undefined) throw new NotCopyable("a palette");
    const used = Buffer.from(colors.subarray(0, (Number(highest) + 1) * base.components));
    return { value: [family, base.value, highest, `<${used.toString("hex")}>`], components: 1 };
  }
  if (family === "/Separation" && !isBase && source.resolve(second) !== "/None") {
    const ink = source.resolve(second) === "/All" ? "/All" : "/Ink";
    return {
      value: [family, ink, copyColorSpace(state, third, true).value, copyFunction(state, fourth)],
      components: 1,
    };
  }
  throw new NotCopyable("an unusual color space");
}

function copyFunction(state: CopyState, original: PdfValue | undefined): PdfValue {
  const entries = copyNumbers(
    state.source,
    original,
    "FunctionType Domain Range C0 C1 N Size BitsPerSample Encode Decode",
  );
  const type = entries.get("/FunctionType");
  if (type === "2") return entries;

  const data = type !== "3" && isReference(original) ? readContent(state.source, original) : undefined;
  if (data === undefined) throw new NotCopyable("an unusual function");
  return compressStream(state, entries, type === "4" ? withoutComments(data) : data);
}
