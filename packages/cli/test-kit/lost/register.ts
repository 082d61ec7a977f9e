/** The commands that change a register, or have the notary issue a document from it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serve } from "../http.ts";
import type { Json } from "../program.ts";
import { newKey } from "./access.ts";
import type { Office, Scenario } from "./trial.ts";

/** Appoints the officials. Each key's file is named after its office. */
export function staffed(office: Office): Promise<void> {
  return office.once("officials", async () => {
    for (const name of ["officer", "senior", "court", "clerk", "owner"]) await newKey(office, name);
    await office.must("register appoint land officer=officer.pem senior=senior.pem court=court.pem clerk=clerk.pem");
    await office.must("register appoint births officer=officer.pem clerk=clerk.pem");
    await office.must("register appoint court-orders judge=court.pem");
    office.write("deed");
  });
}

/** A table with two titles, ID and ID-2, whose holder is named ID too. */
const table = (office: Office, id: string): string =>
  office.write(`${id}.csv`, `number,holder,share\n${id},${id},1\n${id}-2,${id},1\n`);

export async function imported(office: Office, id: string): Promise<void> {
  await staffed(office);
  await office.must(`register import land ${table(office, id)}`);
}

export const sale = (id: string): string =>
  `land ${id} dealing-on-paper --name Buyer --instrument deed --key clerk.pem`;
const titleOf = (office: Office, id: string): Promise<Json> => office.get(`/v1/registers/land/records/${id}`);
const applicationOf = (office: Office, number: number): Promise<Json> =>
  office.get(`/v1/registers/land/applications/${number}`);

/** A command on the clerk's open application. */
function onApplication(args: string, isDone: (application: Json) => boolean): Scenario {
  return async (office, id) => {
    await imported(office, id);
    const { application } = await office.must(`register apply ${sale(id)}`);
    return {
      args: `land ${application} ${args}`,
      isDone: async () => isDone(await applicationOf(office, application)),
    };
  };
}

/** A command that writes a document, which the log must then know. */
function issuing(extension: string, prepare: (office: Office, id: string) => Promise<string>): Scenario {
  return async (office, id) => ({
    args: `${await prepare(office, id)} --out ${id}.${extension}`,
    isDone: async () => (await office.ask(`verify ${id}.${extension}`))[0].verdict === "verified",
  });
}

export async function title(office: Office, id: string): Promise<string> {
  await imported(office, id);
  return `land ${id}`;
}

export async function birth(office: Office, id: string): Promise<string> {
  await staffed(office);
  await office.must(
    `register import births ${office.write(`${id}.csv`, `number,name,date-of-birth\n${id},${id},1990-01-31`)}`,
  );
  return `births ${id}`;
}

export async function certifiedBirth(office: Office, id: string): Promise<string> {
  const record = await birth(office, id);
  const { application } = await office.must(
    `register apply ${record} certify-on-paper --instrument deed --key clerk.pem`,
  );
  await office.must(`register approve births ${application} --key officer.pem`);
  return record;
}

/** The rule file of a new register. */
async function ruleFile(office: Office, id: string): Promise<string> {
  await office.once("rules", () => office.must("register rules court-orders --out rules.json"));
  const rules = JSON.parse(readFileSync(join(office.home, "rules.json"), "utf8"));
  return office.write(`${id}.json`, JSON.stringify({ ...rules, register: id }));
}

async function hasDocument(office: Office, application: number): Promise<boolean> {
  const { documents } = await office.must(`register documents land ${application} --key officer.pem`);
  return documents.some(({ state }: Json) => state === "readable");
}

async function hasOneEach(office: Office, id: string): Promise<boolean> {
  const titles = await Promise.all([id, `${id}-2`].map((number) => titleOf(office, number)));
  return titles.every(({ applications }) => applications.length === 1);
}

export const registerScenarios: Readonly<Record<string, Scenario>> = {
  "register import": async (office, id) => ({
    args: `land ${table(office, id)}`,
    isDone: async () => (await titleOf(office, id)).version === 1 && (await titleOf(office, `${id}-2`)).version === 1,
  }),

  async "register apply"(office, id) {
    await imported(office, id);
    return {
      args: `${sale(id).replace("deed", office.write(id))} --store`,
      async isDone() {
        const [lodged] = (await titleOf(office, id)).applications;
        return lodged !== undefined && hasDocument(office, lodged.application);
      },
    };
  },

  "register approve": onApplication("--key officer.pem", ({ missing }) =>
    missing.every(({ as }: Json) => as !== "officer"),
  ),
  async "register approve --all"(office, id) {
    await imported(office, id);
    const lodge = `register identify land ${id} --to ${await newKey(office, id)} --instrument deed --key officer.pem`;
    const numbers: number[] = (await office.must(lodge)).applications.map(({ application }: Json) => application);
    return {
      args: `land ${numbers[0]} --key senior.pem`,
      async isDone() {
        const all = await Promise.all(numbers.map((number) => applicationOf(office, number)));
        return all.length === 2 && all.every(({ missing }) => missing.every(({ as }: Json) => as !== "senior"));
      },
    };
  },

  "register ask": onApplication("--for survey --key officer.pem", ({ requests }) => requests?.length > 0),
  "register refuse": onApplication("--reason unsigned", ({ state }) => state === "refused"),
  "register withdraw": onApplication("--reason mistake --key clerk.pem", ({ state }) => state === "refused"),
  "register object": onApplication("--reason forged --key senior.pem", ({ objections }) => objections?.length > 0),

  async "register documents"(office, id) {
    await imported(office, id);
    const { application } = await office.must(`register apply ${sale(id)}`);
    return {
      args: `land ${application} --add ${office.write(id)} --key clerk.pem`,
      isDone: () => hasDocument(office, application),
    };
  },

  async "register correct"(office, id) {
    await imported(office, id);
    const [{ application }] = (await titleOf(office, id)).steps;
    return {
      args: `land ${id} ${application} --set place=Elm --instrument ${office.write(id)} --reason mistyped`,
      isDone: (filed) => hasDocument(office, filed.application),
    };
  },

  async "register correct --whole-import"(office, id) {
    await imported(office, id);
    const [{ application }] = (await titleOf(office, id)).steps;
    return { args: `land ${id} ${application} --cancel --reason wrong`, isDone: () => hasOneEach(office, id) };
  },

  async "register import --correct"(office, id) {
    await imported(office, id);
    const rightTable = office.write(`${id}-right.csv`, `number,holder,share\n${id},Ana,1\n${id}-2,Bo,1\n`);
    return { args: `mistyped land ${rightTable}`, isDone: () => hasOneEach(office, id) };
  },

  async "register identify"(office, id) {
    await imported(office, id);
    const isLodged = async (number: string): Promise<boolean> =>
      (await titleOf(office, number)).applications.length > 0;
    return {
      args: `land ${id} --to owner.pem --instrument deed --key officer.pem`,
      isDone: async () => (await isLodged(id)) && isLodged(`${id}-2`),
    };
  },

  async "register order"(office, id) {
    await imported(office, id);
    return {
      args: `land ${id} --freeze ${id} --instrument deed --key court.pem`,
      isDone: async () => (await titleOf(office, id)).entries.some(({ kind }: Json) => kind === "freeze"),
    };
  },

  "register erase": async (office, id) => ({
    args: `${await birth(office, id)} --order deed --reason sealed --all`,
    async isDone() {
      const { fields } = await office.get(`/v1/registers/births/records/${id}`);
      return fields.every(({ value }: Json) => value === undefined);
    },
  }),

  "register extract": issuing("pdf", title),
  "register credential": issuing("sd-jwt", birth),
  "register certificate": issuing("pdf", certifiedBirth),

  async "register rules"(office, id) {
    await staffed(office);
    return {
      args: `${id} --propose ${await ruleFile(office, id)}`,
      isDone: async () => (await office.get(`/v1/registers/${id}/rules`)).register === id,
    };
  },

  "register new": async (office, id) => ({
    args: `${id} --template licenses`,
    isDone: async () =>
      (await office.get(`/v1/registers/${id}/rules`)).register === id &&
      (await office.get(`/v1/registers/${id}/profile`)).version === 1,
  }),

  async "register profile"(office, id) {
    const text = JSON.stringify({ register: "court-orders", title: id });
    return {
      args: `court-orders --propose ${await office.write(`${id}.json`, text)}`,
      isDone: async () => (await office.get("/v1/registers/court-orders/profile")).text === text,
    };
  },

  async "register appoint"(office, id) {
    await staffed(office);
    const officials = async (): Promise<string> => JSON.stringify(await office.must("register rules births"));
    const before = await officials();
    return { args: `births hospital ${await newKey(office, id)}`, isDone: async () => (await officials()) !== before };
  },

  async "register follow"(office, id) {
    await imported(office, id);
    const webhook = await office.once("webhook", () =>
      serve(office.suite, (_path, challenge) => new Response(challenge)),
    );
    return {
      args: `land ${id} --webhook ${webhook}`,
      isDone: async (said) =>
        "ended" in (await office.must(`register follow land --end ${said.id} --secret ${said.secret}`)),
    };
  },
};
