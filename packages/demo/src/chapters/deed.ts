/** The chapter in which the visitor verifies a deed, changes its price, and verifies it again. */
import { readFileSync } from "node:fs";
import { tool } from "../stage/stage.ts";
import { type Chapter, numberFrom, trusted } from "./chapter.ts";

export interface DeedView {
  readonly text: string;
}

const [original, changed] = ["files/deed.txt", "files/changed.txt"];

export const deed: Chapter<DeedView> = {
  name: "deed",
  files: { [original]: "text/plain; charset=utf-8", [`${original}.proof`]: "application/octet-stream" },
  async read({ attestry, path }, input) {
    const text = readFileSync(path(original), "utf8");
    const edit = tool("set-price", original, changed, String(numberFrom(input, "price", 85_000, 999_999_999)));
    const steps = {
      verify: [attestry("verify", original, ...trusted)],
      change: [edit, attestry("verify", changed, "--proof", `${original}.proof`, ...trusted)],
    };
    return { view: { text }, steps };
  },
};
