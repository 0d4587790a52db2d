package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.records.ScheduleValidation.ScheduleVerdict;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Validates the records of batches with their schemas, or as schedules, where the topic requires that. This may
 * take a while; later batches of the same producer and partition then wait behind the batch, and other producers go on.
 * Owned by the shard.
 */
record ValidatedAppends(SchemaValidation schemas, ScheduleValidation schedules, WaitingWrites waiting,
        Clock clock) {
    private static final CompletableFuture<Optional<Invalid>> NOT_REFUSED = CompletableFuture
            .completedFuture(Optional.empty());

    /** What {@link #inspect} has found out about a batch; the last two as in {@link ScheduleVerdict}. */
    record BatchFindings(RecordChecks checks, CompletableFuture<Optional<Invalid>> refusal,
            Function<ByteBuffer, BatchValidation> completion) {}

    /** The stage that validates a batch. The write goes on when {@link #check} has the result. */
    boolean inspect(ClientWrite write) {
        Partition partition = write.partition();
        if (!appliesTo(partition) || !partition.isLeader())
            return true;
        if (waiting.isLineFull(write)) {
            partition.recordRefused(write.batch());
            write.append().refuse(SchemaValidation.RETRY, "Too many batches wait for validation.");
            return false;
        }
        BatchFindings findings = start(partition, write.batch(), write.request());
        write.setFindings(findings);
        return waiting.awaitResult(write, findings.refusal());
    }

    private BatchFindings start(Partition partition, ByteBuffer batch, ApiRequest<?> request) {
        SchemaRules rules = rulesOf(partition).schemas();
        SchemaValidation.Inspection inspection = rules == null ? null
                : schemas.begin(partition.id().topic(), rules);
        RecordChecks checks = RecordChecks.read(batch, partition.log().config(), clock.wallMs(), inspection);
        if (!checks.havePassed())
            return new BatchFindings(checks, NOT_REFUSED, Valid::new);
        if (inspection != null)
            return new BatchFindings(checks, inspection.finish(batch), Valid::new);
        ScheduleVerdict verdict = schedules.check(partition, batch, request);
        return new BatchFindings(checks, verdict.refusal(), verdict.completion());
    }

    /** Returns whether a partition's topic validates schemas, or has schedules. No topic does both. */
    static boolean appliesTo(Partition partition) {
        RecordRules rules = rulesOf(partition);
        return rules.schemas() != null || rules.areSchedules();
    }

    /** Returns the batch that such a topic's leader must append now, or its refusal. */
    BatchValidation check(ClientWrite write) {
        Partition leader = write.partition();
        ByteBuffer batch = write.batch();
        BatchFindings findings = write.findings();
        if (findings == null || !findings.checks().applyTo(leader.log().config())) {
            leader.recordRefused(batch);
            return new Invalid(SchemaValidation.RETRY,
                    "The leader or the topic's config changed while the batch waited.");
        }
        Invalid refusal = findings.refusal().resultNow().orElse(null);
        // A stored batch is acknowledged again, even if its schema has been deleted since.
        if (refusal != null)
            return leader.log().isDuplicate(batch) ? findings.checks().finish()
                    : refuse(write, findings, refusal);
        BatchValidation checked = findings.checks().finish();
        if (!(checked instanceof Valid(ByteBuffer valid)))
            return checked;
        BatchValidation completed = findings.completion().apply(valid);
        return completed instanceof Invalid late ? refuse(write, findings, late) : completed;
    }

    private static BatchValidation refuse(ClientWrite write, BatchFindings findings, Invalid refusal) {
        if (refusal.error() == SchemaValidation.RETRY)
            write.partition().recordRefused(write.batch());
        return findings.checks().refused(refusal);
    }

    private static RecordRules rulesOf(Partition partition) {
        return partition.log().config().acceptance().records();
    }
}
