/** Turns papers and exported folders into texts, and takes out of each answer the lines that name the record's source. */
import { execFileSync } from "node:child_process";
import { textOf } from "../../../../../packages/registers/test-kit/counter.ts";
import { type Answers, type FolderPart, linesOf } from "./office.ts";

/** The steps by which the stories' records arrive. An imported one gets its document by a second step. */
const sourceSteps: readonly unknown[] = [
  "record",
  "enter",
  "declare-on-paper",
  "register",
  "take-over",
  "rescan",
  "file-order",
  "feed-entry",
];

/** The same steps in an extract's history, and a paper's note that the record came from elsewhere. */
const sourceLines: readonly RegExp[] = [
  /^(Recording|New scan|First registration|Declaration on a signed paper|Registration of the birth|Import from an older register|Received from the office’s system): application/,
  /^Carried over from earlier records$/,
  /^The first version was copied on /,
];

/** By its tags, since where a line breaks depends on the time and the hashes in it. */
function readParagraphs(pdf: Uint8Array): Set<string> {
  const outline = String(execFileSync("pdfinfo", ["-struct-text", "-"], { input: pdf, stdio: "pipe" }));
  const paragraphs = (outline.match(/(^ *".*"\n)+/gm) ?? []).map((lines) =>
    lines
      .replace(/^ *"|"\n/gm, "")
      .replace(/\s+/g, " ")
      .trim(),
  );
  // A stamped copy is the scan itself, which has no tags.
  if (paragraphs.length === 0) return linesOf(textOf(pdf));
  return new Set(paragraphs.filter((paragraph) => !sourceLines.some((line) => line.test(paragraph))));
}

/** The records' files without their signed bytes, and what could not be exported. The other tables repeat those files. */
function readFolder(parts: readonly FolderPart[]): object {
  const read = (path: RegExp): string[] =>
    parts.flatMap(({ line, content = "" }) =>
      path.test(JSON.parse(line).path) ? String(Buffer.from(content, "base64")) : [],
    );
  const records = read(/\/records\/.*\.json$/).map((text) => {
    const { versions: _, values, erasures, images, ...views } = JSON.parse(text);
    return {
      ...views,
      values: new Set(values.map(({ field, value }: Record<string, string>) => `${field} = ${value}`)),
      erasures: erasures.length,
      images: images.map(({ file, ...image }: Record<string, unknown>) => ({ ...image, hasFile: Boolean(file) })),
    };
  });
  return { records, problems: new Set(read(/problems\.csv$/)) };
}

function withoutSource(value: unknown): unknown {
  if (typeof value !== "object" || value === null || value instanceof Set) return value;
  if (Array.isArray(value))
    return value.filter((item) => !sourceSteps.includes(item?.step ?? item?.name)).map(withoutSource);
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, withoutSource(member)]));
}

function toReadable(question: string, answer: unknown): unknown {
  if (answer instanceof Uint8Array) return readParagraphs(answer);
  if (question.endsWith("/folder")) return withoutSource(readFolder(answer as FolderPart[]));
  // The step that brought a document also says how it stands, so only its name is taken out.
  if (question.endsWith("/document"))
    return JSON.parse(JSON.stringify(answer), (key, value) =>
      key === "name" && sourceSteps.includes(value) ? "source" : value,
    );
  return withoutSource(answer);
}

export const toReadableAnswers = (answers: Answers): Answers =>
  Object.fromEntries(Object.entries(answers).map(([question, answer]) => [question, toReadable(question, answer)]));
