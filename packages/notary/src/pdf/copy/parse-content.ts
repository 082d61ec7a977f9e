/** Reads the operations of a content stream, and refuses any that is not on a list (ISO 32000-1 §7.8.2, annex A). */
import { type PdfCursor, type PdfValue, parsePdfValue, readToken, skipSpace } from "@attestry/core/internal/pdf";
import { isNumber, NotCopyable } from "./copy-state.ts";

export interface Operation {
  readonly operator: string;
  /** The array of a `TJ` may be given as its source text. */
  readonly operands: readonly PdfValue[];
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

const space = String.raw`[\0\t\n\f\r ]`;
const word = String.raw`[-+.\w*]+(?=${space}|[(<[/])`;
const string = String.raw`\((?:[^\\()]|\\.){0,999}\)|<\p{AHex}*>`;
const spacedText = String.raw`\[(?:[-+.\d]|${space}|${string}){0,4999}\](?=${space}*TJ)`;
/** Nearly all of a page consists of these. Matching them is several times as fast as reading them byte by byte. */
const commonToken = RegExp(`${space}*(${word}|${string}|${spacedText})`, "suy");

/** Undefined at the end. @param text the cursor's bytes */
function readNext(cursor: PdfCursor, text: string): PdfValue | undefined {
  commonToken.lastIndex = cursor.offset;
  const token = commonToken.exec(text)?.[1];
  if (token !== undefined) {
    cursor.offset = commonToken.lastIndex;
    return token;
  }

  skipSpace(cursor);
  if (cursor.offset >= text.length) return undefined;
  const isCompound = text.startsWith("[", cursor.offset) || text.startsWith("<<", cursor.offset);
  return isCompound ? parsePdfValue(cursor) : readToken(cursor);
}

const isString = (value: PdfValue): boolean => typeof value === "string" && (value[0] === "(" || value[0] === "<");

function kindOf(operand: PdfValue, operator: string): string {
  if (Array.isArray(operand))
    return operand.every((item) => isNumber(item) || (operator === "TJ" && isString(item))) ? "[" : "?";
  if (typeof operand !== "string") return "d";
  if (isNumber(operand)) return "n";
  return isString(operand) ? "s" : operand.charAt(0);
}

/** @throws NotCopyable, USAGE_FILE */
export function* parseOperations(bytes: Buffer): Generator<Operation> {
  const [cursor, text] = [{ bytes, offset: 0 }, bytes.toString("latin1")];
  let operands: PdfValue[] = [];
  for (let token = readNext(cursor, text); token !== undefined; token = readNext(cursor, text)) {
    if (typeof token !== "string" || !/^[A-Za-z'"]/.test(token)) operands.push(token);
    else {
      let kinds = "";
      for (const operand of operands) kinds += kindOf(operand, token);
      if (!operandPatterns.get(token)?.test(kinds)) throw new NotCopyable(`the operator ${token}`);
      yield { operator: token, operands };
      operands = [];
    }
  }
  if (operands.length > 0) throw new NotCopyable("operands without an operator");
}
