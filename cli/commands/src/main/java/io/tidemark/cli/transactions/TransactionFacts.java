package io.tidemark.cli.transactions;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/** A transactional id and its current transaction; the output of {@code transactions describe --json}. */
record TransactionFacts(String transactionalId, String state, int coordinator, long producerId,
        int producerEpoch, long timeoutMs, OptionalLong openMs, List<PartitionJson> partitions) {
    static final Set<TransactionState> OPEN = Set.of(TransactionState.ONGOING,
            TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT,
            TransactionState.PREPARE_EPOCH_FENCE);

    static TransactionFacts read(ClusterClient cluster, String id) throws CommandException {
        TransactionDescription it = cluster
                .awaitUnless(TransactionalIdNotFoundException.class,
                        cluster.admin().describeTransactions(List.of(id)).description(id))
                .orElseThrow(() -> new CommandException("There is no transactional id '" + id
                        + "'; 'tidemark transactions list' lists them"));
        OptionalLong openMs = it.transactionStartTimeMs().stream().filter(_ -> OPEN.contains(it.state()))
                .map(start -> Math.max(0, SystemClock.INSTANCE.wallMs() - start)).findFirst();
        return new TransactionFacts(id, it.state().toString(), it.coordinatorId(), it.producerId(),
                it.producerEpoch(), it.transactionTimeoutMs(), openMs,
                it.topicPartitions().stream().sorted(TopicPartitions.BY_NAME).map(PartitionJson::of)
                        .toList());
    }

    boolean isUndecided() {
        return state.equals(TransactionState.ONGOING.toString());
    }

    void print(PrintWriter out) {
        out.println("%s: %s%s, timeout %s, producer %d in epoch %d, coordinator %d".formatted(
                ConsoleText.sanitize(transactionalId), state,
                openMs.isPresent() ? ", open for " + Wording.duration(openMs.getAsLong()) : "",
                Wording.duration(timeoutMs), producerId, producerEpoch, coordinator));
        Table table = new Table("TOPIC", "PARTITION");
        partitions.forEach(each -> table.row(each.topic(), each.partition()));
        table.print(out, "  ");
        out.flush();
    }
}
