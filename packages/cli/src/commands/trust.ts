/** `attestry trust`: makes the trust file that an agency publishes, shows and updates one, and exports it for other tools. */

import { existsSync } from "node:fs";
import {
  AttestryError,
  describeLedger,
  encodeHex,
  encodeUtf8,
  parseTrustFile,
  sha256,
  signatureType,
  type Trust,
  type TrustedLog,
} from "@attestry/core";
import { listSigners, type TrustedSigner } from "@attestry/core/internal/trust-signers";
import { describeGroup, encodeLogList, encodePolicy, groupOf } from "@attestry/core/tlog";
import { parseCertificate } from "@attestry/core/x509";
import { defaultWitnessRequestsPerDay } from "@attestry/platform/internal/settings-schema";
import { type Command, Option } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { serverHelp } from "../option-table.ts";
import { dataFolder, parseOptionValue, parseWholeNumber, readBytes, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { type Output, quotePath, sanitize, writeStdout } from "../terminal/output.ts";
import { type DraftOptions, draftWithOptions } from "../trust/draft-trust-file.ts";
import { readTrust } from "../trust/read-trust.ts";
import { replaceTrustFile, type UpdateOptions } from "../trust/update-trust-file.ts";

interface NewOptions extends DraftOptions {
  readonly out: string;
  readonly force?: boolean;
  readonly data?: string;
}

interface ExportOptions {
  readonly format: "policy" | "log-list";
  readonly contact?: string;
  readonly perDay: string;
}

const exportNotes: readonly string[] = [
  "A policy leaves out issuers, ledgers, stolen keys, and the ML-DSA key of any signer that has an Ed25519 key. Of a log and " +
    "a successor with the same key, it has only the successor. It cannot say at what size a key was replaced.",
  "It has no witness URLs. Add them for Tessera.",
];

export function configure(command: Command): void {
  command.description("A trust file names the logs, witnesses and issuers that a verifier relies on.");
  const newCommand = command
    .command("new")
    .summary("Creates a server's trust file, to be published.")
    .description(
      "Creates a trust file with the server's keys, URL, witnesses, ledgers and time stamp authorities, and says what it left out.",
    )
    .option("--out <file>", "where to write it", "trust.json")
    .option("--force", "replace that file if it exists")
    .option("--from <file>", "the earlier trust file: keep its logs and ledgers, and all that no option replaces")
    .option("--quorum <n>", "how many of the server's witnesses must have cosigned (default: more than half)")
    .addOption(
      new Option("--policy <file>", "take witnesses and quorum from this C2SP policy file").conflicts("quorum"),
    )
    .option("--issuers", "trust only the keys that are enrolled now (default: any issuer that the server enrolls)")
    .option("--issuer-root <file...>", "trust issuers with a certificate under this root")
    .option("--revoker <issuer...>", "this issuer may revoke the records of others, as a court does")
    .option("--ledger-file <file...>", "trust the ledger that this JSON file describes")
    .option("--time-stamp-root <file...>", "trust time stamps under this root")
    .option("--server <url>", serverHelp)
    .option("--data <dir>", "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print the result as JSON");
  addExamplesHelp(newCommand, {
    "attestry trust new --out county.trust.json": "the same file that the portal's checklist offers",
    "attestry trust new --issuers --issuer-root county-ca.cer": "names the signers too",
  });
  setAction<NewOptions>(newCommand, makeTrustFile);

  const showCommand = command
    .command("show")
    .description("Shows whom a trust file trusts, and its fingerprint.")
    .argument("<file>", "the trust file")
    .option("--json", "print the result as JSON");
  addExamplesHelp(showCommand, {
    "attestry trust show county.trust.json": "compare the fingerprint with the published one",
  });
  setAction(showCommand, async ({ output }, _options, file) => showTrustFile(file as string, output));

  const updateCommand = command
    .command("update")
    .summary("Replaces your trust file with the agency's new one.")
    .description(
      "Replaces your trust file with the one that its server publishes now, if that has the announced fingerprint.",
    )
    .argument("<file>", "your trust file")
    .requiredOption("--fingerprint <sha256>", "from the agency's announcement, and not from its server")
    .option("--from <file>", "take this file from the agency, instead of the server's")
    .option("--server <url>", "the server (default: $ATTESTRY_SERVER, or the one that the file names)")
    .option("--data <dir>", "the data folder whose server is asked if the file names none")
    .option("--json", "print the result as JSON");
  addExamplesHelp(updateCommand, {
    "attestry trust update county.trust.json --fingerprint ANNOUNCED": "keeps your own rules, such as issuers",
  });
  setAction<UpdateOptions>(updateCommand, ({ output }, options, file) => {
    const isFolderServer = updateCommand.getOptionValueSource("server") === "config";
    return replaceTrustFile(file as string, { ...options, isFolderServer }, output);
  });

  const exportCommand = command
    .command("export")
    .description("Prints a trust file's logs and witnesses in a format of other tools.")
    .argument("<file>", "the trust file")
    .addOption(
      new Option("--format <name>", "a C2SP policy file, or the witness network's list of logs")
        .choices(["policy", "log-list"])
        .default("policy"),
    )
    .option("--contact <text>", "for a list of logs: how witnesses reach the log's operator")
    .option(
      "--per-day <n>",
      "for a list of logs: the server's setting publicWitnessPerDay",
      String(defaultWitnessRequestsPerDay),
    );
  addExamplesHelp(exportCommand, {
    "attestry trust export county.trust.json > county.policy": "for tools that check .tlog-proof files",
    "attestry trust export county.trust.json --format log-list --contact it@example.gov": "for witnesses",
  });
  addNotesHelp(exportCommand, exportNotes);
  setAction<ExportOptions>(exportCommand, async (_context, options, file) => {
    writeStdout(formatExport(readTrust(file as string, file as string), options));
    return 0;
  });
}

async function makeTrustFile({ output }: CommandContext, options: NewOptions): Promise<ExitCode> {
  const { out } = options;
  if (existsSync(out) && !options.force)
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `${out} exists. Name another file with --out, or replace it with --force.`,
    );
  const contact = await contactNotary(serverUrl(options.server), dataFolder(options.data));
  const { text, omissions } = await draftWithOptions(contact, options);
  parseOptionValue(`${out} was not written`, () => summaryOf(parseTrustFile(text)));
  writeFileAtomic(out, encodeUtf8(text), { durable: true });
  showTrustFile(out, output, omissions);
  output.line(
    "\nPublish the file. Publish its fingerprint separately, for example in the official gazette. Then anyone can run:",
  );
  output.line(sanitize(`  attestry verify deed.pdf --trust ${quotePath(out)}`));
  return 0;
}

function showTrustFile(file: string, output: Output, omissions?: readonly string[]): ExitCode {
  const summary = parseOptionValue(file, () => summaryOf(readTrust(file, file)));
  const fingerprint = encodeHex(sha256(readBytes(file)));
  output.printJson({ file, fingerprint, ...summary, leftOut: omissions });
  output.line(sanitize(file));
  for (const [member, values] of Object.entries({
    fingerprint: [`SHA-256 ${fingerprint}`],
    ...summary,
    leftOut: omissions,
  })) {
    const label = member.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    for (const [index, value] of (values ?? []).entries())
      output.line(`  ${(index === 0 ? label : "").padEnd(18)}${sanitize(value)}`);
  }
  return 0;
}

/** Describes each member of the trust file in readable lines. @throws MALFORMED_CERTIFICATE */
function summaryOf(trust: Trust): Record<string, readonly string[]> {
  const subjectsOf = (roots: readonly Uint8Array[] = []): string[] => roots.map((der) => parseCertificate(der).subject);
  const describeLedgers = (list: Trust["ledgers"] = []): string[] => [
    ...new Set(list.map((ledger) => `${ledger.name}: ${describeLedger(ledger)}`)),
  ];
  return {
    logs: trust.logs.map(describeLog),
    operators: (trust.operators ?? []).map(({ origin, name }) => `${name ?? "the notary"} runs ${origin}`),
    notaries: (trust.addresses ?? []).map(({ origin, url }) => `${url} answers for ${origin}`),
    guards: (trust.guards ?? []).map(({ name, issuer }) => `${name}, signed by ${issuer}`),
    witnesses: [...new Set(trust.witnesses.map(({ name }) => name))],
    quorum: [describeGroup(groupOf(trust))],
    issuers: trust.acceptEnrolled ? ["any issuer that the log enrolls"] : trust.issuers.map(({ issuer }) => issuer),
    issuerRoots: subjectsOf(trust.issuerRoots),
    revokers: trust.revokers,
    ledgers: describeLedgers(trust.ledgers),
    registers: describeLedgers(trust.registers),
    timeStampRoots: subjectsOf(trust.timeStampRoots),
    runBy: listSigners(trust).map((signer) => describeSigner(signer, trust)),
    cameraRoots: subjectsOf(trust.cameraRoots),
    renewals: (trust.renewals ?? []).map(({ before }) => `from before ${new Date(before * 1000).toISOString()}`),
    evidence: (trust.evidence ?? []).map(({ name }) => name),
  };
}

function describeSigner({ kind, id, ledger, organizations }: TrustedSigner, { runBy }: Trust): string {
  if (kind === "unmatched") return `${id}: ${organizations.join(", ")}, but no signer in this file has that name`;
  const unnamedText = runBy === undefined ? "the file does not say" : "not known to be another organization";
  return `${id}${ledger === undefined ? "" : ` on ${ledger}`}: ${organizations.join(", ") || unnamedText}`;
}

function describeLog({ origin, verifierKeys, lastSize, stolenSince }: TrustedLog): string {
  const replacedText = lastSize === undefined ? "" : `; replaced at size ${lastSize}`;
  const stolenText = stolenSince === undefined ? "" : `; stolen since ${formatUtcTime(stolenSince)}`;
  return `${origin} (keys ${verifierKeys.map(({ keyId }) => encodeHex(keyId)).join(", ")}${replacedText}${stolenText})`;
}

function formatExport(trust: Trust, { format, contact, perDay }: ExportOptions): string {
  // Neither export format can mark keys as stolen, so stolen keys are left out.
  const safeLogs = trust.logs.filter(({ stolenSince }) => stolenSince === undefined);
  if (safeLogs.length === 0) throw new AttestryError("USAGE", "The trust file names no log, or only stolen keys.");
  if (format === "policy")
    return encodePolicy({ ...trust, logs: safeLogs.flatMap(({ verifierKeys }) => verifierKeys) });
  if (contact === undefined)
    throw new AttestryError("USAGE", "A list of logs requires --contact, such as an email address.");
  const checkpointsPerDay = parseWholeNumber(perDay, "--per-day", 1, 2 ** 31 - 1);
  // A list of logs names each origin once, with the Ed25519 key of that log's newest generation.
  const keysByOrigin = new Map(safeLogs.map((log) => [log.origin, log.verifierKeys]));
  const logs = [...keysByOrigin].map(([origin, keys]) => {
    const vkey = keys.find(({ type }) => type === signatureType.ed25519)?.text;
    if (vkey === undefined)
      throw new AttestryError("USAGE", `The trust file names no Ed25519 key of the log ${origin}.`);
    return { vkey, origin, qpd: checkpointsPerDay, contact };
  });
  return parseOptionValue("--contact", () => encodeLogList(logs));
}
