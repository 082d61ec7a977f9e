/** Seals PDFs of several producers, and has others' readers and validators look at the results. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attestry } from "./notary.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import type { Scene } from "./scene.ts";
import { type CommandOf, pinned, pinnedByMaven, type Toolset } from "./tools.ts";

/** Each writes NAME.pdf, if it is installed. */
const producers: Readonly<Record<string, string>> = {
  chromium: "chromium --headless --no-sandbox --user-data-dir=../chromium --print-to-pdf=chromium.pdf ../deed.html",
  libreoffice: "soffice -env:UserInstallation=file://WORK/libreoffice --convert-to pdf ../libreoffice.txt",
  cairo: "pdftocairo -pdf scan.pdf cairo.pdf",
  linearized: "qpdf --linearize --object-streams=generate scan.pdf linearized.pdf",
  encrypted: "qpdf --encrypt  owner 256 -- scan.pdf encrypted.pdf",
};

export async function checkSealedPdfs(
  report: Report,
  { python, java }: Record<"python" | "java", Toolset>,
  { notary, work, issuers }: Pick<Scene, "notary" | "work"> & { issuers: Pick<Scene["issuers"], "ES256"> },
): Promise<void> {
  const [originals, sealed] = [join(work, "originals"), join(work, "sealed")];
  const options = ["--key", issuers.ES256.privateKey, "--server", notary.url, "--data", join(work, "data")];
  const signed = ["signed.pdf", "signed-streams.pdf"].map((name) => join(sealed, name));
  const pyHanko = pinned("pyHanko");

  await report.check(pyHanko, "signatures survive a seal; a certified PDF is refused", python, async (commandOf) => {
    await produce(commandOf, work, originals);
    const { stderr } = await run([attestry, "seal", originals, "--out", sealed, ...options]);
    if (!/^attestry: \S+certified\.pdf was not sealed\. Its signer has certified it[^\n]+\n$/.test(stderr))
      throw new Error(stderr);
    printed(await run([attestry, "verify", sealed, "--offline", "--data", join(work, "data")]));
    return printed(await run([...commandOf("signed_pdfs.py"), "check", join(work, "judge.pem"), ...signed]));
  });
  const needs = (tools: Toolset): Toolset => (existsSync(sealed) ? tools : { missing: "no PDFs were sealed" });
  const dss = `EU DSS ${pinnedByMaven("dss-pades-pdfbox")}`;
  await report.check(dss, "signatures survive a seal", needs(java), async (commandOf) =>
    printed(await run([...commandOf("ValidateSignatures"), join(work, "judge.pem"), ...signed])),
  );
  await report.check("pdfsig", "signatures survive a seal", needs(await installed("pdfsig")), async () => {
    for (const file of signed) {
      const said = printed(await run(["pdfsig", "-nocert", file]));
      if (!said.includes("Signature is Valid.")) throw new Error(said);
    }
    return `${signed.length} files`;
  });
  await report.check("qpdf", "sealed PDFs are well formed", needs(await installed("qpdf")), async () => {
    for (const name of readdirSync(sealed)) printed(await run(["qpdf", "--check", join(sealed, name)]));
    return readdirSync(sealed).join(", ");
  });
  await report.check("pdftoppm", "a seal changes no pixel", needs(await installed("pdftoppm")), async () => {
    const pixels = async (file: string): Promise<string> => printed(await run(["pdftoppm", "-r", "40", "-gray", file]));
    for (const name of readdirSync(sealed))
      if ((await pixels(join(sealed, name))) !== (await pixels(join(originals, name)))) throw new Error(name);
    return readdirSync(sealed).join(", ");
  });
}

async function produce(commandOf: CommandOf, work: string, cwd: string): Promise<void> {
  mkdirSync(cwd);
  writeFileSync(join(work, "deed.html"), "<h1>Warranty Deed</h1><p>For the sum of $250,000.</p>");
  writeFileSync(join(work, "libreoffice.txt"), "Warranty Deed\nFor the sum of $250,000.\n");
  printed(await run([...commandOf("signed_pdfs.py"), "make", join(work, "judge.pem")], { cwd }));
  for (const [name, line] of Object.entries(producers)) {
    const argv = line.split(" ").map((word) => word.replace("WORK", work));
    if ("missing" in (await installed(argv[0] ?? ""))) console.error(`interop: no ${name}.pdf: ${argv[0]} is missing`);
    else printed(await run(argv, { cwd }));
  }
}

async function installed(program: string): Promise<Toolset> {
  const { code } = await run(["sh", "-c", 'command -v "$0"', program]);
  return code === 0 ? { commandOf: () => [program] } : { missing: `${program} is not installed` };
}
