/** Another maker's wallet fetches a birth certificate, and another maker's verifier checks it, before and after a correction. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { countyAt, createPeople, populate } from "../../registers/test-kit/county.ts";
import { clientOf } from "../../registers/test-kit/register.ts";
import { createWallet } from "../../registers/test-kit/wallet.ts";
import { attestry, startNotary } from "./notary.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { pinnedByNpm, type Toolset } from "./tools.ts";

export async function checkWallets(report: Report, typescript: Toolset, work: string): Promise<void> {
  const what = "accepts what @openid4vc/openid4vci fetched, until the record changes";
  await report.check(pinnedByNpm("@sd-jwt/sd-jwt-vc"), what, typescript, async () => {
    const at = (name: string): string => join(work, "wallets", name);
    mkdirSync(at(""));
    await using stack = new AsyncDisposableStack();
    const { url } = stack.adopt(await startNotary(at("data")), async (one) => void (await one.stop()));
    const { origin } = await (await fetch(`${url}/v1/status`)).json();
    const server = { url, notary: { origin }, token: readFileSync(at("data/admin.token"), "utf8").trim() };
    const county = countyAt(server);
    const people = createPeople();
    const wallet = createWallet();
    await populate(county, people);
    const born = { "date-of-birth": "2001-05-01" };
    await county.apply({ about: ["births", "B1", "correct-identity"], set: born }, people.mother, people.senior);
    await county.apply({ about: ["births", "B1", "certify"] }, people.mother, people.clerk);
    const { offer } = await clientOf(server, people.mother).walletOffer("births", "B1");
    writeFileSync(at("credential"), await (await wallet.accept(offer))());
    writeFileSync(at("holder.pem"), wallet.privateKey.export({ type: "pkcs8", format: "pem" }));
    writeFileSync(at("root.pem"), await (await fetch(`${url}/wallet/root`)).text());

    async function present(expected: string): Promise<string> {
      const files = ["root.pem", "credential", "holder.pem"].map(at);
      const said = printed(
        await run([process.execPath, join(work, "typescript/verifier.mts"), ...files, "age_over_18"]),
      );
      const { presented, verdict } = JSON.parse(said);
      if (verdict !== expected) throw new Error(verdict);
      return presented;
    }
    writeFileSync(at("shown.sd-jwt"), await present('accepted {"age_over_18":true}'));
    const challenge = ["--nonce", "8f3a61", "--audience", "https://bank.example"];
    printed(await run([attestry, "verify", at("shown.sd-jwt"), ...challenge, "--server", url, "--data", at("data")]));
    await county.apply({ about: ["births", "B1", "correct"], set: { name: "Eva" } }, people.mother, people.officer);
    await present("refused: Status is not valid");
    return "one claim, by its chain and its status list; attestry verify accepts the presentation too";
  });
}
