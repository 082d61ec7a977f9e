// Tests registering a birth on the command line. Each person has only their own key, and is told what to do next.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { daysAgo } from "../../../registers/test-kit/vital.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";

test("a declared birth stays on the work list until it is registered, and its parent can order the certificate", async (t) => {
  const [home, office] = [temporaryHome(t), temporaryHome(t)];
  const { url, data } = await startNotary(t, office, ["--no-ledger"]);
  const as = async (who: string, ...words: string[]): Promise<string> => {
    const { stdout, stderr } = await run(withYes(["register", ...words, "--key", `${who}.pem`, "--server", url]), {
      home,
    });
    return stdout + stderr;
  };
  for (const name of ["clerk", "officer", "mother", "stranger"])
    await run(["key", "new", "--out", `${name}.pem`, "--no-passphrase"], { home });
  const admin = ["--server", url, "--data", data];
  await run(["register", "appoint", "births", "clerk=clerk.pem", "officer=officer.pem", ...admin], { home });
  const { values } = await runJson(["token", "add", "Olga", "--role", "registrar", ...admin], { home });
  writeFileSync(join(home, "registrar.token"), values[0]?.token, { mode: 0o600 });
  writeFileSync(join(home, "id.pdf"), "a passport");

  const born = daysAgo(30);
  await as("mother", "apply", "births", "B1", "declare", "--set", "name=Ana Diaz", `date-of-birth=${born}`);
  assert.match(await as("clerk", "approve", "births", "1"), /now declared.*register apply births B1 register/s);
  assert.match(
    await as("clerk", "work", "births"),
    new RegExp(`^Declared, and not yet registered.*\\n +B1 {2}Ana Diaz {2}${born}\\n`, "m"),
  );
  const token = ["--token-file", "registrar.token"];
  assert.match(await as("officer", "work", "births", ...token), /B1 {2}Ana Diaz/);
  for (const who of ["stranger", "mother"]) assert.doesNotMatch(await as(who, "work", "births"), /B1/);

  await as("clerk", "apply", "births", "B1", "register");
  assert.doesNotMatch(await as("clerk", "work", "births"), /Declared/);
  assert.doesNotMatch(await as("clerk", "approve", "births", "2", "--dry-run"), /Ana Diaz/);
  assert.match(await as("officer", "approve", "births", "2"), new RegExp(`name: Ana Diaz; date-of-birth: ${born}`));
  assert.doesNotMatch(await as("clerk", "work", "births"), /B1/);

  const certify = ["apply", "births", "B1", "certify", "--instrument", "id.pdf"];
  assert.match(await as("stranger", ...certify), /no record B1.*ask a clerk for the change type "entitle"/);
  assert.match(await as("mother", ...certify), /still to approve: someone in the position of clerk/);

  await as("clerk", "approve", "births", "3");
  const request = ["--add", "correction", "--for", "mother.pem", "--text", "It is Díaz.", "--instrument", "id.pdf"];
  assert.match(await as("mother", "apply", "births", "B1", "ask-correction", ...request), /registered/i);
  assert.match(
    await as("officer", "work", "births"),
    /^Unanswered request: correction.* NUMBER correct .*refuse-correction.*\n +B1.*\n +Application \d: "It is Díaz."/m,
  );

  const correctName = ["--set", "name=Ana Díaz", "--reason", "Typo.", ...admin];
  const onRegistration = await run(["register", "correct", "births", "B1", "2", ...correctName], { home });
  assert.match(onRegistration.stderr, /Application 1 set "name"\. Correct that entry\./);
  assert.equal((await run(["register", "correct", "births", "B1", "1", ...correctName], { home })).code, 0);
});
