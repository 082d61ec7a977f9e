/**
 * Checks sealed PDFs with third-party validators and readers. The Python and Java validators are started once, for all
 * files.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { filesIn, portal, type SealedPdfs, sealPdfs, subject } from "./pdfs.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { type CommandOf, installed, pinned, pinnedByMaven, type Toolset } from "./tools.ts";

type Look = (pdfs: SealedPdfs, commandOf: CommandOf) => Promise<string>;

/** The originals that a judge has signed. */
const byJudge = /^signed/;

export async function checkSealedPdfs(
  report: Report,
  { python, java }: Record<"python" | "java", Toolset>,
  work: string,
): Promise<void> {
  let pdfs: SealedPdfs | undefined;
  await report.check(
    "several producers",
    "their PDFs are sealed and verify; a certified one is refused",
    python,
    async (commandOf) => {
      pdfs = await sealPdfs(commandOf, join(work, "pdfs"));
      return namesOf(filesIn(pdfs.sealed));
    },
  );
  const check = (tool: string, what: string, tools: Toolset, look: Look): Promise<void> =>
    report.check(tool, what, pdfs ? tools : { missing: "no PDFs were sealed" }, (commandOf) =>
      look(pdfs as SealedPdfs, commandOf),
    );
  await check(pinned("pyHanko"), "our signatures are valid offline, and earlier ones stay so", python, askPyHanko);
  await check(
    `EU DSS ${pinnedByMaven("dss-pades-pdfbox")}`,
    "ours are PAdES B-LTA, and earlier ones stay valid",
    java,
    askDss,
  );
  await check(`EU DSS ${pinnedByMaven("dss-asic-cades")}`, "accepts our ASiC-E container", java, askDssOfContainers);
  await check(`veraPDF ${pinnedByMaven("validation-model")}`, "PDF/A and PDF/UA are kept", java, askVeraPdf);
  await check("pdfsig", "all signatures are valid", await installed("pdfsig"), askPdfsig);
  await check("qpdf", "sealed PDFs are well formed", await installed("qpdf"), async ({ sealed, signed }) => {
    const files = [...filesIn(sealed), ...filesIn(signed)];
    for (const file of files) printed(await run(["qpdf", "--check", file]));
    return `${files.length} files`;
  });
  await check("pdftoppm", "a seal changes no pixel of a page", await installed("pdftoppm"), comparePixels);
  await check("zbarimg", "reads the printed address at 150 dpi", await installed("zbarimg"), scanAddresses);
}

function namesOf(files: readonly string[]): string {
  return files.map((file) => basename(file)).join(", ");
}

/**
 * The verdicts that a validator should print for each file, where `ours` and `judges` are its words for a valid
 * signature by the agency and by the judge.
 */
function expectedOf({ sealed, signed }: SealedPdfs, words: { ours: string; judges: string }): [string, string][] {
  const earlier = (file: string): string => (byJudge.test(basename(file)) ? `${words.judges} ` : "");
  return [
    ...filesIn(sealed, byJudge).map((file): [string, string] => [file, words.judges]),
    ...filesIn(signed).map((file): [string, string] => [file, earlier(file) + words.ours]),
  ];
}

/**
 * Runs a validator that prints `FILE: VERDICT` for each file.
 * @param expected each file with its verdict; a verdict that ends in "…" is matched as a prefix
 */
async function ask(command: readonly string[], expected: readonly (readonly [string, string])[]): Promise<void> {
  const lines = printed(await run([...command, ...expected.map(([file]) => file)])).split("\n");
  const wrong = expected.flatMap(([file, verdict]) => {
    const line = lines.find((one) => one.startsWith(`${file}: `)) ?? `${file}: no verdict`;
    const said = line.slice(file.length + 2);
    return (verdict.endsWith("…") ? said.startsWith(verdict.slice(0, -1)) : said === verdict)
      ? []
      : [`${line} (expected: ${verdict})`];
  });
  if (wrong.length > 0) throw new Error(wrong.join("\n"));
}

const askPyHanko: Look = async (pdfs, commandOf) => {
  const expected = expectedOf(pdfs, { ours: "valid stamped", judges: "valid" });
  await ask([...commandOf("signed_pdfs.py"), "check", pdfs.roots.join(",")], [...expected, [pdfs.changed, "INVALID…"]]);
  return `${expected.length} files, without the seal's comments; one with a changed byte is refused`;
};

const askDss: Look = async (pdfs, commandOf) => {
  const expected = expectedOf(pdfs, { ours: "LTA PASSED PASSED", judges: "valid" });
  await ask([...commandOf("ValidateSignatures"), pdfs.roots.join(",")], [...expected, [pdfs.changed, "TOTAL_FAILED…"]]);
  return `${expected.length} files, without a warning; one with a changed byte is refused`;
};

const askDssOfContainers: Look = async ({ containers: [whole, changed], roots }, commandOf) => {
  const expected = [
    [whole, "CAdES_BASELINE_LT PASSED"],
    [changed, "TOTAL_FAILED…"],
  ] as const;
  await ask([...commandOf("ValidateSignatures"), roots.join(",")], expected);
  return "CAdES B-LT, without a warning; one with a changed file is refused";
};

const askVeraPdf: Look = async ({ originals, sealed, signed }, commandOf) => {
  const untagged = join(originals, "../untagged.pdf");
  writeFileSync(
    untagged,
    readFileSync(join(sealed, "names.pdf"), "latin1").replace("/Marked true", "/Marked null"),
    "latin1",
  );
  const tagged = [sealed, signed].flatMap((folder) => filesIn(folder, /^(names|own-extract|own-certificate)/));
  const older = [sealed, signed].flatMap((folder) => filesIn(folder, /^libreoffice/));
  await ask(commandOf("ValidatePdf"), [
    ...tagged.map((file) => [file, "2a ua1"] as const),
    ...older.map((file) => [file, "1b"] as const),
    [untagged, "2a fails 6.7.2.2 ua1 fails 6.2"],
  ]);
  return `${namesOf([...tagged, ...older])}; a copy that is not marked as tagged is refused`;
};

const askPdfsig: Look = async (pdfs) => {
  const expected = expectedOf(pdfs, { ours: "valid", judges: "valid" });
  for (const [file, verdict] of [...expected, [pdfs.changed, "Digest Mismatch."] as const]) {
    // Poppler 22 cannot check the time stamp of a document, so only signatures are compared.
    const { stdout } = await run(["pdfsig", "-nocert", file]);
    const found = [...stdout.matchAll(/ETSI\.CAdES\.detached[^#]*?Signature Validation: (.*)/g)];
    if (found.map(([, said]) => (said === "Signature is Valid." ? "valid" : said)).join(" ") !== verdict)
      throw new Error(`${file}: ${stdout}`);
  }
  return `${expected.length} files; one with a changed byte is refused`;
};

/** A printed address makes a page taller, so only a fixed area at the top left of the first page is compared. */
const comparePixels: Look = async ({ originals, sealed, signed }) => {
  const area = ["-cropbox", "-r", "36", "-gray", "-l", "1", "-W", "300", "-H", "300"];
  const pixels = async (file: string): Promise<Buffer> => {
    printed(await run(["pdftoppm", ...area, "-singlefile", file, join(originals, "../page")]));
    return readFileSync(join(originals, "../page.pgm"));
  };
  for (const file of filesIn(sealed)) {
    const original = await pixels(join(originals, basename(file)));
    const withAddress = join(signed, basename(file));
    for (const copy of [file, ...(existsSync(withAddress) ? [withAddress] : [])])
      if (!original.equals(await pixels(copy))) throw new Error(copy);
  }
  return namesOf(filesIn(sealed));
};

const scanAddresses: Look = async ({ originals, signed }) => {
  const page = join(originals, "../page");
  const files = filesIn(signed, /^(?!signed|own-)/);
  for (const file of files) {
    printed(await run(["pdftoppm", "-r", "150", "-gray", "-singlefile", file, page]));
    const found = printed(
      await run(["zbarimg", "--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", `${page}.pgm`]),
    );
    if (!found.split("\n").includes(`${portal}/search?subject=${subject}`)) throw new Error(`${file}: ${found}`);
  }
  return namesOf(files);
};
