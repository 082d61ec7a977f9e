/** `attestry register templates`, `new`, `profile`: starts a register from a template, and changes its profile. */
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, encodeUtf8 } from "@attestry/core";
import type { CertificateDraft, RegisterClient, RegisterTemplate } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  checkProfile,
  listProfileFields,
  type Profile,
  parseProfile,
  privacyOf,
  profileLabelOf,
  renameRules,
} from "@attestry/core/internal/register";
import { parseRules, type Rules } from "@attestry/core/register";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { readText } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import {
  addNotaryOptions,
  addRegisterOptions,
  createReaderClient,
  createRoleClient,
  type RegisterOptions,
} from "./register-client.ts";
import { adminTokenDescription } from "./rules-command.ts";

interface Options extends RegisterOptions {
  readonly out?: string;
  readonly propose?: string;
  readonly template?: string;
  readonly from?: string;
  readonly preview?: string;
  readonly kind?: string;
  readonly lang: "en" | "es";
}

type RegisterFiles = { readonly rules: string; readonly profile: string };

const isOffered = ({ renamedTo }: RegisterTemplate): boolean => renamedTo === undefined;

export function addProfiles(command: Command): void {
  const templatesCommand = addAdministratorOptions(addNotaryOptions(command.command("templates"))).description(
    "Lists the templates that a register can start from.",
  );
  addExamplesHelp(templatesCommand, {
    "attestry register templates": "their names and change types",
  });
  setAction<Options>(templatesCommand, async ({ output }, options) => {
    const templates = (await createReaderClient(options).templates()).filter(isOffered).map(({ name, rules }) => {
      const { title, steps } = parseRules(rules);
      return { name, title, steps: Object.keys(steps) };
    });
    output.printJson({ templates });
    for (const { name, title, steps } of templates)
      output.line(sanitize(`${name.padEnd(14)} ${title}, ${steps.length} change types`));
    return 0;
  });

  const newCommand = addAdministratorOptions(addRegisterOptions(command.command("new")));
  newCommand.description(
    "Creates a register from a template, or from a folder with its rules.json and profile.json. Requires an administrator.",
  );
  newCommand.option("--template <name>", "start from this template (default: the one with the register's name)");
  newCommand.addOption(
    new Option("--from <folder>", "take the two files from this folder").conflicts(["template", "out"]),
  );
  newCommand.option("--out <folder>", "create nothing; write the two files there, for editing");
  addPreviewOptions(newCommand);
  addExamplesHelp(newCommand, {
    "attestry register new deaths": "a register of deaths, from the unchanged template",
    "attestry register new dogs --template licenses --out dogs": "files to adapt",
    "attestry register new dogs --from dogs --preview specimen.pdf": "checks them, and shows the certificate",
    "attestry register new dogs --from dogs": "creates the register",
  });
  setAction<Options>(newCommand, ({ output }, options, register) => makeRegister(register as string, options, output));

  const profileCommand = addAdministratorOptions(addRegisterOptions(command.command("profile")));
  profileCommand.description(
    "Shows a register's profile: its labels, layouts and fees. A new one needs no approvals, and cancels no application.",
  );
  profileCommand.option("--out <file>", "write the profile there, for editing");
  profileCommand.addOption(
    new Option("--propose <file>", "use this profile from now on; requires an administrator").conflicts("out"),
  );
  addPreviewOptions(profileCommand);
  addExamplesHelp(profileCommand, {
    "attestry register profile births": "its fields, and who reads each",
    "attestry register profile births --out profile.json": "the profile, for editing",
    "attestry register profile births --propose profile.json --preview specimen.pdf": "only shows its certificate",
    "attestry register profile births --propose profile.json": "uses it",
  });
  setAction<Options>(profileCommand, ({ output }, options, register) =>
    changeProfile(register as string, options, output),
  );
}

function addPreviewOptions(command: Command): Command {
  return command
    .option("--preview <pdf>", "change nothing; write a specimen of the certificate or the stamp there")
    .option("--kind <name>", "the specimen's kind of certificate (default: the first)")
    .addOption(
      new Option("--lang <code>", "the language of the labels; es also adds a translation to the specimen")
        .choices(["en", "es"])
        .default("en"),
    );
}

/** A notary from before profiles has none. */
export async function findProfile(client: RegisterClient, register: string): Promise<Profile | undefined> {
  const storedProfile = await client.profile(register).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  return storedProfile && parseProfile(storedProfile.text);
}

async function makeRegister(register: string, options: Options, output: Output): Promise<ExitCode> {
  const { from, out } = options;
  const texts =
    from === undefined
      ? await loadTemplate(register, options)
      : { rules: readText(join(from, "rules.json")), profile: readText(join(from, "profile.json")) };
  const rules = parseRules(texts.rules);
  const profile = parseProfile(texts.profile);
  if (rules.register !== register)
    throw new AttestryError("USAGE", `The rule file is for "${rules.register}". Set its "register" to "${register}".`);
  checkProfile(profile, rules);
  printFields(rules, profile, options.lang, output);
  if (out !== undefined) writeFolder(out, texts, output);
  if (options.preview !== undefined) await writePreview(texts, options, output);
  if (out !== undefined || options.preview !== undefined) {
    output.printJson({ register, ...(out && { folder: out }), ...(options.preview && { preview: options.preview }) });
    return 0;
  }
  const client = createRoleClient(options, adminTokenDescription);
  if ((await client.registers()).some(({ name }) => name === register)) {
    const hint = `Change it with attestry register rules ${register}, or attestry register profile ${register}.`;
    throw new AttestryError("CONFLICT_EXISTS", `The register "${register}" exists. ${hint}`);
  }
  const { version, hash } = (await client.proposeRules(register, texts.rules, texts.profile)).inForce;
  output.printJson({ register, version, hash });
  const offices = Object.keys(rules.officials).flatMap((office) => (office === "keeper" ? [] : `${office}=KEY.pem`));
  output.line(sanitize(`The register ${register} is open.`));
  if (offices.length > 0)
    output.line(sanitize(`Appoint its officials: attestry register appoint ${register} ${offices.join(" ")}`));
  return 0;
}

async function loadTemplate(register: string, options: Options): Promise<RegisterFiles> {
  const templates = await createReaderClient(options).templates();
  const { template = register } = options;
  const match = templates.find(({ name }) => name === template);
  if (match === undefined) {
    const names = templates
      .filter(isOffered)
      .map(({ name }) => name)
      .join(", ");
    throw new AttestryError("USAGE", `There is no template "${template}". Give --template with one of ${names}.`);
  }
  // Only the name is replaced, so that the file keeps its layout.
  const profile = match.profile.replace(/"register":\s*"[^"]*"/, () => `"register": ${JSON.stringify(register)}`);
  return { rules: renameRules(match.rules, register), profile };
}

function writeFolder(folder: string, texts: RegisterFiles, output: Output): void {
  const files = Object.entries(texts).map(([name, text]) => [join(folder, `${name}.json`), text] as const);
  const [existingPath] = files.find(([path]) => existsSync(path)) ?? [];
  if (existingPath !== undefined)
    throw new AttestryError("USAGE", `${existingPath} exists, and may have your changes. Choose another folder.`);
  mkdirSync(folder, { recursive: true });
  for (const [path, text] of files) writeFileAtomic(path, encodeUtf8(text));
  output.line(sanitize(`Wrote ${files.map(([path]) => path).join(" and ")}`));
}

async function writePreview(texts: RegisterFiles, options: Options, output: Output): Promise<void> {
  const { preview = "", kind, lang: language } = options;
  const draft: CertificateDraft = { ...texts, kind, language };
  writeFileAtomic(preview, await createRoleClient(options, adminTokenDescription).previewCertificate(draft));
  output.line(`Wrote ${sanitize(preview)}. Nothing was changed on the server.`);
}

async function changeProfile(register: string, options: Options, output: Output): Promise<ExitCode> {
  const { propose, preview, out } = options;
  const proposedText = propose === undefined ? undefined : readText(propose);
  const client = createReaderClient(options);
  const { text: rulesText } = await client.rules(register);
  const { text, ...metadata } =
    proposedText === undefined || preview !== undefined
      ? await client.profile(register)
      : await createRoleClient(options, adminTokenDescription).proposeProfile(register, proposedText);
  if (preview !== undefined) await writePreview({ rules: rulesText, profile: proposedText ?? text }, options, output);
  if (out !== undefined) writeFileAtomic(out, encodeUtf8(text));
  output.printJson({ ...metadata, profile: JSON.parse(text) });
  if (preview !== undefined) return 0;
  const versionText =
    metadata.version === 0 ? "The profile that it came with" : `Version ${metadata.version} of its profile`;
  output.line(`${output.style("bold", sanitize(register))}: ${versionText} is in use.`);
  printFields(parseRules(rulesText), parseProfile(text), options.lang, output);
  if (out !== undefined) output.line(`Wrote ${sanitize(out)}`);
  return 0;
}

const readerTexts = { public: "public", parties: "for its parties and the agency", office: "for the agency" };

function printFields(rules: Rules, profile: Profile, language: string, output: Output): void {
  for (const field of listProfileFields(rules, profile)) {
    const privacy = privacyOf(rules, field);
    const traits = [readerTexts[privacy.readers]];
    if (privacy.isCertified) traits.push("on certificates");
    if (profile.fields[field]?.search) traits.push("searchable");
    output.line(
      sanitize(`  ${field.padEnd(20)} ${profileLabelOf(profile, "fields", field, language)}: ${traits.join(", ")}`),
    );
  }
}
