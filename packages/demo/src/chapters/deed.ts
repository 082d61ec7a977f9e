/** The chapter in which the visitor verifies a deed, changes its price, and verifies it again. */
import { readFileSync, writeFileSync } from "node:fs";
import { dollars } from "../county/deeds.ts";
import { line } from "../stage/stage.ts";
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
    const price = `Price: ${dollars(numberFrom(input, "price", 85_000, 999_999_999))}`;
    const edit = line(`sed 's/Price: .*/${price}/' ${original} > ${changed}`, () => {
      writeFileSync(
        path(changed),
        text.replace(/Price: .*/, () => price),
      );
      return "";
    });
    const steps = {
      verify: [attestry("verify", original, ...trusted)],
      change: [edit, attestry("verify", changed, "--proof", `${original}.proof`, ...trusted)],
    };
    return { view: { text }, steps };
  },
};
