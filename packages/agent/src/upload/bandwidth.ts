/** Limits the bandwidth that uploads use. */
import type { UploadState, VaultClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";

/** Each second's bytes are sent in this many parts, so that signed statements can be sent in between. */
const partsPerSecond = 2;

/** The same vault, with uploads limited to this many bytes per second. */
export function withinBandwidth(vault: VaultClient, bytesPerSecond: number | undefined): VaultClient {
  if (bytesPerSecond === undefined) return vault;
  const most = Math.ceil(bytesPerSecond / partsPerSecond);
  let free = 0; // when the connection may be used again
  return {
    ...vault,
    async append(id, offset, content) {
      let state: UploadState | undefined;
      for (let at = 0; state === undefined || at < content.length; at += most) {
        await pause(free - performance.now());
        const part = content.subarray(at, at + most);
        free = Math.max(free, performance.now()) + (part.length / bytesPerSecond) * 1000;
        state = await vault.append(id, offset + at, part);
        // The vault has another offset than expected. Stop, and return the vault's offset to the caller.
        if (state.offset !== offset + at + part.length) break;
      }
      return state;
    },
  };
}
