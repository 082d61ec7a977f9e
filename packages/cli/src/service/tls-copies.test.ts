import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { temporaryHome } from "../../test-kit/program.ts";
import { listTlsCopies, updateTlsCopies } from "./tls-copies.ts";

test("only a renewal that can be served replaces the copies, and nothing in the data folder is copied", async (t) => {
  const home = temporaryHome(t);
  const [tlsCert, tlsKey, folder] = [join(home, "cert.pem"), join(home, "key.pem"), join(home, "copies")];
  const source = { dataDir: join(home, "data"), tlsFiles: { tlsCert, tlsKey } };
  const renew = () => updateTlsCopies(source, folder, statSync(home), "renewal");
  const readCopy = (): string => readFileSync(join(folder, "tlsKey"), "utf8");
  mkdirSync(folder);
  makeCertificate(home, "-1");
  await updateTlsCopies(source, folder, statSync(home), "installation");
  const firstKey = readCopy();
  await renew(); // unchanged, so it is no refused renewal

  makeCertificate(home, "-1");
  await assert.rejects(renew(), /valid only from/);
  makeCertificate(home, "30");
  copyFileSync(join(folder, "tlsKey"), tlsKey);
  await assert.rejects(renew(), /belong together/);
  assert.equal(readCopy(), firstKey);

  makeCertificate(home, "30");
  await renew();
  assert.deepEqual([readCopy(), statSync(join(folder, "tlsKey")).mode & 0o077], [readFileSync(tlsKey, "utf8"), 0]);
  assert.deepEqual(listTlsCopies({ ...source, dataDir: home }, folder), []);
});
