package gov.attestry.corda.flows;

import static java.util.Collections.singletonList;

import co.paralleluniverse.fibers.Suspendable;
import java.util.ArrayList;
import java.util.List;
import net.corda.core.crypto.TransactionSignature;
import net.corda.core.flows.FlowException;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.NotaryFlow;
import net.corda.core.flows.StartableByRPC;
import net.corda.core.node.StatesToRecord;
import net.corda.core.transactions.SignedTransaction;

/**
 * Has an anchor notarised and keeps it. Never stop it in between: the notary would know the anchor, and this node could
 * not follow it. It resumes by itself after a restart.
 */
@StartableByRPC
public final class RecordAnchor extends FlowLogic<SignedTransaction> {
  private final SignedTransaction proposed;

  public RecordAnchor(SignedTransaction proposed) {
    this.proposed = proposed;
  }

  @Suspendable
  @Override
  public SignedTransaction call() throws FlowException {
    List<TransactionSignature> signatures = new ArrayList<>(subFlow(new NotaryFlow.Client(proposed)));
    SignedTransaction notarised = proposed.plus(signatures);
    getServiceHub().recordTransactions(StatesToRecord.ALL_VISIBLE, singletonList(notarised));
    return notarised;
  }
}
