// Follows docs/registers/make-a-register.md: a register of dog licenses, with a certificate, from a template.
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a template becomes a register of dog licenses by the manual's edits", async (t) => {
  const [home, office] = [temporaryHome(t), temporaryHome(t)];
  const { url, data } = await startNotary(t, office, ["--no-ledger"]);
  const register = async (line: string): Promise<string> => {
    const { stdout, stderr } = await run(["register", ...line.split(" "), "--server", url, "--data", data], { home });
    return stdout + stderr;
  };
  assert.match(await register("new dogs"), /no template "dogs".*instruments, licenses, marriages\./);
  assert.match(await register("new dogs --template licenses --out dogs"), /Wrote/);
  assert.match(await register("new dogs --template licences --out dogs"), /may have your changes/); // the name in 0.3.0
  const page = readFileSync(join(import.meta.dirname, "../../../../docs/registers/make-a-register.md"), "utf8");
  const edits = Array.from(page.matchAll(/```json\n(.*?)```/gs), ([, members]) => JSON.parse(`{${members}}`));
  for (const [at, name] of ["rules", "profile"].entries()) {
    const path = join(home, "dogs", `${name}.json`);
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), ...edits[at] }));
  }
  assert.match(await register("new dogs --from dogs --preview specimen.pdf"), /Dog’s name: public.*Owner: for its/s);
  assert.ok(existsSync(join(home, "specimen.pdf")));
  assert.match(await register("new dogs --from dogs"), /The register dogs is open/);
  assert.match(await register("new dogs --from dogs"), /"dogs" exists/);

  await run(["key", "new", "--out", "olga.pem", "--no-passphrase"], { home });
  await register("appoint dogs officer=olga.pem");
  await register("apply dogs D1 issue-at-counter --set name=Rex owner=Ana valid-until=2999-12-31 --key olga.pem --yes");
  assert.match(await register("certificate dogs D1 --key olga.pem --out rex.pdf"), /Wrote rex.pdf/);
  assert.match((await run(["verify", "rex.pdf", "--server", url], { home })).stdout, /rex.pdf: verified/);

  await run(["key", "new", "--out", "ben.pem", "--no-passphrase"], { home });
  assert.match(await register("apply dogs D2 apply --set name=Fido owner=Ben --key ben.pem --yes"), /on D2: waiting/);

  await register("rules land --out land.json");
  assert.match(readFileSync(join(home, "land.json"), "utf8"), /"visibility"/);
  assert.match(await register("rules land --propose land.json"), /^(?!.*Earlier).*is in force/s);

  assert.match(await register("profile dogs --out profile.json"), /Version 1 of its profile/);
  const path = join(home, "profile.json");
  writeFileSync(path, readFileSync(path, "utf8").replace('"Owner"', '"Keeper"'));
  assert.match(await register("profile dogs --propose profile.json"), /Version 2 of its profile.*Keeper/s);
});
