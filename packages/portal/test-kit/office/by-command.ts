/** Performs the moves of a walk (see `walks.ts`) with the command line. Each person has only their own key. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Json, runJson } from "../../../cli/test-kit/program.ts";
import { withYes } from "../../../cli/test-kit/with-yes.ts";
import { officeAt, paper } from "../../../registers/test-kit/counter.ts";
import type { Office } from "./office.ts";
import type { Task, Way } from "./walker.ts";

export function byCommand({ home, server, people }: Office): Way {
  writeFileSync(join(home, "paper.txt"), "signed and sealed\n");
  async function register(...args: string[]): Promise<Json> {
    const { code, values, stdout, stderr } = await runJson(withYes(["register", ...args, "--server", server.url]), {
      home,
    });
    assert.equal(code, 0, `${args.join(" ")}\n${stdout}${stderr}`);
    return values.at(-1);
  }

  function optionsOf(task: Task): string[] {
    const {
      record,
      giver,
      add: [kind, whose] = [],
      set = {},
      into = {},
      numbered,
      by: [applicant],
    } = task;
    const entries = record?.entries ?? [];
    const options = {
      from: giver,
      to: task.step === "survive" ? undefined : (giver ?? task.to) && people[task.to ?? applicant].party,
      parcel: record === undefined && task.to && numbered(task.on),
      add: kind,
      for: whose && people[whose].party,
      "for-name": task.forName,
      end: entries.find((entry) => entry.kind === task.end)?.id,
      set: Object.entries(set).map((pair) => pair.join("=")),
      ranks: task.swapsRanks && entries.map(({ id }) => id).reverse(),
      into: Object.entries(into).map(([part, area]) => `${numbered(part)}=${numbered(part)}:${area}`),
      with: task.with && numbered(task.with),
      link: task.successor && `successor=${numbered(task.successor)}`,
      instrument: task.rule.instrument && "paper.txt",
    };
    return Object.entries(options).flatMap(([name, value]) =>
      value && value.length > 0 ? [`--${name}`, value].flat() : [],
    );
  }

  return {
    prefix: "C",
    async importTable(name, csv) {
      writeFileSync(join(home, "table.csv"), csv);
      await register("import", name, "table.csv", "--token-file", "registrar.token");
    },
    async take(task) {
      const [applicant, ...others] = task.by;
      const about = [task.register, task.numbered(task.on), task.step];
      const { application } = await register("apply", ...about, ...optionsOf(task), "--key", `${applicant}.pem`);
      for (const who of others) await register("approve", task.register, String(application), "--key", `${who}.pem`);
      return application;
    },
    // A counter has no command: a program uses its routes.
    async serve(name, scan) {
      const { clerk, record } = officeAt(server.url, readFileSync(join(home, "registrar.token"), "utf8"), name);
      const { number } = await record(scan, "deed", "OAK, BEN", "QUILL, INEZ", { price: 10_000_000 });
      await clerk.correct(number, { version: 1, values: { kind: "lease" }, note: "Misread" });
      await clerk.rescan(number, {
        version: 2,
        note: "Skewed",
        scan: (await clerk.storeScan(await paper(number))).scan,
      });
      await clerk.correctFee(number, { version: 3, note: "A zero too many", price: 1_000_000 });
      await clerk.shield(number, { version: 4, names: ["QUILL, INEZ"] });
      await clerk.reject({ reason: "It is not signed", request: number });
    },
  };
}
