package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import net.corda.core.crypto.Crypto;
import net.corda.core.crypto.TransactionSignature;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.FlowSession;
import net.corda.core.flows.InitiatingFlow;
import net.corda.core.flows.SendTransactionFlow;
import net.corda.core.flows.StartableByRPC;
import net.corda.core.identity.Party;
import net.corda.core.transactions.SignedTransaction;

/** One member's signature of an anchor. Each member is asked on its own, so that one who refuses or stays silent stops nobody. */
@InitiatingFlow
@StartableByRPC
public final class AskSignature extends FlowLogic<TransactionSignature> {
  private final SignedTransaction proposed;
  private final Party member;

  public AskSignature(SignedTransaction proposed, Party member) {
    this.proposed = proposed;
    this.member = member;
  }

  @Suspendable
  @Override
  public TransactionSignature call() throws FlowException {
    FlowSession session = initiateFlow(member);
    subFlow(new SendTransactionFlow(session, proposed));
    TransactionSignature signature = session.receive(TransactionSignature.class).unwrap(answer -> answer);
    if (!isSound(signature)) throw new FlowException("The signature of " + member + " is not valid.");
    return signature;
  }

  /** One signature that verifiers refuse would spoil the whole proof. */
  private boolean isSound(TransactionSignature signature) {
    PublicKey key = member.getOwningKey();
    try {
      return signature.getBy().equals(key)
          && signature.getPartialMerkleTree() == null
          && signature.getSignatureMetadata().getSchemeNumberID() == Crypto.findSignatureScheme(key).getSchemeNumberID()
          && signature.isValid(proposed.getId());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }
}
