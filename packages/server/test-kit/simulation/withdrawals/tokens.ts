/** The simulation's tokens: those of programs, and those that devices get for a code. Also the keys of issuers. */
import { createAccessClient, createDeviceClient, createNotaryClient } from "@attestry/core/client";
import { createIssuer } from "../../notary.ts";
import { addCredential, isSuccess } from "./client.ts";
import { checkCredential } from "./law.ts";
import { findSession, invite, mayInvite, useRoles } from "./staff.ts";
import {
  type Credential,
  type DeviceCode,
  type Grant,
  type Maker,
  nextName,
  note,
  type Person,
  report,
  type Token,
  type Withdrawal,
  type World,
} from "./world.ts";

function addTokenCredential(
  world: World,
  { id, name, secret }: Readonly<Record<"id" | "name" | "secret", string>>,
  roles: readonly string[],
  maker?: Maker,
): Token {
  const parent = world.tokens.find((other) => other === maker);
  const token: Token = addCredential(world, {
    kind: "token",
    name,
    id,
    maker,
    isRevoked: false,
    isTakenOver: false,
    isValid: () => !token.isRevoked && (token.isTakenOver || parent === undefined || parent.isValid()),
    roles: () => roles,
    headers: async () => ({ authorization: `Bearer ${secret}` }),
    uses: { "use its role": () => useRoles(token.client, roles) },
  });
  world.tokens.push(token);
  return token;
}

export async function addToken(
  world: World,
  maker: Maker,
  roles: readonly string[],
  name: string = nextName(world, "token"),
): Promise<Token> {
  note(world, `${maker.client.caller.name} adds ${name} as ${roles.join(", ")}`);
  const { id, token: secret = "" } = await createAccessClient(maker.client).addToken({ name, roles });
  return addTokenCredential(world, { id, name, secret }, roles, maker);
}

/**
 * Those that the person made, also with another of these tokens, and that nobody has taken over. A restored copy may lack
 * a takeover, so there those count too.
 */
export function listTokensOf({ tokens, isClosed }: World, person: Person): Token[] {
  const isTheirs = ({ maker, isTakenOver }: Token): boolean =>
    (isClosed || !isTakenOver) &&
    maker !== undefined &&
    (maker.person === person || tokens.some((token) => token === maker && isTheirs(token)));
  return tokens.filter(isTheirs);
}

/** @returns a function that enrolls the device */
export async function inviteDevice(world: World, maker: Maker): Promise<() => Promise<Token>> {
  const name = nextName(world, "camera");
  note(world, `${maker.client.caller.name} makes a code for ${name}`);
  const { code } = await createDeviceClient(maker.client).invite(name);
  const enroll = () => createDeviceClient(world.stranger).enrol(code, createIssuer().signer.publicKey);
  const deviceCode: DeviceCode = addCredential(world, {
    kind: "device code",
    name: `the code for ${name} by ${maker.client.caller.name}`,
    knows: { code: [code] },
    isOpen: true,
    isValid: () => (deviceCode.isOpen &&= mayInvite(maker)),
    uses: {},
    lastUses: { "enroll a device": enroll },
  });
  world.deviceCodes.push(deviceCode);
  return async () => {
    note(world, `${name} is enrolled`);
    const { token: secret } = await enroll();
    deviceCode.isOpen = false;
    const { id = "" } = (await createAccessClient(world.local).listTokens()).find((one) => one.name === name) ?? {};
    return addTokenCredential(world, { id, name, secret }, ["device"]);
  };
}

async function revoke(world: World, token: Token): Promise<void> {
  note(world, `${token.name} is revoked`);
  await createAccessClient(world.local).revokeToken(token.id);
  token.isRevoked = true;
}

interface Key extends Credential {
  readonly id: string;
  isRevoked: boolean;
}

async function enrollKey(world: World): Promise<Key> {
  const issuer = createIssuer();
  const name = nextName(world, "key");
  note(world, `${name} is enrolled`);
  const { id } = await createNotaryClient(world.local).addIssuer({ key: issuer.signer.publicKey });
  async function register(): Promise<void> {
    const [outcome] = await createNotaryClient(world.stranger).register([await issuer.statement()]);
    if (outcome !== undefined && "error" in outcome) throw outcome.error;
  }
  const key: Key = addCredential(world, {
    ...({ kind: "key", name, id, isRevoked: false } as const),
    isValid: () => !key.isRevoked,
    uses: { "register a statement": register },
  });
  return key;
}

export const tokenWithdrawals: Readonly<Record<string, Withdrawal>> = {
  "revoked key": {
    ends: ["key"],
    listTargets: ({ credentials }) => credentials.filter((one) => one.kind === "key" && one.isValid()),
    createTarget: enrollKey,
    async run(world, key: Key) {
      note(world, `${key.name} is revoked`);
      await createNotaryClient(world.local).revokeIssuer(key.id, "stolen");
      key.isRevoked = true;
    },
  },
  "revoked token": {
    ends: ["token", "invitation"],
    listTargets: ({ tokens }) => tokens.filter((token) => token.isValid()),
    async createTarget(world) {
      const token = await addToken(world, { client: world.local }, ["administrator", "custodian", "registrar"]);
      await invite(world, token, ["administrator"]);
      return token;
    },
    run: revoke,
  },
  "revoked device": {
    ends: ["token"],
    listTargets: ({ tokens }) => tokens.filter((token) => token.isValid() && token.maker === undefined),
    createTarget: async (world) => (await inviteDevice(world, await findSession(world, "administrator")))(),
    run: revoke,
  },
};

export const tokenGrants: Readonly<Record<string, Grant>> = {
  key: async (world) => checkCredential(world, await enrollKey(world)),
  async token(world) {
    const role = world.dice.pick(["administrator", "auditor", "custodian", "reader", "registrar"]) as string;
    await addToken(world, await findSession(world, "administrator"), [role]);
  },
  async "program that uses a key twice"(world) {
    const { client, name } = await addToken(world, { client: world.local }, ["issuer", "creator"]);
    const notarize = (digit: string) =>
      client.post("/v1/notarize", { sha256: digit.repeat(64) }, { "idempotency-key": "order 17" });
    if (!isSuccess(await notarize("1")) || !isSuccess(await notarize("1"))) report(world, `${name} cannot notarize`);
    const { status } = await notarize("2");
    if (status !== 409) report(world, `the same Idempotency-Key with another hash gets ${status}`);
  },
};
