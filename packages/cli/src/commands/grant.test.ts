/** What `attestry grant` refuses before it connects. Its grants are tested in postgres-roles.full.test.ts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("missing or unusable roles and addresses are refused with the cure", async (t) => {
  const home = temporaryHome(t);
  const cases: readonly (readonly [args: readonly string[], said: RegExp])[] = [
    [[], /Name the role for the servers with --to/],
    [["--to", ""], /take a role's name/],
    [["--auditor", "two\nlines"], /take a role's name/],
    [["--to", "a", "--auditor", "a"], /the same role/],
    [["--to", "a"], /Set ATTESTRY_DATABASE or --database/],
    [["--to", "a", "--database", "log.db"], /looks like postgres:/],
  ];
  for (const [args, said] of cases) {
    const { code, stderr } = await run(["grant", ...args], { home });
    assert.equal(code, 2, stderr);
    assert.match(stderr, said);
  }
});
