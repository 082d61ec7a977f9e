/** `attestry vault`: manages the vault's objects (for custodians) and its keys (for administrators). */
import type { Command } from "commander";
import { action } from "../command.ts";
import { examples } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator.ts";
import { refusedValue } from "../settings/settings.ts";
import { changeClass, listClasses, rotateKeys, sweepVault } from "../vault/maintenance.ts";
import { type Change, changeRecord, eraseRecord, exportRecord, listRecords } from "../vault/records.ts";
import type { VaultOptions } from "../vault/vault-options.ts";

const what = "a file with the content, its proof, its SHA-256 hash, or an object's id";

export function configure(command: Command): void {
  command.description(
    "Manages the notary's encrypted records, which attestry notarize --store puts there. Every action requires a purpose, and is in " +
      "the log before it is carried out: attestry custody shows it. Name a record by a file, a proof, a hash or an id.",
  );
  command.addHelpText(
    "after",
    examples(
      ["attestry vault list --subject 2026-004711", "the objects of one record"],
      [
        "attestry vault get deed.pdf.proof --out deed.pdf --purpose 'request 88'",
        "exports a copy, and checks its hash",
      ],
      ["attestry vault hold video.mp4 --order 'case 2026-1187' --purpose 'litigation'", "prevents erasure"],
      [
        "attestry vault erase ID --order 'court order 12' --purpose 'sealed' --yes",
        "permanently; the hash remains in the log",
      ],
      ["attestry vault set-class body-camera --keep 730", "what is stored there from now on is kept for two years"],
      ["attestry vault rotate", "creates a new key-encryption key, and re-wraps every data key"],
    ),
  );
  configureReading(command);
  configureChanges(command);
  configureMaintenance(command);
}

function configureReading(command: Command): void {
  const list = common(command.command("list").description("Lists stored objects, newest first (role reader)."));
  list.argument("[what]", what);
  list.option("--subject <id>", "with this record number").option("--record-class <name>", "of this class");
  list.option("--state <state>", "whole or erased").option("--limit <n>", "show at most this many", "50");
  action<VaultOptions>(list, ({ output }, options, ref) => listRecords(options, ref as string | undefined, output));
  const get = common(command.command("get").description("Exports a record to a file; recorded as an export."));
  get.argument("<what>", what).requiredOption("--out <file>", "the file to write; existing files are not replaced");
  get.requiredOption("--purpose <text>", "for whom and why, for the custody record");
  action<VaultOptions>(get, ({ output }, options, ref) => exportRecord(options, ref as string, output));
  const classes = common(command.command("classes").description("Lists record classes and their retention."));
  action<VaultOptions>(classes, ({ output }, options) => listClasses(options, output));
}

function configureChanges(command: Command): void {
  const add = (name: string, about: string, change: Change, needsOrder = true): Command => {
    const one = common(command.command(name).description(about)).argument("<what>", what);
    if (needsOrder) one.requiredOption("--order <text>", "the order's file number");
    one.requiredOption("--purpose <text>", "why, for the custody record");
    action<VaultOptions>(one, ({ output }, options, ref) => changeRecord(options, ref as string, change, output));
    return one;
  };
  add(
    "hold",
    "Places a legal hold: the record cannot be erased until it is lifted.",
    (vault, ref, { order, purpose }) => vault.hold(ref, order, purpose),
  );
  add("release", "Lifts the hold of one order.", (vault, ref, { order, purpose }) =>
    vault.release(ref, order, purpose),
  );
  add(
    "erase",
    "Erases content permanently, on a lawful order. Its hash and its custody record remain.",
    eraseRecord,
  ).option("--yes", "carry it out; without this option the command only shows what would be erased");
  const reclassify = add(
    "reclassify",
    "Moves a record to another class, whose retention must not be shorter.",
    (vault, ref, { class: recordClass, purpose }) =>
      vault.reclassify(ref, recordClass, purpose).catch(refusedValue(`--class ${recordClass}`)),
    false,
  );
  reclassify.requiredOption("--class <name>", "the class (attestry vault classes)");
}

function configureMaintenance(command: Command): void {
  const setClass = common(
    command
      .command("set-class")
      .description(
        "Adds a record class, or changes its retention for what is stored from now on; stored records keep theirs " +
          "(role administrator).",
      ),
  );
  setClass.argument("<name>", "lower-case letters, digits and dashes");
  setClass.requiredOption("--keep <days>", "minimum retention in days, or forever");
  action<VaultOptions>(setClass, ({ output }, options, name) => changeClass(options, name as string, output));
  const rotate = common(
    command
      .command("rotate")
      .description(
        "Creates a new key-encryption key and re-wraps every data key; content is not re-encrypted. The notary continues when this " +
          "command is stopped; run again, it shows the progress, or resumes after a restart (role administrator).",
      ),
  );
  rotate.option(
    "--forget",
    "then delete the old keys: what they wrapped, in old backups too, can never be opened again",
  );
  action<VaultOptions>(rotate, ({ output }, options) => rotateKeys(options, output));
  const sweep = common(
    command.command("sweep").description("Removes abandoned uploads; also done daily (role administrator)."),
  );
  action<VaultOptions>(sweep, ({ output }, options) => sweepVault(options, output));
}

function common(command: Command): Command {
  command.option("--server <url>", "the notary (default: $ATTESTRY_SERVER or http://127.0.0.1:8080)");
  return addAdministratorOptions(command).option("--json", "print JSON, one object per line");
}
