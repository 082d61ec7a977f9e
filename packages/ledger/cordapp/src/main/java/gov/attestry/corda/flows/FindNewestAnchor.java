package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import gov.attestry.corda.SignedAnchorState;
import java.util.UUID;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.StartableByRPC;

/** The newest anchor of a log, as this node knows it; null before the first. */
@StartableByRPC
public final class FindNewestAnchor extends FlowLogic<SignedAnchorState> {
  private final UUID log;

  public FindNewestAnchor(UUID log) {
    this.log = log;
  }

  @Suspendable
  @Override
  public SignedAnchorState call() {
    StateAndRef<SignedAnchorState> newest = AnchorVault.newest(getServiceHub(), log);
    return newest == null ? null : newest.getState().getData();
  }
}
