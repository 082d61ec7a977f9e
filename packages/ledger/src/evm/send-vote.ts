/** Sends a member's vote while other members may be voting too. */
import { isAttestryError } from "@attestry/core";

/**
 * A vote's gas is estimated before the votes that precede it in its block. After them it may be the deciding one, which
 * needs far more gas. So a vote that fails in a block is sent once more, with an estimate that counts those votes.
 * @param send resolves once the vote is in a block
 * @param isCarried whether the others' votes have decided the matter; the contract then refuses this one
 * @throws as `send`
 */
export async function sendVote(send: () => Promise<unknown>, isCarried: () => Promise<boolean>): Promise<void> {
  for (const isLastAttempt of [false, true]) {
    try {
      await send();
      return;
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "POLICY_LEDGER") throw error;
      if (await isCarried()) return;
      if (isLastAttempt || error.data["failedTransaction"] === undefined) throw error;
    }
  }
}
