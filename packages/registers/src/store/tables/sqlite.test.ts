import { temporaryFolder } from "../../../../../test-kit/notary.ts";
import { testRegisterStore } from "../../../../../test-kit/registers/store.contract.ts";
import { filesIn } from "../../../../../test-kit/storage.ts";
import { openRegisterStore } from "../register-store.ts";

testRegisterStore("SQLite", async (t) => {
  const storage = filesIn(temporaryFolder(t));
  return { open: () => openRegisterStore(storage) };
});
