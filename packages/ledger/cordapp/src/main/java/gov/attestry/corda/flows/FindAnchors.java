package gov.attestry.corda.flows;

import co.paralleluniverse.fibers.Suspendable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.corda.core.contracts.LinearState;
import net.corda.core.contracts.StateAndRef;
import net.corda.core.flows.FlowLogic;
import net.corda.core.flows.StartableByRPC;
import net.corda.core.transactions.SignedTransaction;

/** The transactions of a log's anchors of one size: at most one, unless the first anchor was made twice. */
@StartableByRPC
public final class FindAnchors extends FlowLogic<List<SignedTransaction>> {
  private final UUID log;
  private final long size;

  public FindAnchors(UUID log, long size) {
    this.log = log;
    this.size = size;
  }

  @Suspendable
  @Override
  public List<SignedTransaction> call() {
    List<SignedTransaction> transactions = new ArrayList<>();
    for (StateAndRef<LinearState> anchor : AnchorVault.ofSize(getServiceHub(), log, size)) {
      transactions.add(getServiceHub().getValidatedTransactions().getTransaction(anchor.getRef().getTxhash()));
    }
    return transactions;
  }
}
