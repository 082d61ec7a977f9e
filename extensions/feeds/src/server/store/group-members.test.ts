import { stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { StoredAlarm } from "./feed-store.ts";
import { countReviewed, readMembers } from "./group-members.ts";

const group = stub<StoredAlarm>({ id: "a", kind: "changed", state: "open", hasMembers: true, count: 2 });

testCases(
  "a group keeps under review",
  (changes: Partial<StoredAlarm>) =>
    countReviewed({ ...group, ...changes }, stub({ nights: [{ memberCounts: { shortened: 1 } }, {}] })),
  {
    "what the office may have withdrawn": [{ isWithdrawal: true }, 2],
    "only what a later export has not brought back": [{ isWithdrawal: true, id: "shortened" }, 1],
    "also once that is accepted": [{ isWithdrawal: true, state: "accepted" }, 2],
    "not once it is rejected": [{ isWithdrawal: true, state: "rejected" }, 0],
    "nothing that a truncated export lacks": [{ kind: "vanished" }, 0],
    "what is accepted as deleted": [{ kind: "vanished", state: "accepted" }, 2],
    "no accepted corrections": [{ state: "accepted" }, 0],
    "nothing without a list": [{ isWithdrawal: true, hasMembers: false }, 0],
  },
);

testCases(
  "a group's list",
  async (pageCount: number) =>
    (
      await readMembers(
        { readListPage: async <T>(_list: string, page: number) => (page < pageCount ? [["B-1", ""] as T] : undefined) },
        group,
        {
          nights: [],
        },
      )
    )?.length,
  { "is read from all its pages": [2, 2], "is lost, and not shorter, without one of them": [1, undefined] },
);
