/**
 * Each device's erased uploads, as the versions of one fact (docs/format/vault.md, "Erasures for devices"). A device
 * copies its list, so that it uploads none of them again if a restore loses both a file and its erasure.
 */
import { randomBytes } from "node:crypto";
import { decodeUtf8, encodeHex, encodeUtf8 } from "@attestry/core";
import type { DeviceErasurePage } from "@attestry/core/client";
import { createKeyedLock } from "@attestry/core/lock";
import { deviceNameOfLabel } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Fact, FactStore, StatedVersion } from "@attestry/notary/internal/map";
import { stateFacts, type Vault } from "@attestry/vault/internal/vault";
import type { Logger } from "pino";

export interface DeviceErasures {
  /** @param cursor of the page before. If the list does not have it, as after a restore, the first page is returned. */
  list(device: string, cursor: string | undefined): Promise<DeviceErasurePage>;
}

const listName = "device erasures";
const pageSize = 200;
const idLength = 26;

/** The random bytes after the id tell a version from the one that takes its place after a restore. */
const cursorOf = ({ version, value }: StatedVersion): string => `${version}-${encodeHex(value.subarray(idLength))}`;

export function trackDeviceErasures(
  { credentials, notaryIssuer: issuer }: Pick<AccessControl, "credentials" | "notaryIssuer">,
  vault: Pick<Vault, "onErased" | "readCustodyEvents"> | undefined,
  logger: Pick<Logger, "error">,
): DeviceErasures {
  const lock = createKeyedLock();

  /** Undefined if no device has that name now. */
  async function openFacts(device: string): Promise<FactStore | undefined> {
    await issuer.notaryState.log.refresh();
    const credential = (await credentials.findLookAlikes(device)).find(
      ({ name, roles }) => name === device && roles.includes("device"),
    );
    return credential && issuer.notaryState.factStore(encodeUtf8(credential.key));
  }

  /** Safe to repeat. */
  async function append(device: string, id: string): Promise<void> {
    const facts = await openFacts(device);
    if (facts === undefined) return;
    // Another notary may take the version first.
    for (;;) {
      const [list, listed] = (await facts.read([listName, `device erasure ${id}`])) as [Fact, Fact];
      if (listed.version > 0) return;
      const value = Uint8Array.of(...encodeUtf8(id), ...randomBytes(32 - idLength));
      await stateFacts(issuer, [facts.nextVersion(list, value), facts.nextVersion(listed, new Uint8Array(32))]);
    }
  }

  vault?.onErased(async (id) => {
    try {
      const [stored] = await vault.readCustodyEvents(id);
      const device = stored && deviceNameOfLabel(stored.event.who);
      if (device !== undefined) await lock.run([device], () => append(device, id));
    } catch (err) {
      logger.error({ err, id }, "if a device stored this erased file, it was not told; erase the file again");
    }
  });

  return {
    async list(device, cursor) {
      const facts = await openFacts(device);
      if (facts === undefined) return { ids: [] };
      const claimed = Number(/^\d{1,15}/.exec(cursor ?? "")?.[0] ?? 0);
      const [known] = await facts.listVersionsAfter({ name: listName, version: claimed - 1 }, 1);
      const version = known !== undefined && cursorOf(known) === cursor ? claimed : 0;
      const page = await facts.listVersionsAfter({ name: listName, version }, pageSize);
      const last = page.at(-1);
      const ids = page.map(({ value }) => decodeUtf8(value.subarray(0, idLength)));
      return { ids, ...(last && { cursor: cursorOf(last) }) };
    },
  };
}
