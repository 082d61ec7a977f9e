/** "Add to wallet": a QR code with which a person's wallet fetches a credential of their own record. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { PreviewLabel } from "../../parts/preview-label.tsx";
import { QrCode } from "../../parts/share-link.tsx";
import { fetchSession } from "../../session.ts";
import { useAction } from "../../use-action.ts";
import { readCurrentPass, signPass } from "./pass.ts";
import { createRegistersClient } from "./register-client.ts";
import type { Terms } from "./terms.ts";

interface AddToWalletProps {
  readonly terms: Terms;
  readonly record: { readonly register: string; readonly number: string };
}

/** How long the offer is shown: a little less than the notary allows, by this device's own clock. */
const offerTtlMs = 280_000;

export function AddToWallet({ terms: { documents: words }, record: { register, number } }: AddToWalletProps): VNode {
  const { busy, error, run } = useAction();
  const [offer, setOffer] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setOffer(undefined), offerTtlMs);
    return () => clearTimeout(timer);
  }, [offer]);
  const requestOffer = (): Promise<boolean> =>
    run(async () => {
      if (readCurrentPass() === undefined) await signPass();
      setOffer((await createRegistersClient(await fetchSession()).walletOffer(register, number)).offer);
    });
  return (
    <div class="own-document">
      {error && <FailureAlert words={words} error={error} />}
      <div class="buttons">
        <Button
          label={offer === undefined ? words.wallet.add : words.wallet.newCode}
          disabled={busy}
          onClick={requestOffer}
        />
      </div>
      <p role="status">{offer !== undefined && words.wallet.scan}</p>
      {offer !== undefined && (
        <>
          <QrCode text={offer} label={words.wallet.code} />
          <p>
            <a href={offer}>{words.wallet.open}</a>
          </p>
          <PreviewLabel feature="wallets" />
        </>
      )}
    </div>
  );
}
