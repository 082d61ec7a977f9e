package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import gov.attestry.corda.SignedAnchorState;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.FlowSession;
import net.corda.core.flows.InitiatedBy;
import net.corda.core.flows.SendTransactionFlow;
import net.corda.core.transactions.SignedTransaction;

/** The other side of {@link ReachMember}. */
@InitiatedBy(ReachMember.class)
public final class AnswerMember extends FlowLogic<Void> {
  private final FlowSession session;

  public AnswerMember(FlowSession session) {
    this.session = session;
  }

  @Suspendable
  @Override
  public Void call() throws FlowException {
    LogPosition theirs = session.receive(LogPosition.class).unwrap(position -> position);
    StateAndRef<SignedAnchorState> newest = AnchorVault.newest(getServiceHub(), theirs.getLog());
    boolean isBehind = newest != null && newest.getState().getData().getSize() > theirs.getSize();
    session.send(isBehind);
    if (isBehind) {
      SignedTransaction transaction =
          getServiceHub().getValidatedTransactions().getTransaction(newest.getRef().getTxhash());
      subFlow(new SendTransactionFlow(session, transaction));
    }
    return null;
  }
}
