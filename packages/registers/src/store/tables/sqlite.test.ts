import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { testRegisterStore } from "../../../test-kit/store.contract.ts";
import { openRegisterStore } from "../register-store.ts";

testRegisterStore("SQLite", async (t) => {
  const storage = filesIn(temporaryFolder(t));
  return { open: () => openRegisterStore(storage) };
});
