package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import gov.attestry.corda.SignedAnchorState;
import java.util.List;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.FlowSession;
import net.corda.core.flows.InitiatedBy;
import net.corda.core.flows.ReceiveTransactionFlow;
import net.corda.core.node.StatesToRecord;
import net.corda.core.transactions.SignedTransaction;
import net.corda.core.transactions.WireTransaction;

/** The other side of {@link AskSignature}: signs what obeys the rules, and no second history of a log. */
@InitiatedBy(AskSignature.class)
public final class SignAnchor extends FlowLogic<Void> {
  private final FlowSession session;

  public SignAnchor(FlowSession session) {
    this.session = session;
  }

  @Suspendable
  @Override
  public Void call() throws FlowException {
    // This runs the contract.
    SignedTransaction proposed = subFlow(new ReceiveTransactionFlow(session, false, StatesToRecord.NONE));
    check(proposed.getTx());
    session.send(getServiceHub().createSignature(proposed));
    return null;
  }

  private void check(WireTransaction transaction) throws FlowException {
    List<SignedAnchorState> anchors = transaction.outputsOfType(SignedAnchorState.class);
    if (anchors.size() != 1 || transaction.getCommands().size() != 1) {
      throw new FlowException("Only anchors are signed here.");
    }
    if (!transaction.getCommands().get(0).getSigners().contains(session.getCounterparty().getOwningKey())) {
      throw new FlowException("The log has asked another member to send this anchor.");
    }
    SignedAnchorState anchor = anchors.get(0);
    boolean isFirst = transaction.getInputs().isEmpty();
    if (isFirst && AnchorVault.newest(getServiceHub(), anchor.getLinearId().getId()) != null) {
      throw new FlowException("The log " + anchor.getOrigin() + " has anchors already, and this one does not follow them.");
    }
  }
}
