/** The chapter in which the visitor sees a deed's thumbprint, block and encrypted copy, and then forges the deed. */
import { readFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { encodeHex } from "@attestry/core";
import { mariasHouse } from "../county/fill-land.ts";
import { type CommandLine, type DemoContext, toolCommand } from "../stage/demo-context.ts";
import { type Chapter, parseNumberInput, trustArgs } from "./chapter.ts";

export interface DeedView {
  readonly text: string;
  /** Undefined if the visitor has erased it. */
  readonly storedCopy: StoredCopy | undefined;
}

export interface StoredCopy {
  /** Within the demo's folder. */
  readonly path: string;
  /** The file's first bytes, in hexadecimal. */
  readonly excerpt: string;
}

export const deedFile = "files/deed.txt";
const changedFile = "files/changed.txt";
const excerptBytes = 96;

export const deedChapter: Chapter<DeedView> = {
  name: "deed",
  servedFiles: {
    [deedFile]: "text/plain; charset=utf-8",
    [changedFile]: "text/plain; charset=utf-8",
    [`${deedFile}.proof`]: "application/octet-stream",
  },
  async readContent(context, input) {
    const price = parseNumberInput(input, "price", 85_000, 999_999_999);
    const steps = {
      verify: await listVerifyCommands(context),
      change: [
        toolCommand("set-price", deedFile, changedFile, String(price)),
        context.attestryCommand("verify", changedFile, "--proof", `${deedFile}.proof`, ...trustArgs),
      ],
    };

    const text = readFileSync(context.resolvePath(deedFile), "utf8");
    return { view: { text, storedCopy: findStoredCopy(context) }, steps };
  },
};

/** Adds the anchor to the deed's proof, and verifies the deed against the blockchain if that is running. */
export async function listVerifyCommands({ attestryCommand, notary, chainUrl }: DemoContext): Promise<CommandLine[]> {
  const ledgerArgs = (await notary.getChainUrl()) === undefined ? [] : ["--ledger", chainUrl];
  return [
    attestryCommand("proof", "refresh", deedFile),
    attestryCommand("verify", deedFile, ...trustArgs, ...ledgerArgs),
  ];
}

/** Reads the disk directly, because the server only serves a file decrypted (docs/format/vault.md#locations). */
function findStoredCopy({ resolvePath }: DemoContext): StoredCopy | undefined {
  using db = new DatabaseSync(resolvePath("vault.db"), { readOnly: true, timeout: 5000 });
  const query = db.prepare("SELECT id FROM vault_object WHERE subject = ? AND state = 'whole' ORDER BY entry_index");
  const id = query.get(`deed-${mariasHouse.number}`)?.["id"];
  if (typeof id !== "string") return undefined;

  const path = `objects/${id.slice(0, 2)}/${id}`;
  return { path, excerpt: encodeHex(readFileSync(resolvePath(path)).subarray(0, excerptBytes)) };
}
