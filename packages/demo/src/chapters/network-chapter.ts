/**
 * The chapter in which the visitor plans a ledger network of several agencies, writes its files for Azure Government,
 * and runs it if geth is installed.
 */
import { existsSync } from "node:fs";
import { toolCommand } from "../stage/demo-context.ts";
import { type Chapter, parseNumberInput } from "./chapter.ts";

export interface NetworkView {
  /** The command that gets geth, if it is missing. */
  readonly install: string | undefined;
}

const agencies = ["county", "court", "police", "state", "health", "archive"];
const regions = ["usgovvirginia", "usgovtexas", "usgovarizona"];
const folder = "network";
const outFolder = "azure";

export const networkChapter: Chapter<NetworkView> = {
  name: "network",
  async readContent({ attestryCommand, resolvePath, hasGeth }, input) {
    const joinFirst = (names: readonly string[], name: string, defaultCount: number): string =>
      names.slice(0, parseNumberInput(input, name, defaultCount, names.length)).join();
    const isPlanned = existsSync(resolvePath(`${folder}/network.yaml`));
    const downCommand = attestryCommand("network", "down", folder);
    const removeCommand = toolCommand("forget-network");
    const chosenArgs = ["--members", joinFirst(agencies, "members", 3), "--regions", joinFirst(regions, "regions", 3)];
    const canRun = await hasGeth();
    const steps = {
      plan: [
        ...(isPlanned ? [downCommand] : []),
        removeCommand,
        attestryCommand("network", "new", folder, "--kind", "ethereum", ...chosenArgs),
      ],
      files: isPlanned && [attestryCommand("network", "files", folder, "--for", "azure", "--out", outFolder)],
      // The nodes would outlive the demo, so the step stops them too.
      run: isPlanned &&
        canRun && [attestryCommand("network", "up", folder), attestryCommand("network", "status", folder), downCommand],
    };
    return { view: { install: canRun ? undefined : attestryCommand("install", "geth").text }, steps };
  },
};
