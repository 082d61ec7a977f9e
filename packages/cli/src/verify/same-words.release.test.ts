/** What the judge knows beside a verdict reaches the reader: on the verify page in both languages, and from the command. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8, sealPdf, sha256 } from "@attestry/core";
import { testMail, testZip } from "../../../core/test-kit/containers.ts";
import { openOffice } from "../../../core/test-kit/content-vectors/office.ts";
import { craftZip, unicodePathField } from "../../../core/test-kit/crafted-zip.ts";
import { laterStatementSample, statementSample } from "../../../core/test-kit/later-formats/proof-samples.ts";
import { pdfWithAttachments } from "../../../core/test-kit/pdf.ts";
import { builtPortal, checkNoSideways, look, screenshot, widths } from "../../../portal/test-kit/browser.ts";
import { officeAt, paper, secretArea, startInstruments } from "../../../registers/test-kit/counter.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { now } from "../../../server/test-kit/notary.ts";
import { befall, type Made, register, sealed, stamped } from "../../test-kit/exhibits.ts";
import { drop, noPlaces, openReader, type Reader, save } from "../../test-kit/places.ts";
import { run } from "../../test-kit/program.ts";

interface Texts {
  readonly en: RegExp;
  readonly es: RegExp;
  readonly command: RegExp;
}

async function expectTexts(
  title: string,
  file: Pick<Made, "name" | "bytes" | "proof">,
  texts: Texts,
  reader: Reader,
): Promise<void> {
  const { page, server, trust, home } = reader;
  const readPage = async (): Promise<string> => (await page.locator(".verify").innerText()).replaceAll(/\s+/g, " ");
  await drop(file, reader);
  assert.match(await readPage(), texts.en);
  await look(page, `verify-${title}-en`);

  await page.locator(".site-header__languages [lang=es]").click();
  await page.getByRole("heading", { name: "Comprobar un documento" }).waitFor();
  assert.match(await readPage(), texts.es);
  await page.setViewportSize(widths.phone);
  await checkNoSideways(page);
  await screenshot(page, `verify-${title}-es`);
  await page.setViewportSize(widths.desktop);
  await page.locator(".site-header__languages [lang=en]").click();
  await page.getByRole("heading", { name: "Check a document" }).waitFor();

  save(file, reader);
  const { stdout, stderr } = await run(["verify", file.name, "--server", server.url, "--trust", trust], { home });
  assert.match(`${stdout} ${stderr}`.replaceAll(/\s+/g, " "), texts.command);
}

test("the page and the command say the same", { skip: noPlaces }, async (t) => {
  const server = await startVaultServer(t, { portal: await builtPortal(), agency: { name: "Kent County" } });
  const stage = { server, now, fate: "good" } as const;
  const counter = officeAt(server.url, await startInstruments(server));
  const record = async (file: Uint8Array, more = {}) =>
    (await counter.record(file, "deed", "WREN", "LARK", more)).number;
  const copyOf = async (file: Uint8Array, more = {}) => counter.clerk.paper(await record(file, more), "certified-copy");
  const copy = await copyOf(await paper("Certified extract: no mortgages"));
  const reader = await openReader(t, stage);

  await t.test("a copy is called so in the first line, also inside another file", async () => {
    await expectTexts(
      "copy",
      { name: "copy.pdf", bytes: copy },
      {
        en: /Verified as a copy Kent County’s copy of instrument \d{4}-000001\. Unchanged\. On record\. Recording does not prove ownership or validity\..* Record number \d{4}-000001/,
        es: /Verificado como copia Copia del documento \d{4}-000001, hecha por Kent County\. Sin cambios\. Inscrito\./,
        command: /verified.*?\. Kent County's copy of instrument \d{4}-000001\. Kent County did not write it\./,
      },
      reader,
    );
    await expectTexts(
      "attached-copy",
      { name: "motion.pdf", bytes: pdfWithAttachments([["copy.pdf", copy]]) },
      {
        en: /copy\.pdf: Verified as a copy/,
        es: /copy\.pdf: Verificado como copia/,
        command: /"copy\.pdf" is verified.* Kent County's copy of instrument/,
      },
      reader,
    );
  });

  await t.test("a claim that was outranked is a note", async () => {
    const deed = { name: "deed.pdf", bytes: await paper("Deed") };
    await record(deed.bytes);
    const entry = await register(stage, await server.issuer.statement({ digest: sha256(deed.bytes) }));
    await befall({ ...stage, fate: "revoked" }, [{ entry }]);
    await expectTexts(
      "lesser-entry",
      deed,
      {
        en: /Disputed: recorded, but another signer revoked or replaced it.* by order/,
        es: /En disputa: inscrito, pero otro firmante lo revocó o sustituyó.* by order/,
        command:
          /genuine, but DISPUTED.* did not issue the file.* also registered this file.*"by order"\. That does not undo/,
      },
      reader,
    );
    await expectTexts(
      "lesser-step",
      { ...deed, proof: entry },
      {
        en: /Revoked\. .* A register has this file too\. Registered on record \d{4}-\d+/,
        es: /Revocado\. .* Un registro también tiene este archivo\. Consta en la inscripción \d{4}-\d+/,
        command: /REVOKED.* A register has this file too\. Registered on instruments \d{4}-\d+/,
      },
      reader,
    );
  });

  await t.test("'not found' says that closed records are not shown", async () => {
    const bytes = await paper("Deed", "a victim's address");
    await record(bytes, { hidden: [secretArea] });
    await expectTexts(
      "closed",
      { name: "closed.pdf", bytes },
      {
        en: /Not found\. .* shows no public record/,
        es: /No encontrado\. .* no muestra ninguna entrada pública/,
        command: /not found\. .* fully or partly closed to the public are not shown/,
      },
      reader,
    );
  });

  await t.test("a copy says if its original could not be asked about", async () => {
    const permit = await paper("Permit of another county", "secret");
    const bytes = await copyOf(sealPdf(permit, await openOffice().notarize(permit)), { hidden: [secretArea] });
    await expectTexts(
      "unchecked-source",
      { name: "permit.pdf", bytes },
      {
        en: /copy of a certified document\. This page could not check whether the original was revoked/,
        es: /copia de un documento certificado\. No se pudo preguntar si fue revocado/,
        command: /copy or certificate of another document, and whether that was revoked could not be asked/,
      },
      reader,
    );
  });

  await t.test("a good stamp does not hide that the seal below it is forged", async () => {
    const forged = await sealed({ ...stage, fate: "altered" });
    await expectTexts(
      "forged-seal",
      await sealed(stage, stamped(forged.bytes)),
      {
        en: /Verified .* an earlier proof that is damaged or forged/,
        es: /Verificado .* una prueba anterior dañada o falsificada/,
        command: /verified.* an earlier seal that is damaged or forged/,
      },
      reader,
    );
  });

  await t.test("what gets no verdict in an archive or mail is listed", async () => {
    const zip = testZip([
      ["copy.pdf", copy],
      [".DS_Store", "\0\0\0\x01Bud1"],
    ]);
    await expectTexts(
      "skipped-zip",
      { name: "papers.zip", bytes: zip },
      {
        en: /Verified as a copy copy\.pdf .*Not checked A system file or temporary file: \.DS_Store/,
        es: /Verificado como copia copy\.pdf .*Sin comprobar Un archivo del sistema .*: \.DS_Store/,
        command: /papers\.zip\/\.DS_Store is skipped \(system_file\)/,
      },
      reader,
    );
    await expectTexts(
      "skipped-mail",
      { name: "letter.eml", bytes: testMail([["copy.pdf", copy]]) },
      {
        en: /Not checked The email’s text Details/,
        es: /Sin comprobar El texto del correo/,
        command: /is skipped \(mail_text\)/,
      },
      reader,
    );
    const twoNames = craftZip([{ name: "a.txt", content: "a", extra: unicodePathField("a.txt", "b.txt") }]);
    await expectTexts(
      "ambiguous-zip",
      { name: "two.zip", bytes: twoNames },
      {
        en: /not opened, because different programs could unpack different files from it\. Ask for a new archive/,
        es: /distintos programas podrían extraer archivos distintos/,
        command: /not opened\. .* Ask its sender for a new archive/,
      },
      reader,
    );
  });

  await t.test("what is too new asks for a newer verifier, whatever else is missing", async (t) => {
    const trust = { ...openOffice().trust, operators: undefined, maxStatusAge: 3600 };
    const laterReader = await openReader(t, stage, trust);
    for (const [title, makeSample] of Object.entries({
      statement: statementSample,
      revocation: laterStatementSample,
    })) {
      const { content = encodeUtf8(""), proof = assert.fail() } = await makeSample({
        signed: "critical",
        shown: "critical",
      });
      await expectTexts(
        `too-new-${title}`,
        { name: "deed.txt", bytes: content, proof },
        {
          en: /This proof is too new for this page\. .* Reload, or check it on the issuing agency’s site/,
          es: /Esta página es demasiado antigua\. .* Recargue la página/,
          command: /cannot tell yet\. .*Get a newer verifier/,
        },
        laterReader,
      );
    }
  });
});
