import type { RecordedAction } from "../../../../../packages/notary/src/access/action-event.ts";
import type { Principal } from "../../../../../packages/notary/src/access/roles.ts";
import { type Stub, stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { StoredFeed } from "../store/feed-store.ts";
import { approveFeed } from "./approve-feed.ts";

type Deps = Parameters<typeof approveFeed>[0];

const tokenAdded = {
  ...stub<RecordedAction>({ action: "token-added", signInMethod: "token", actorId: "maker" }),
  facts: { id: "own" },
  details: { owned: true },
};
const access = stub<Deps["access"]>({ sources: { readHistory: async () => ({ actions: [tokenAdded] }) } });
const custodian = stub<Principal>({ kind: "token", id: "own" });
const definitions = [{ hash: "old" }, { hash: "seen" }];

testCases(
  "a custodian's approval",
  async (changes: Stub<StoredFeed>) => {
    const stored: unknown[] = [];
    const store = stub<Deps["store"]>({
      putFeed: async (_principal, { approvedHash, definitions }) => void stored.push({ approvedHash, definitions }),
    });
    await approveFeed(
      { access, store },
      custodian,
      stub({ target: "cases", definitions, proposedBy: ["Eva"], ...changes }),
      "seen",
    );
    return stored;
  },
  {
    "replaces the earlier settings": [{}, [{ approvedHash: "seen", definitions: [{ hash: "seen" }] }]],
    "is logged once": [{ approvedHash: "seen" }, []],
    "does not count for a register": [{ target: "register" }, "POLICY_FORBIDDEN"],
    "does not count for their own settings": [{ proposedBy: ["token own"] }, "POLICY_FORBIDDEN"],
    "nor for those of their token's owner": [{ proposedBy: ["token maker"] }, "POLICY_FORBIDDEN"],
    "does not count for later settings": [{ definitions: [...definitions, { hash: "later" }] }, "CONFLICT_EXISTS"],
    "does not start a stopped feed": [{ definitions: [] }, "CONFLICT_EXISTS"],
  },
);
