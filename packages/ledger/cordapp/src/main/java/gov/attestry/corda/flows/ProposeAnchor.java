package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import gov.attestry.corda.AnchorContract;
import gov.attestry.corda.SignedAnchorState;
import java.time.Duration;
import java.time.Instant;
import net.corda.core.contracts.AttachmentConstraint;
import net.corda.core.contracts.HashAttachmentConstraint;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.contracts.TimeWindow;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.StartableByRPC;
import net.corda.core.identity.Party;
import net.corda.core.transactions.SignedTransaction;
import net.corda.core.transactions.TransactionBuilder;

/** The transaction of an anchor, signed by this node. The other members come next, then the notary. */
@StartableByRPC
public final class ProposeAnchor extends FlowLogic<SignedTransaction> {
  /** How far the notary's clock may be behind this node's. */
  private static final Duration TOLERANCE = Duration.ofSeconds(30);

  /** How long members and notary may take. The end of it is the time that the anchor proves. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final SignedAnchorState anchor;
  private final byte[] logSignature;

  public ProposeAnchor(SignedAnchorState anchor, byte[] logSignature) {
    this.anchor = anchor;
    this.logSignature = logSignature;
  }

  @Suspendable
  @Override
  public SignedTransaction call() throws FlowException {
    Party notary = getServiceHub().getNetworkMapCache().getNotaryIdentities().get(0);
    Instant now = getServiceHub().getClock().instant();
    StateAndRef<SignedAnchorState> before = AnchorVault.newest(getServiceHub(), anchor.getLinearId().getId());
    TransactionBuilder transaction =
        new TransactionBuilder(notary)
            .addOutputState(anchor, before == null ? installedContract() : before.getState().getConstraint())
            .addCommand(new AnchorContract.SignedAnchor(logSignature), getOurIdentity().getOwningKey())
            .setTimeWindow(TimeWindow.between(now.minus(TOLERANCE), now.plus(PATIENCE)));
    if (before != null) transaction.addInputState(before);
    transaction.verify(getServiceHub());
    return getServiceHub().signInitialTransaction(transaction);
  }

  /** A chain keeps the rules that it began with: the network's parameters may allow a version that asks for no signature. */
  private AttachmentConstraint installedContract() {
    String contract = AnchorContract.class.getName();
    return new HashAttachmentConstraint(getServiceHub().getCordappProvider().getContractAttachmentID(contract));
  }
}
