/** The commands that change the staff. */
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import type { Json } from "../program.ts";
import type { Office, Scenario } from "./trial.ts";

const find = async (office: Office, name: string): Promise<Json> =>
  (await office.get("/v1/staff")).people.find((one: Json) => one.name === name);

/** The link names the address that the command has used, which may be the proxy's. */
async function opens({ url }: Office, link: string): Promise<boolean> {
  const { signedIn } = await (
    await acceptLink(url, url.replace("127.0.0.1", "localhost") + new URL(link).hash)
  ).session();
  return signedIn;
}

async function hire(office: Office, name: string): Promise<void> {
  await opens(office, (await office.must(`staff invite ${name} --role reader`)).link);
}

/** No other scenario fills this register's offices, so each change is in force at once. */
const seat = "births hospital";

export const staffScenarios: Readonly<Record<string, Scenario>> = {
  "staff invite": async (office, id) => ({ args: id, isDone: ({ link }) => opens(office, link) }),

  async "staff roles"(office, id) {
    await office.must(`staff invite ${id}`);
    return { args: `${id} --role auditor`, isDone: async () => (await find(office, id)).roles.join() === "auditor" };
  },

  async "staff appoint"(office, id) {
    await hire(office, id);
    return { args: `${id} ${seat}`, isDone: async () => (await find(office, id)).offices.length === 1 };
  },

  async "staff dismiss"(office, id) {
    await hire(office, id);
    await office.must(`staff appoint ${id} ${seat}`);
    return { args: `${id} ${seat}`, isDone: async () => (await find(office, id)).offices.length === 0 };
  },

  async "staff reset"(office, id) {
    await hire(office, id);
    return { args: id, isDone: ({ link }) => opens(office, link) };
  },

  async "staff remove"(office, id) {
    await office.must(`staff invite ${id}`);
    return { args: id, isDone: async () => (await find(office, id)).state === "left" };
  },
};
