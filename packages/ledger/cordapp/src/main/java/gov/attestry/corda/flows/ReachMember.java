package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import gov.attestry.corda.SignedAnchorState;
import java.util.UUID;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.FlowSession;
import net.corda.core.flows.InitiatingFlow;
import net.corda.core.flows.ReceiveTransactionFlow;
import net.corda.core.flows.StartableByRPC;
import net.corda.core.identity.Party;
import net.corda.core.node.StatesToRecord;

/**
 * Ends when the member has answered; never, if it is down. A member that knows a newer anchor of the log sends it, so
 * that a node which has lost its anchors can resume from there.
 */
@InitiatingFlow
@StartableByRPC
public final class ReachMember extends FlowLogic<Void> {
  private final Party member;
  private final UUID log;

  public ReachMember(Party member, UUID log) {
    this.member = member;
    this.log = log;
  }

  @Suspendable
  @Override
  public Void call() throws FlowException {
    StateAndRef<SignedAnchorState> newest = AnchorVault.newest(getServiceHub(), log);
    long size = newest == null ? 0 : newest.getState().getData().getSize();
    FlowSession session = initiateFlow(member);
    boolean isBehind = session.sendAndReceive(Boolean.class, new LogPosition(log, size)).unwrap(answer -> answer);
    if (isBehind) subFlow(new ReceiveTransactionFlow(session, true, StatesToRecord.ALL_VISIBLE));
    return null;
  }
}
