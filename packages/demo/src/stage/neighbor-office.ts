/** The invented office next door: a second notary in this process, which is paired with the county (docs/trust/witness.md). */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { createPairingClient, type Pairing, type PairingClient, type PairingList } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { writeAtomicallySync } from "@attestry/files";
import { dataFolder, type RunningServer, type ServerOptions, startServer } from "@attestry/server";
import type { DemoFolder } from "./demo-folder.ts";

export interface NeighborOffice extends AsyncDisposable {
  /**
   * Pairs the two offices as their administrators would, unless they are paired at the neighbor's present address.
   * Resolves when the neighbor cosigns the county's log.
   * @throws UNAVAILABLE_SERVER if it does not
   */
  pairWith(county: RunningServer): Promise<void>;
}

/** Verdicts and the status page repeat this name, so it says itself that the office is invented. */
const neighborName = "Juniper County (invented)";
/** The neighbor listens here. A notary contacts a partner on a private network only if its settings name that network. */
export const neighborHost = "127.0.0.1";
const pairingTimeoutMs = 120_000;

/** A pairing names the partner's address, so the neighbor takes the port of its last start again, if that is free. */
export async function startNeighborOffice(
  folder: DemoFolder,
  commonOptions: Partial<ServerOptions>,
): Promise<NeighborOffice> {
  const data = join(folder.path, "neighbor");
  const portPath = join(data, "port");
  const startOn = (port: number): Promise<RunningServer> =>
    startServer({
      ...commonOptions,
      data,
      origin: folder.origin.replace("larkspur", "juniper"),
      agency: { name: neighborName },
      registers: [],
      host: neighborHost,
      port,
    });
  const lastPort = existsSync(portPath) ? Number(readFileSync(portPath, "utf8")) : 0;
  const server = await startOn(lastPort).catch((error: unknown) => {
    if (lastPort !== 0 && isAttestryError(error) && error.code === "USAGE") return startOn(0);
    throw error;
  });
  writeAtomicallySync(portPath, new URL(server.url).port);

  async function pairWith(countyServer: RunningServer): Promise<void> {
    const county = connectAsAdministrator(countyServer, folder.path);
    const withNeighbor = listInForce(await county.list()).filter(({ organization }) => organization === neighborName);
    if (!withNeighbor.some(({ url }) => url === server.url)) {
      const neighbor = connectAsAdministrator(server, data);
      // An office that has moved must end its pairing first. The keys stay the same, so earlier proofs still verify.
      for (const { id } of withNeighbor) await county.end(id);
      for (const { id } of listInForce(await neighbor.list())) await neighbor.end(id);
      await exchangeInvitation(neighbor, county);
    }
    const isCosigning = async (): Promise<boolean> =>
      countyServer.notary.status.witnesses.some(
        ({ organization, lastSize }) => organization === neighborName && lastSize > 0,
      );
    if (!(await waitFor(isCosigning, pairingTimeoutMs, 20)))
      throw new AttestryError(
        "UNAVAILABLE_SERVER",
        `${neighborName} does not cosign the county's log. For a new county, delete ${folder.path}.`,
      );
  }

  return { pairWith, [Symbol.asyncDispose]: server.close };
}

/** Only the county asks to be vouched for, so the neighbor never needs the county's address, which may change. */
async function exchangeInvitation(neighbor: PairingClient, county: PairingClient): Promise<void> {
  const { id = "", invitation = "" } = (await neighbor.invite(false)).pairings.at(-1) ?? {};
  const codeOf = ({ pairings }: PairingList): string => pairings.find((pairing) => pairing.id === id)?.code ?? "";
  const countysCode = codeOf(await county.accept(invitation, true));
  const neighborsCode = codeOf(await neighbor.list());
  // Each office confirms the code that the other shows, as on the telephone.
  await neighbor.confirm(id, countysCode);
  await county.confirm(id, neighborsCode);
}

function connectAsAdministrator({ url }: RunningServer, data: string): PairingClient {
  return createPairingClient({ url, token: readFileSync(dataFolder(data).adminToken, "utf8").trim() });
}

function listInForce({ pairings }: PairingList): Pairing[] {
  return pairings.filter(({ state }) => state === "confirmed" || state === "active");
}
