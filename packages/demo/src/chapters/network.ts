/**
 * The chapter in which the visitor plans a ledger network of several agencies, writes its files for Azure Government,
 * and runs it if geth is installed.
 */
import { existsSync, rmSync } from "node:fs";
import { line } from "../stage/stage.ts";
import { type Chapter, numberFrom } from "./chapter.ts";

const agencies = ["county", "court", "police", "state", "health", "archive"];
const regions = ["usgovvirginia", "usgovtexas", "usgovarizona"];
const [folder, out] = ["network", "azure"];

export const network: Chapter = {
  name: "network",
  async read({ attestry, path }, input) {
    const first = (names: readonly string[], name: string, usual: number): string =>
      names.slice(0, numberFrom(input, name, usual, names.length)).join();
    const isPlanned = existsSync(path(`${folder}/network.yaml`));
    const down = attestry("network", "down", folder);
    const remove = line(`rm -rf ${folder} ${out}`, () => {
      for (const name of [folder, out]) rmSync(path(name), { recursive: true, force: true });
      return "";
    });
    const chosen = ["--members", first(agencies, "members", 4), "--regions", first(regions, "regions", 2)];
    const steps = {
      plan: [...(isPlanned ? [down] : []), remove, attestry("network", "new", folder, "--kind", "ethereum", ...chosen)],
      files: isPlanned && [attestry("network", "files", folder, "--for", "azure", "--out", out)],
      // The nodes would outlive the demo, so the step stops them too.
      run: isPlanned && [attestry("network", "up", folder), attestry("network", "status", folder), down],
    };
    return { steps };
  },
};
