/** `attestry register documents`, `ask`: an application's documents in the vault, and an examiner's request for more. */
import { readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { maxDocumentBytes, type RegisterClient } from "@attestry/core/client";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { checkText, parseWholeNumber } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { addReaderKeyOptions, connectReader, type ReadingOptions } from "./party-session.ts";
import { addRegisterOptions } from "./register-client.ts";

interface DocumentsOptions extends ReadingOptions {
  readonly add?: readonly string[];
  readonly out?: string;
}

interface ApplicationDocument {
  readonly name: string;
  readonly content: Uint8Array;
}

export function parseApplicationNumber(text: unknown): number {
  return parseWholeNumber(text as string, "<application>", 1, 999_999_999_999_999);
}

export function addDocuments(command: Command): void {
  const addApplicationCommand = (name: string): Command =>
    addReaderKeyOptions(
      addAdministratorOptions(addRegisterOptions(command.command(name)).argument("<application>", "its number")),
    );
  const documentsCommand = addApplicationCommand("documents");
  documentsCommand.description(
    "Lists, adds or saves an application's documents, which are stored files. Their sender, registrars, auditors and " +
      "the officials who decide can read them; each reading is in the custody record.",
  );
  documentsCommand.option("--add <file...>", "store these files with the application, at most 20 MiB each");
  documentsCommand.option("--out <folder>", "save the documents that you may read there");
  addExamplesHelp(documentsCommand, {
    "attestry register documents land 17 --out case-17 --key officer.pem": "the examiner reads them",
    "attestry register documents land 17 --add survey.pdf --key buyer.pem": "a party answers a request for more",
  });
  setAction<DocumentsOptions>(documentsCommand, ({ output }, options, register, application) =>
    showDocuments(register as string, parseApplicationNumber(application), options, output),
  );

  const askCommand = addApplicationCommand("ask");
  askCommand.description(
    "Asks an application's parties for more, without refusing it: as a registrar, or with the --key of an official who decides it.",
  );
  askCommand.requiredOption("--for <text>", "what is needed; only the parties and the officers see it");
  addExamplesHelp(askCommand, {
    'attestry register ask land 18 --for "the certified survey" --key officer.pem':
      "the applicant sees what is missing",
  });
  setAction<ReadingOptions & { readonly for: string }>(
    askCommand,
    async ({ output }, options, register, application) => {
      checkText("--for", options.for);
      const number = parseApplicationNumber(application);
      output.printJson(await (await connectReader(options, output)).ask(register as string, number, options.for));
      output.line(`Asked. Application ${number} keeps its place, and its deadline. A party answers with:`);
      output.line(`  attestry register documents ${sanitize(register as string)} ${number} --add FILE --key KEY.pem`);
      return 0;
    },
  );
}

/**
 * Reads the files. Call it before anything is sent, so that an unusable file stops the command early.
 * @throws USAGE_FILE
 */
export function readDocuments(paths: readonly string[]): ApplicationDocument[] {
  return paths.map((path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isFile() && stats.size > 0 && stats.size <= maxDocumentBytes)
      return { name: basename(path), content: readFileSync(path) };
    throw new AttestryError("USAGE_FILE", `${path} cannot be stored: a document is a file of 1 byte to 20 MiB.`);
  });
}

export async function storeDocuments(
  client: RegisterClient,
  register: string,
  application: number,
  documents: readonly ApplicationDocument[],
): Promise<void> {
  for (const { name, content } of documents) await client.addDocument(register, application, content, name);
}

async function showDocuments(
  register: string,
  number: number,
  options: DocumentsOptions,
  output: Output,
): Promise<ExitCode> {
  const newDocuments = readDocuments(options.add ?? []);
  const client = await connectReader(options, output);
  await storeDocuments(client, register, number, newDocuments);
  const { out } = options;
  const documents = (await client.documents(register, number)).map((document, _, all) => {
    const { sha256, name = "document", state } = document;
    // The sender chose the name, so it is sanitized. The hash prefix distinguishes two files of the same name.
    // Eight digits can be matched by trying, and a later file must not take a signed one's place.
    const isAmbiguous = all.some((other) => other !== document && other.sha256.startsWith(sha256.slice(0, 8)));
    const safeName = `${isAmbiguous ? sha256 : sha256.slice(0, 8)}-${name.replace(/[^\p{L}\p{N}. _-]/gu, "_").slice(-60)}`;
    return { ...document, file: out === undefined || state !== "readable" ? undefined : join(out, safeName) };
  });
  await saveDocuments(documents, (hash) => client.readDocument(register, number, hash));
  for (const { file, name = "document", state, size, addedAt, signed, isStepWithheld } of documents) {
    const placeholder = state === "erased" ? "(erased)" : "(not shown to you)";
    const label = state === "readable" ? (file ?? name) : placeholder;
    const unsignedText = isStepWithheld ? "the change is not shown to you" : "added later";
    output.line(
      sanitize(
        `${label}  ${size} bytes, ${formatZonedTime(addedAt)}, ${signed ? "signed with the change" : unsignedText}`,
      ),
    );
  }
  output.printJson({ documents });
  if (documents.length === 0)
    output.line(newDocuments.length > 0 ? "Stored." : "There are no documents that you may see.");
  return 0;
}

/** Writes no file until all have been read, and so checked. */
async function saveDocuments(
  documents: readonly { readonly sha256: string; readonly file: string | undefined }[],
  read: (hash: string) => Promise<Uint8Array>,
): Promise<void> {
  const contents = new Map<string, Uint8Array>();
  for (const { file, sha256 } of documents) if (file !== undefined) contents.set(file, await read(sha256));
  for (const [file, content] of contents) writeFileAtomic(file, content);
}
