package io.tidemark.testing.model.broker;

import static io.tidemark.testing.model.controller.MetadataSnapshot.PARTITION;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.testing.model.broker.BrokerOutput.WriteAnswer;
import io.tidemark.testing.model.broker.BrokerView.DoubtQuestion;
import io.tidemark.testing.model.broker.BrokerView.UnansweredWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** The producers of one process, which use its {@link ProduceApi}. They have no idempotence, and never time out. */
final class ModelledWriters {
    private static final short VERSION = 12;

    private final DirectRequests requests = new DirectRequests();
    private final List<UnansweredWrite> unanswered = new ArrayList<>();
    private final List<WriteAnswer> answers = new ArrayList<>();
    private @Nullable DoubtQuestion question;
    private Consumer<ApiMessage> onAnswer = _ -> {};

    ModelledWriters(MetadataCache images, ReplicaHost replicas) {
        requests.add(new ProduceApi(images, replicas, new SimulatedClock(), (_, _, _, _) -> {
            throw new AssertionError("a transactional batch");
        }, (_, _) -> {
            throw new AssertionError("a topic that validates schemas");
        }, ScheduleValidation.UNSUPPORTED, SpareThreads.NONE, (successor, _, request, _, callback) -> {
            question = questionOf(successor, (FetchRequestData) request);
            onAnswer = callback;
        }));
    }

    /** @param write the value, with the place that it gets if it is appended */
    void send(UnansweredWrite write, int acks) {
        char value = write.stored().value();
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks)
                .setTimeoutMs(Integer.MAX_VALUE);
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName(PARTITION.topic())
                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                        .setRecords(MemoryRecords.readableRecords(StoredValue.batchOf(value))))));
        unanswered.add(write);
        requests.serve(VERSION, request, response -> {
            var result = ((ProduceResponseData) response).responses().iterator().next().partitionResponses()
                    .getFirst();
            unanswered.remove(write);
            answers.add(new WriteAnswer(value, Errors.forCode(result.errorCode()), result.baseOffset()));
        });
    }

    List<UnansweredWrite> unanswered() {
        return List.copyOf(unanswered);
    }

    /** Returns the responses since the last call. Each goes to another producer, so nobody sees their order. */
    List<WriteAnswer> takeAnswers() {
        List<WriteAnswer> taken = answers.stream().sorted(Comparator.comparingInt(WriteAnswer::value))
                .toList();
        answers.clear();
        return taken;
    }

    @Nullable
    DoubtQuestion question() {
        return question;
    }

    private static DoubtQuestion questionOf(int successor, FetchRequestData request) {
        FetchRequestData.FetchPartition query = request.topics().getFirst().partitions().getFirst();
        return new DoubtQuestion(successor, new PartitionFetch(new FetchReader.Consumer(false, false),
                query.fetchOffset(), query.currentLeaderEpoch(), query.lastFetchedEpoch(), 0));
    }

    void answerQuestion(FetchAnswer answer) {
        EpochEndOffset end = Objects.requireNonNullElse(answer.diverging(), EpochEndOffset.UNDEFINED);
        FetchResponseData.PartitionData log = new FetchResponseData.PartitionData()
                .setErrorCode(answer.error().code())
                .setHighWatermark(answer.highWatermark()).setLogStartOffset(answer.logStartOffset())
                .setDivergingEpoch(
                        new FetchResponseData.EpochEndOffset().setEpoch(end.leaderEpoch())
                                .setEndOffset(end.endOffset()));
        question = null;
        onAnswer.accept(
                new FetchResponseData().setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopicId(PARTITION.topicId()).setPartitions(List.of(log)))));
    }
}
