/** `attestry init --for`: the files for a notary that runs elsewhere. Its keys are made there, at its first start. */
import { cpSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import type { SettingValue } from "@attestry/platform/internal/settings-file";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { formatSettings } from "@attestry/server/internal/set-up";
import { withFileErrors } from "../file-errors.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { flagOf } from "../option-table.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import type { Prompt } from "../terminal/prompts.ts";
import { type DeploymentNotices, findNotices, findPasswordWarning, noticesFileName } from "./deployment-notices.ts";
import { readEarlierRun, saveRun } from "./earlier-run.ts";
import { type CliValues, completeAnswers, deriveSettings, memberOptions } from "./init-questions.ts";

export interface DeploymentOptions {
  readonly for: "azure" | "kubernetes";
  readonly out?: string;
  readonly region?: string;
  readonly filesUrl?: string;
  readonly notices?: string;
}

type Answers = Readonly<Record<string, SettingValue>>;

interface DeploymentFiles {
  readonly files: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
  readonly link?: string;
}

const chartFolder = new URL("../../../../deploy/chart/", import.meta.url);
/** What the template or chart decides, or takes as a secret. */
const deploymentSettings = ["host", "port", "passphrase", "database", "trustProxy", "mailPasswordFile"];

export async function initDeployment(
  options: DeploymentOptions,
  cliValues: CliValues,
  output: Output,
  prompt?: Prompt,
): Promise<void> {
  const { for: target, out = `attestry-${target}` } = options;
  const earlier = readEarlierRun(target, out);
  if (earlier !== undefined && target === "kubernetes")
    return renewChart(out, Object.keys(cliValues).length > 0 || options.notices !== undefined, output);
  for (const [name, value] of Object.entries(cliValues)) {
    const isRemote = target === "kubernetes" && /^backup(To|Keys)$/.test(name) && String(value).includes("://");
    if (deploymentSettings.includes(name) || (settingsByName.get(name)?.path !== undefined && !isRemote))
      throw new AttestryError(
        "USAGE",
        `${flagOf(name)} applies to this machine, so it cannot be used with --for. See ${docPages[target]}.`,
      );
  }
  const notices = findNotices(options, out, cliValues);
  const answers = await completeAnswers(
    { backupTo: "none", ...cliValues, trustProxy: "none", ...(notices && { mailServer: "none" }) },
    out,
    true,
    prompt,
    earlier?.answers,
  );
  const address = URL.parse(String(answers["publicUrl"]));
  if (address?.protocol !== "https:" || address.port !== "")
    throw new AttestryError(
      "USAGE",
      "--for requires --public-url, with HTTPS and no port, such as records.example.gov.",
    );
  // The log's name is not among them: the notary makes it at its first start, so no later run can contradict it.
  const { trustProxy: _, ...derivedSettings } = deriveSettings(answers, false);
  const allSettings = withPasswordFile({ ledger: false, ...derivedSettings, ...answers });
  const region = options.region ?? earlier?.region ?? "usgovvirginia";
  if (earlier?.region !== undefined && region !== earlier.region)
    throw new AttestryError(
      "USAGE",
      `${out} is for ${earlier.region}, and Azure cannot move a server. For another server, name another folder with --out.`,
    );
  const { files, steps, link } = await (target === "azure"
    ? buildAzureFiles(allSettings, notices, out, { ...options, region }, earlier !== undefined)
    : buildKubernetesFiles(allSettings, notices, out));
  withFileErrors(out, "written", () => makeFolder(out, 0o755));
  if (target === "kubernetes") copyChart(out);
  else saveRun(out, { region, answers });
  for (const [name, text] of Object.entries(files))
    writeFileAtomic(join(out, name), Buffer.from(text), { durable: true });
  const warning = findPasswordWarning(answers);
  if (warning !== undefined) output.note(warning);
  output.printJson({ folder: out, files: Object.keys(files), address: address.origin, link });
  const lines = [
    `✓ The files are in ${out}. They contain no password or key.`,
    "",
    "Next:",
    ...steps.map((step, index) => `  ${index + 1}. ${step}`),
  ];
  for (const line of [...lines, "", `More in ${docPages[target]}.`].flatMap((text) => text.split("\n")))
    output.line(sanitize(line));
}

function copyChart(out: string): void {
  const chart = join(out, "chart");
  withFileErrors(chart, "written", () => {
    rmSync(chart, { recursive: true, force: true });
    cpSync(chartFolder, chart, { recursive: true });
  });
}

/** The values are the operator's own by now. */
function renewChart(out: string, hasSettings: boolean, output: Output): void {
  const values = join(out, "values.yaml");
  if (hasSettings)
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `${values} is never overwritten, and nothing was changed. Edit the settings there. Without options, this renews only the chart.`,
    );
  copyChart(out);
  output.printJson({ folder: out, files: [] });
  output.line(sanitize(`✓ The chart in ${out} now matches this version. ${values} is unchanged.`));
  output.line(sanitize(`Next: ${formatHelmCommand("upgrade", out)}`));
}

const formatHelmCommand = (action: string, out: string): string =>
  `helm ${action} notary ${quotePath(join(out, "chart"))} --values ${quotePath(join(out, "values.yaml"))} --set image=YOUR_IMAGE`;

const docPages = {
  azure: "docs/set-up/azure-notary.md#deploy",
  kubernetes: "docs/set-up/deploy.md#run-a-notary-on-kubernetes",
} as const;

function renderSettings(answers: Answers, members: readonly string[], notices?: DeploymentNotices): string {
  return formatSettings({
    values: Object.fromEntries(Object.entries(answers).filter(([name]) => settingsByName.has(name))),
    sectionValues: Object.fromEntries(members.map((name) => [memberOptions[name], answers[name]?.toString()])),
    sectionTexts: { notices: notices?.text },
  });
}

/** The answers, with the file that a mail user's password will be in. */
const withPasswordFile = (answers: Answers): Answers =>
  answers["mailUser"] === undefined ? answers : { ...answers, mailPasswordFile: "mail.secret" };

function listSecretFiles({ mailPasswordFile }: Answers, notices: DeploymentNotices | undefined): readonly string[] {
  return notices?.secretFiles ?? (mailPasswordFile === undefined ? [] : [String(mailPasswordFile)]);
}

async function buildAzureFiles(
  answers: Answers,
  notices: DeploymentNotices | undefined,
  out: string,
  { region, filesUrl }: DeploymentOptions & { readonly region: string },
  hasRunBefore: boolean,
): Promise<DeploymentFiles> {
  const { formatParameterFile, listNoticeSecrets, standaloneNotaryFiles, portalLink } = await import(
    "@attestry/network"
  );
  const mail = Object.entries(memberOptions).flatMap(([name, memberPath]) =>
    memberPath.startsWith("notices.mail.") && answers[name] !== undefined
      ? [[memberPath.split(".")[2], String(answers[name])]]
      : [],
  );
  const office = {
    publicUrl: String(answers["publicUrl"]),
    settings: renderSettings(answers, ["name"], notices),
    backupKeep: answers["backupKeep"] === undefined ? undefined : Number(answers["backupKeep"]),
    mail: mail.length === 0 ? undefined : Object.fromEntries(mail),
    secretFiles: notices?.secretFiles,
  };
  const noticeParameters = [
    ...listNoticeSecrets(office).map(({ parameter, file }) => `${parameter} (for ${file})`),
    ...(notices?.hasWebhook ? ["alertWebhook (the webhook's URL)"] : []),
  ];
  const noticeAdvice = noticeParameters.length === 0 ? "" : `\n     The notices need ${noticeParameters.join(", ")}.`;
  const parameters = join(out, "parameters.json");
  const files = {
    ...standaloneNotaryFiles(office, region),
    ...(!existsSync(parameters) && { "parameters.json": formatParameterFile(office, notices?.firstRecipient) }),
    ...(notices?.textToKeep !== undefined && { [noticesFileName]: notices.textToKeep }),
  };
  const link = portalLink(region, filesUrl);
  const loadStep = `Open ${portalLink(region)} as Owner of the resource group.
     Choose "Build your own template in the editor", and load ${join(out, "mainTemplate.json")}.
     Then choose "Edit parameters", and load ${parameters}.`;
  const passphraseAdvice = "Keep the passphrase in a safe: without it the keys are lost.";
  const lastStep =
    "The deployment's outputs have the address for your DNS record, and say how to invite the first administrator.";
  if (filesUrl !== undefined) {
    const steps = [
      `Put mainTemplate.json and createUiDefinition.json at ${filesUrl}`,
      `Open ${link} as Owner of the resource group.`,
      `Fill in the form. ${passphraseAdvice}\n     Note your other entries in ${parameters}, for later deployments.`,
    ];
    return { files, link, steps: [...steps, lastStep] };
  }
  const steps = [
    "Put Attestry's package (.tgz) at an HTTPS URL that needs no sign-in, such as a blob URL with a shared access signature.",
    `Complete ${parameters}, and keep it for later deployments:
     notaryName (3 to 20 lower-case letters and digits, unique across Azure) and adminPublicKey (for SSH).`,
    loadStep,
    `Enter packageUrl, passphrase, databasePassword and tlsCertificate (paste the PEM file with chain and key).${noticeAdvice}
     ${passphraseAdvice}`,
    lastStep,
  ];
  if (!hasRunBefore) return { files, link, steps };
  return {
    files,
    link,
    steps: [
      loadStep,
      `Enter new secrets, and packageUrl for an upgrade. What you leave empty stays as it is.${noticeAdvice}`,
    ],
  };
}

function buildKubernetesFiles(answers: Answers, notices: DeploymentNotices | undefined, out: string): DeploymentFiles {
  const secretOptions = listSecretFiles(answers, notices).map(
    (file) => ` --from-file=${file}=${file.toUpperCase().replace(/\W/g, "_")}_FILE`,
  );
  const allSettings = {
    backupTo: "/backups/notary",
    backupKeep: "168",
    ...answers,
  };
  const values = [
    "# The values of the chart; chart/values.schema.json describes all.",
    `host: ${new URL(String(answers["publicUrl"])).hostname}`,
    ...(answers["backupTo"] === undefined ? [] : ["backups: null"]),
    `settings: |\n${renderSettings(allSettings, Object.keys(memberOptions), notices).replaceAll(/^(?=.)/gm, "  ")}`,
  ];
  const steps = [
    `Choose a passphrase, and keep it in a safe: without it the keys are lost.\n     tr -d '\\r\\n' < FILE | kubectl create secret generic notary --from-file=passphrase=/dev/stdin${secretOptions.join("")}`,
    "kubectl create secret tls notary-tls --cert=CHAIN_FILE --key=KEY_FILE",
    formatHelmCommand("install", out),
  ];
  return { files: { "values.yaml": values.join("\n") }, steps };
}
