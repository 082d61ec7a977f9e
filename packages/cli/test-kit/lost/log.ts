/** The commands that add entries to the log. */
import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { encodeHex, encodeUtf8, sha256, signStatement } from "@attestry/core";
import { createFileSigner } from "@attestry/server/keys";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { startCertificateAuthority } from "../../../platform/test-kit/certificate-authority.ts";
import type { Json } from "../program.ts";
import type { Office, Scenario } from "./trial.ts";

const hashOf = ({ home }: Office, file: string): string => encodeHex(sha256(readFileSync(join(home, file))));

/** The name under which the data folder's key signs when nothing is lost. */
function ownName(office: Office): Promise<string> {
  return office.once("own name", async () => {
    await office.must(`notarize ${office.write("first")}`);
    return (await office.must("find first")).entries[0].issuer;
  });
}

/** Whether the log has the file, and only under the signer's usual name. */
async function isInLog(office: Office, file: string): Promise<boolean> {
  const { entries } = await office.get(`/v1/entries?hash=${hashOf(office, file)}`);
  const name = await ownName(office);
  return entries.length > 0 && entries.every(({ issuer }: Json) => issuer === name);
}

async function areProven(office: Office, ...files: string[]): Promise<boolean> {
  for (const file of files)
    if (!(await isInLog(office, file)) || (await verdictOf(office, file)) !== "verified") return false;
  return true;
}

async function verdictOf(office: Office, file: string): Promise<string> {
  return (await office.ask(`verify ${file}`))[0].verdict;
}

function folderWithTwo(office: Office, id: string): string[] {
  mkdirSync(join(office.home, id));
  return [office.write(`${id}/a`), office.write(`${id}/b`)];
}

export const logScenarios: Readonly<Record<string, Scenario>> = {
  // It makes a request for each entry of the log, so it comes first.
  async "renew log"(office) {
    await ownName(office);
    await office.once("renewal key", () => office.local("renew key renewal.pem --no-passphrase"));
    const renewals = async (): Promise<number> => {
      await office.must("proof refresh first --no-status");
      return (await office.local("inspect first")).renewals?.length ?? 0;
    };
    const before = await renewals();
    return { args: "--key renewal.pem", isDone: async () => (await renewals()) > before };
  },

  notarize: async (office, id) => ({ args: office.write(id), isDone: () => areProven(office, id) }),

  async "notarize --supersedes"(office, id) {
    await office.must(`notarize ${office.write(id)}`);
    return {
      args: `${id}.proof ${office.write(`${id}-2`)} --reason corrected`,
      isDone: async () => (await verdictOf(office, id)) === "superseded" && areProven(office, `${id}-2`),
    };
  },

  async "notarize --manifest"(office, id) {
    const files = folderWithTwo(office, id);
    const isWhole = async (): Promise<boolean> => (await office.ask(`verify ${id} --manifest`)).every(isVerified);
    return { args: id, isDone: async () => (await areProven(office, ...files)) && isWhole() };
  },

  async container(office, id) {
    const { options } = await office.once("certificate", async () =>
      (await startCertificateAuthority(office.suite, temporaryFolder(office.suite))).certify("Deeds"),
    );
    await office.must(`notarize ${office.write(id)}`);
    const isListed = async (): Promise<boolean> => {
      const reports = await office.ask(`verify ${id}.asice`);
      return reports.length === 2 && reports.every(isVerified);
    };
    return { args: `${id} --out ${id}.asice ${options.join(" ")}`, isDone: isListed };
  },

  "notarize --store": async (office, id) => ({
    args: office.write(id),
    isDone: async () =>
      (await office.get(`/v1/objects/${hashOf(office, id)}`)).state === "whole" && areProven(office, id),
  }),

  async revoke(office, id) {
    await office.must(`notarize ${office.write(id)}`);
    await office.must(`notarize ${id} --force`);
    return {
      args: `${id} --reason void`,
      isDone: async () =>
        (await verdictOf(office, id)) === "revoked" &&
        (await verdictOf(office, `${id} --proof ${id}.proof.1`)) === "revoked",
    };
  },

  seal: async (office, id) => ({
    args: office.write(`${id}.pdf`, testPdf(id)),
    async isDone() {
      return (await isInLog(office, `${id}.pdf`)) && (await verdictOf(office, `${id}.sealed.pdf`)) === "verified";
    },
  }),

  async watch(office, id) {
    const files = folderWithTwo(office, id);
    return { args: `${id} --once --settle 1`, isDone: () => areProven(office, ...files) };
  },

  record: async (office, id) => ({
    args: `${office.write(`${id}.log`)} --name ${id} --out .`,
    isDone: () => areProven(office, `${id}.log`),
  }),

  async clip(office, id) {
    await office.once("video", () => {
      copyFileSync(join(import.meta.dirname, "../../../demo/samples/body-camera.mp4"), join(office.home, "video.mp4"));
      return office.must("record video.mp4 --name video --out .");
    });
    return {
      args: `video.mp4 --to 2s --blur 0s-1s --reason ${id} --out ${id}.mp4`,
      isDone: () => isInLog(office, `${id}.mp4`),
    };
  },

  async resubmit(office, id) {
    const issuer = await ownName(office);
    const signer = await createFileSigner(join(office.data, "keys/issuer.pem"), {});
    const claims = { issuer, subject: id, issuedAt: Math.floor(Date.now() / 1000), digest: sha256(encodeUtf8(id)) };
    return {
      args: office.write(`${id}.proof`, await signStatement(claims, signer)),
      isDone: async () => (await office.get(`/v1/entries?subject=${id}`)).entries.length === 1,
    };
  },
};

function isVerified({ verdict }: Json): boolean {
  return verdict === undefined || verdict === "verified";
}
