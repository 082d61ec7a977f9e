/** The chapter in which the visitor sells a house, acting as seller, buyer and registrar. It can then be sold back. */
import { writeFileSync } from "node:fs";
import { createRegisterClient } from "@attestry/core/client";
import { type CharacterRole, characterNames, keyFileOf, loadCharacter } from "../county/county-people.ts";
import { formatDeed } from "../county/deeds.ts";
import { mariasHouse } from "../county/fill-land.ts";
import type { CommandLine, DemoContext } from "../stage/demo-context.ts";
import type { Chapter } from "./chapter.ts";

export interface SaleView {
  readonly record: string;
  readonly address: string;
  readonly version: number;
  /** The sale that waits for signatures. */
  readonly application: number | undefined;
  readonly owners: readonly string[];
  readonly seller: string;
  readonly buyer: string;
  readonly registrar: string;
}

const { number, address } = mariasHouse;
const sales = [
  ["maria", "sam"],
  ["sam", "maria"],
] as const;
const deedFileFor = (buyer: CharacterRole): string => `files/sale-to-${buyer}.txt`;

/** The dry run of a register's command, and the command with which it ends. A dry run that fails has none. */
async function readAndSign(context: DemoContext, ...args: string[]): Promise<CommandLine[]> {
  const dryRun = context.attestryCommand("register", ...args, "--dry-run");
  const { expect } = ((await dryRun.run()).value ?? {}) as { readonly expect?: string };
  return expect === undefined ? [dryRun] : [dryRun, context.attestryCommand("register", ...args, "--expect", expect)];
}

export const saleChapter: Chapter<SaleView> = {
  name: "sale",
  async prepare({ resolvePath }) {
    for (const [seller, buyer] of sales)
      writeFileSync(
        resolvePath(deedFileFor(buyer)),
        formatDeed(mariasHouse, characterNames[seller], characterNames[buyer], 310_000),
      );
  },
  async readContent(context) {
    const { holders, version, applications } = await createRegisterClient(context.getAdminConnection()).record(
      "land",
      number,
    );
    const isOwner = async (role: CharacterRole): Promise<boolean> =>
      holders[0]?.party === (await loadCharacter(context, role)).party;
    const [seller, buyer] = sales[(await isOwner("sam")) ? 1 : 0];
    // A visitor may have applied in the portal too. That application lacks the seller's signature, and blocks nothing.
    const pendingApplication = applications.find(
      ({ name, state, missing = [] }) =>
        name === "transfer" && state === "waiting" && !missing.some(({ party }) => party === holders[0]?.party),
    );
    const { party } = await loadCharacter(context, buyer);
    const approveCommands = (role: CharacterRole): Promise<CommandLine[]> =>
      readAndSign(context, "approve", "land", String(pendingApplication?.application), "--key", keyFileOf(role));
    const transferArgs = ["--from", keyFileOf(seller), "--to", keyFileOf(buyer), "--name", characterNames[buyer]];
    const signingArgs = ["--instrument", deedFileFor(buyer), "--key", keyFileOf(seller)];
    const applyArgs = ["apply", "land", number, "transfer", ...transferArgs, ...signingArgs];
    const { missing = [] } = pendingApplication ?? {};
    const steps = {
      apply: pendingApplication === undefined && (await readAndSign(context, ...applyArgs)),
      accept: missing.some((need) => need.party === party) && (await approveCommands(buyer)),
      register: missing.some((need) => need.as === "officer") && (await approveCommands("registrar")),
    };
    const owners = holders.map((holder) => holder.name ?? holder.party);
    const people = {
      seller: characterNames[seller],
      buyer: characterNames[buyer],
      registrar: characterNames.registrar,
    };
    const application = pendingApplication?.application;
    return { view: { record: number, address, version, application, owners, ...people }, steps };
  },
};
