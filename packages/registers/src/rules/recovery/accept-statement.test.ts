import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import { type RecoveryStatement, recoveryStatementHash } from "@attestry/core/internal/recovery";
import { party } from "../../../../core/test-kit/register-people.ts";
import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import { testCases } from "../../../../server/test-kit/cases.ts";
import {
  announced,
  announcementId,
  approve,
  createContext,
  rulesOf,
  ruleTextOf,
  signed,
  signSheet,
} from "../../../test-kit/recovery-log.ts";
import { acceptRecoveryStatement } from "./accept-statement.ts";

interface Case extends Omit<RecoveryStatement, "register"> {
  /** Default: Ana. */
  readonly by?: string;
  readonly actions?: RecordedAction[];
  readonly signedHash?: string;
  readonly hasEnded?: boolean;
}

const [proposalId, otherHash] = ["1".repeat(64), "2".repeat(64)];

async function accept({ by = "Ana", actions = [], signedHash, hasEnded, ...content }: Case): Promise<string> {
  const statement = { register: "land", ...content };
  const context = createContext(rulesOf("Ana", "Eva"), actions, {
    reader: {
      listProposals: async () =>
        ["earlier", proposalId].map((id) => ({ id, text: ruleTextOf("Ida", "Joe", { version: 2 }), time: 0 })),
    },
    async checkKeyMayAct() {
      if (hasEnded) throw new AttestryError("POLICY_FORBIDDEN");
    },
  });
  let outcome = "known";
  await acceptRecoveryStatement(
    context,
    statement,
    // A browser may send a second signature, which is not valid.
    [await approve("Mal", otherHash), await approve(by, signedHash ?? recoveryStatementHash(statement))],
    async () => {
      outcome = "logged";
    },
  );
  return outcome;
}

const sheet = await signSheet();
const address: Case = { kind: "address", about: "ana@example.org" };
const addresses = await Array.fromAsync({ length: 16 }, (_, index) => signed("Ana", "address", `${index}@example.org`));
testCases("an address", accept, {
  "of a holder": [{ ...address, actions: addresses.slice(1) }, "logged"],
  "given twice": [{ ...address, about: "0@example.org", actions: addresses }, "known"],
  "the seventeenth": [{ ...address, actions: addresses }, "POLICY_TOO_LARGE"],
  "that is none": [{ ...address, about: "ana" }, "MALFORMED_REQUEST"],
  "with a signature of something else": [{ ...address, signedHash: otherHash }, "VERIFY_SIGNATURE"],
  "of a stranger": [{ ...address, by: "Mal" }, "POLICY_FORBIDDEN"],
  "by an ended passkey": [{ ...address, hasEnded: true }, "POLICY_FORBIDDEN"],
});

const key: Case = { kind: "key", about: otherHash };
const keys = await Array.fromAsync({ length: 16 }, (_, index) => signed("Ana", "key", String(index).padStart(64, "0")));
testCases("a recovery key", accept, {
  "that names the one before": [{ ...key, actions: sheet, previousKey: party("sheet") }, "logged"],
  "that does not": [{ ...key, actions: sheet }, "CONFLICT_EXISTS"],
  "that is in force": [{ ...key, about: party("sheet"), actions: sheet }, "known"],
  "signed twice": [{ ...key, about: party("sheet"), actions: sheet.slice(0, 1) }, "known"],
  "that is no hash": [{ ...key, about: "key" }, "MALFORMED_REQUEST"],
  "by an ended passkey": [{ ...key, hasEnded: true }, "POLICY_FORBIDDEN"],
  "a holder's seventeenth": [{ ...key, actions: keys }, "POLICY_TOO_LARGE"],
  "another holder's first": [{ ...key, actions: keys, by: "Eva" }, "logged"],
  "seconded by a holder who has made sixteen": [
    { ...key, actions: [...keys, await signed("Eva", "key", otherHash)] },
    "logged",
  ],
});

const newSheet = await Promise.all(["Ana", "Eva"].map((name) => signed(name, "key", party("new"), party("sheet"))));
const approval: Case = { kind: "approval", about: proposalId, by: "sheet", actions: sheet };
testCases("the key's approval", accept, {
  "of a pending proposal": [approval, "logged"],
  "of the key itself": [{ ...approval, about: party("sheet") }, "NOT_FOUND"],
  "after that of another proposal": [
    { ...approval, actions: [...sheet, await signed("sheet", "approval", otherHash)] },
    "logged",
  ],
  "given twice": [{ ...approval, actions: [...sheet, await signed("sheet", "approval", proposalId)] }, "known"],
  "after that of a replaced key": [
    { ...approval, by: "new", actions: [...sheet, await signed("sheet", "approval", proposalId), ...newSheet] },
    "logged",
  ],
  "of nothing that is pending": [{ ...approval, about: otherHash }, "NOT_FOUND"],
});

const earlier = { ...announced, event: Uint8Array.of(1) };
const objection: Case = { kind: "objection", about: announcementId, actions: [announced] };
testCases("an objection", accept, {
  "by an ended passkey": [{ ...objection, hasEnded: true }, "logged"],
  "after another": [{ ...objection, actions: [announced, await signed("Eva", "objection", announcementId)] }, "known"],
  "after one to another announcement": [
    {
      ...objection,
      actions: [earlier, await signed("Eva", "objection", encodeHex(sha256(earlier.event))), announced],
    },
    "logged",
  ],
  "to an unknown announcement": [{ ...objection, about: otherHash }, "POLICY_FORBIDDEN"],
});
