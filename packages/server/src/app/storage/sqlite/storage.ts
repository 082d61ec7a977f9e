/**
 * The embedded `Storage`: files of the data folder. Every process that writes holds the folder's lock (`lockFolder`).
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { hasLog } from "../../../db/sqlite/database.ts";
import type { DataFolder } from "../../../folder/data-folder.ts";
import { openSqliteIssuerStore } from "../../../log/issuers/sqlite-store.ts";
import { openSqliteStore } from "../../../log/store/sqlite/log-store.ts";
import type { Storage } from "../storage.ts";

export function embeddedStorage({ folder, issuers, registers }: DataFolder): Storage {
  return {
    isShared: false,
    hasLog: async () => hasLog(folder),
    openLog: async ({ origin, readOnly }) => openSqliteStore({ folder, origin, readOnly, isLocked: true }),
    hasIssuers: async () => (statSync(issuers, { throwIfNoEntry: false })?.size ?? 0) > 0,
    openIssuers: async (readOnly) => openSqliteIssuerStore(issuers, { readOnly }),
    async openCatalogue(readOnly = false) {
      const { openSqliteCatalogue } = await import("../../../vault/catalogue/sqlite-catalogue.ts");
      return openSqliteCatalogue({ folder, readOnly, freeLocks: !readOnly });
    },
    async openObjects() {
      const { openFsStore } = await import("../../../vault/objects/fs-store.ts");
      return openFsStore({ folder: join(folder, "objects") });
    },
    async openRegisters(readOnly = false) {
      if (readOnly && !existsSync(registers)) throw new AttestryError("NOT_FOUND", "There is no file registers.db.");
      const { openRegisterStore } = await import("../../../registers/sqlite/store.ts");
      return openRegisterStore(registers, { readOnly });
    },
    close: async () => {},
  };
}
