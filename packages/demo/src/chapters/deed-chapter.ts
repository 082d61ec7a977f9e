/** The chapter in which the visitor verifies a deed, changes its price, and verifies it again. */
import { readFileSync } from "node:fs";
import { toolCommand } from "../stage/demo-context.ts";
import { type Chapter, parseNumberInput, trustArgs } from "./chapter.ts";

export interface DeedView {
  readonly text: string;
}

const originalFile = "files/deed.txt";
const changedFile = "files/changed.txt";

export const deedChapter: Chapter<DeedView> = {
  name: "deed",
  servedFiles: {
    [originalFile]: "text/plain; charset=utf-8",
    [changedFile]: "text/plain; charset=utf-8",
    [`${originalFile}.proof`]: "application/octet-stream",
  },
  async readContent({ attestryCommand, resolvePath }, input) {
    const text = readFileSync(resolvePath(originalFile), "utf8");
    const editCommand = toolCommand(
      "set-price",
      originalFile,
      changedFile,
      String(parseNumberInput(input, "price", 85_000, 999_999_999)),
    );
    const steps = {
      verify: [attestryCommand("verify", originalFile, ...trustArgs)],
      change: [editCommand, attestryCommand("verify", changedFile, "--proof", `${originalFile}.proof`, ...trustArgs)],
    };
    return { view: { text }, steps };
  },
};
