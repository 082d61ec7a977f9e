/** PDFs of several producers, each sealed once without a signature and once with one. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseZip } from "../../core/src/document/parse-zip.ts";
import { testZip } from "../../core/test-kit/containers.ts";
import { filledForm } from "../../core/test-kit/pdf.ts";
import { createExtract } from "../../notary/src/pdf/extract.ts";
import { findAddOn } from "../../platform/src/system/add-ons.ts";
import { startCertificateAuthority } from "../../platform/test-kit/certificate-authority.ts";
import { builtInNames, extractOf, furtherNames } from "../test-kit/names.ts";
import { attestry, startNotary } from "./notary.ts";
import { printed, run } from "./processes.ts";
import { type CommandOf, installed } from "./tools.ts";

/**
 * Paths of the test PDFs. The files in the three folders have the same names, except for the notary's own documents.
 */
export interface SealedPdfs {
  readonly originals: string;
  /** The folder of PDFs that are sealed with the proof only. */
  readonly sealed: string;
  /** The folder of PDFs that were sealed with a PAdES signature and a printed address, and then refreshed. */
  readonly signed: string;
  /** A copy of a signed PDF in which a byte of the original was changed. */
  readonly changed: string;
  /** An ASiC-E container, and a copy in which a file was changed. */
  readonly containers: readonly [whole: string, changed: string];
  /** PEM files with the root certificates of the agency, the time stamp authority, and a judge who signed some PDFs. */
  readonly roots: readonly string[];
}

export const portal = "https://deeds.example.gov";
export const subject = "2026-004711";

const pdfA1 = 'pdf:writer_pdf_Export:{"SelectPdfVersion":{"type":"long","value":"1"}}';

/** Shell commands by producer. Each writes NAME.pdf if that producer is installed. */
const producers: Readonly<Record<string, string>> = {
  chromium: "chromium --headless --no-sandbox --user-data-dir=../chromium --print-to-pdf=chromium.pdf ../deed.html",
  libreoffice: `soffice -env:UserInstallation=file://WORK/libreoffice --convert-to ${pdfA1} ../libreoffice.txt`,
  cairo: "pdftocairo -pdf scan.pdf cairo.pdf",
  linearized: "qpdf --linearize --object-streams=generate --rotate=90 scan.pdf linearized.pdf",
  encrypted: "qpdf --encrypt  owner 256 -- scan.pdf encrypted.pdf",
};

/** @param python Returns the command line that runs a script in python/. */
export async function sealPdfs(python: CommandOf, work: string): Promise<SealedPdfs> {
  const at = (name: string): string => join(work, name);
  const originals = at("originals");
  const sealed = at("sealed");
  const signed = at("signed");
  await produce(python, work, originals);
  await using stack = new AsyncDisposableStack();
  const ca = await startCertificateAuthority({ after: (clean) => stack.defer(clean) }, work);
  const rsa = await ca.certify("Register of Deeds", { kind: "RSA 2048" });
  const p256 = await ca.certify("Land Office", { kind: "P-256", revocation: "ocsp" });
  const p384 = await ca.certify("Clerk of Court", { kind: "P-384" });
  const notary = stack.adopt(
    await startNotary(at("data"), undefined, p256.options),
    async (one) => void (await one.stop()),
  );
  const command = (...words: string[]) => run([attestry, ...words, "--server", notary.url, "--data", at("data")]);
  async function seal(refused: string, ...words: string[]): Promise<void> {
    const { stderr } = await command("seal", ...words, "--subject", subject, "--add-page");
    const expectedRefusals = new RegExp(
      `^attestry: \\S+(${refused})\\.pdf was not sealed\\. (?:[^.]*\\1|It is signed, and its links).*\\n`,
      "gm",
    );
    const others = stderr.replaceAll(expectedRefusals, "");
    if (others !== "" || !stderr.includes("certified")) throw new Error(stderr || "a certified PDF was sealed");
  }

  await seal("certified", originals, "--out", sealed);
  await seal(
    "certified|encrypted|signed-direct",
    originals,
    "--out",
    signed,
    ...rsa.options,
    "--print-address",
    portal,
  );
  printed(await command("seal", join(originals, "scan.pdf"), "--out", join(signed, "own-p384.pdf"), ...p384.options));
  writeFileSync(at("land.csv"), "number,holder,share,parcel,area\n4711,Nguyễn Thị Hồng,1,P1,660\n");
  printed(await command("register", "import", "land", at("land.csv")));
  printed(await command("register", "extract", "land", "4711", "--out", at("extract.pdf")));
  copyFileSync(at("extract.pdf"), join(signed, "own-extract.pdf"));
  for (const language of ["en", "es"]) {
    const response = await fetch(`${notary.url}/v1/entries/0/certificate.pdf?lang=${language}`);
    writeFileSync(join(signed, `own-certificate-${language}.pdf`), await response.bytes());
  }
  printed(await command("proof", "refresh", signed, "--force"));
  printed(await run([attestry, "verify", sealed, signed, "--offline", "--data", at("data")]));

  const scan = readFileSync(join(signed, "scan.pdf"));
  const inPicture = scan.indexOf("endstream") - 100;
  writeFileSync(at("changed.pdf"), scan.with(inPicture, (scan[inPicture] ?? 0) ^ 1));
  writeFileSync(at("Peña 2.tiff"), "II* plat of 12 acres");
  printed(await command("notarize", at("Peña 2.tiff")));
  const containers = [at("plat.asice"), at("changed.asice")] as const;
  printed(
    await command("container", at("Peña 2.tiff"), join(sealed, "scan.pdf"), "--out", containers[0], ...rsa.options),
  );
  const edited = await Array.fromAsync(
    parseZip(readFileSync(containers[0])),
    async ({ name, read }) => [name, name.endsWith(".tiff") ? "II* plat of 13 acres" : await read()] as const,
  );
  writeFileSync(containers[1], testZip(edited));
  const stamping = await (await fetch(`${notary.url}/tsa/certificates`)).text();
  writeFileSync(at("tsa-root.pem"), stamping.slice(stamping.lastIndexOf("-----BEGIN")));
  const roots = [at("judge.pem"), ca.rootFile, at("tsa-root.pem")];
  return { originals, sealed, signed, changed: at("changed.pdf"), containers, roots };
}

export function filesIn(folder: string, names: RegExp = /\.pdf$/): string[] {
  return readdirSync(folder).flatMap((name) => (names.test(name) ? [join(folder, name)] : []));
}

async function produce(python: CommandOf, work: string, cwd: string): Promise<void> {
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(work, "deed.html"), "<h1>Warranty Deed</h1><p>For the sum of $250,000.</p>");
  writeFileSync(join(work, "libreoffice.txt"), "Warranty Deed\nFor the sum of $250,000.\n");
  printed(await run([...python("signed_pdfs.py"), "make", join(work, "judge.pem")], { cwd }));
  const names = [...builtInNames, ...(findAddOn("fonts", "harfbuzzjs") === undefined ? [] : furtherNames)];
  writeFileSync(join(cwd, "names.pdf"), await createExtract(extractOf(names)));
  writeFileSync(join(cwd, "hybrid-form.pdf"), filledForm("A. Moreau"));
  for (const [name, line] of Object.entries(producers)) {
    const argv = line.split(" ").map((word) => word.replace("WORK", work));
    if ("missing" in (await installed(argv[0] ?? ""))) console.error(`interop: no ${name}.pdf: ${argv[0]} is missing`);
    else printed(await run(argv, { cwd }));
  }
}
