package io.tidemark.broker.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.rest.SimulatedGateway.JsonAnswer;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Writes that a gateway or its client repeats, against brokers with real producer states. */
class RepeatedWritesTest {
    private static final long MAX_STEPS = 10_000_000;
    private static final String ONE = "{\"records\":[{\"partition\":0,\"value\":\"v\"}]}";
    /** Each record takes a batch of its own. */
    private static final String TWO_BATCHES = body(
            Stream.generate(() -> "{\"partition\":0,\"value\":\"" + "x".repeat(600_000) + "\"}").limit(2));

    private static final class WritingWorld {
        final SimulatedScheduler scheduler;
        final SimulatedShard loop;
        final SeededRandomness random;
        final ModelBrokers brokers;
        final List<SimulatedGateway> nodes;

        WritingWorld(long seed) {
            scheduler = new SimulatedScheduler(seed);
            SimulatedProcess process = scheduler.process("nodes");
            loop = process.shard("rest");
            random = new SeededRandomness(seed);
            brokers = new ModelBrokers(loop, scheduler.clock(), random);
            brokers.throttles = false;
            Executor workers = process.pool("rest-worker", 2, 1_000, 3);
            nodes = Stream
                    .generate(() -> new SimulatedGateway(loop, workers, scheduler.clock(), brokers, random))
                    .limit(2).toList();
        }

        CompletableFuture<JsonAnswer> start(int node, String body, Map<String, String> headers) {
            return nodes.get(node).call("/topics/jobs", body, new CompletableFuture<>(), headers);
        }

        JsonAnswer write(int node, String body, Map<String, String> headers) {
            CompletableFuture<JsonAnswer> call = start(node, body, headers);
            scheduler.runUntil("the reply", call::isDone, 60_000, MAX_STEPS);
            return call.join();
        }

        JsonAnswer write(String body) {
            return write(0, body, Map.of());
        }

        List<String> stored() {
            return brokers.logs.stream().flatMap(List::stream).map(each -> each.value).toList();
        }
    }

    private final WritingWorld world = new WritingWorld(1);

    private static String body(Stream<String> records) {
        return records.collect(Collectors.joining(",", "{\"records\":[", "]}"));
    }

    private static Map<String, String> key(String key) {
        return Map.of("idempotency-key", key);
    }

    /** Answers a batch with each error, and all further ones with NOT_ENOUGH_REPLICAS. */
    private List<Integer> codesAfter(Errors... errors) {
        world.brokers.produceErrors.addAll(List.of(errors));
        world.brokers.produceErrors.addAll(Collections.nCopies(1_000, Errors.NOT_ENOUGH_REPLICAS));
        JsonAnswer answer = world.write(TWO_BATCHES);
        world.brokers.produceErrors.clear();
        return answer.body().path("offsets").valueStream().map(each -> each.path("error_code").asInt(200))
                .toList();
    }

    @Test
    void aBatchThatAFormerLeaderMayHaveAppendedStaysInDoubt() {
        assertThat(codesAfter(Errors.NOT_LEADER_OR_FOLLOWER)).containsExactly(504, 50003);
    }

    @Test
    void aRefusalOfTheRetryDoesNotEndTheDoubt() {
        assertThat(codesAfter(Errors.NOT_LEADER_OR_FOLLOWER, Errors.POLICY_VIOLATION)).containsExactly(504,
                50003);
    }

    @Test
    void aSuccessfulRetryEndsTheDoubtAndStoresNothingAgain() {
        assertThat(codesAfter(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NONE)).containsExactly(200, 50003);
        assertThat(world.stored()).hasSize(1);
    }

    @Test
    void aBatchThatWasNeverAppendedHasHadNoEffect() {
        assertThat(codesAfter(Errors.NOT_ENOUGH_REPLICAS)).containsExactly(50003, 50003);
    }

    @Test
    void aBatchThatHasNeverLeftTheNodeHasHadNoEffect() {
        world.write(ONE);
        world.brokers.leaders[0] = 1;
        world.brokers.isReachable = false;

        assertThat(world.write(ONE).status()).isEqualTo(503);
    }

    @Test
    void theWriteAfterOneInDoubtDoesNotPassForItsDuplicate() {
        codesAfter(Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(world.write(ONE).body().at("/offsets/0/offset").asInt()).isOne();
        assertThat(world.stored()).last().isEqualTo("v");
    }

    @Test
    void aWriteGoesOnIfTheLogHasLostEarlierBatchesOfItsProducer() {
        world.write(ONE);
        world.brokers.produceErrors.add(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);

        assertThat(world.write(ONE).status()).isEqualTo(200);
        assertThat(world.stored()).hasSize(2);
    }

    @Test
    void writesInSequenceShareAProducerAndSendOneRequestToEachLeader() {
        String toAll = body(IntStream.range(0, ModelBrokers.PARTITIONS)
                .mapToObj("{\"partition\":%d,\"value\":\"v\"}"::formatted));
        for (int i = 0; i < 10; i++)
            world.write(toAll);

        assertThat(world.stored()).hasSize(10 * ModelBrokers.PARTITIONS);
        assertThat(world.brokers.producers).allMatch(each -> each.producerIdCount() == 1);
        assertThat(world.brokers.produceRequests).isEqualTo(10 * ModelBrokers.BROKERS);
    }

    @Test
    void recordsWithoutAKeyGoEvenlyToThePartitionsWithALeaderWhateverIsWrittenInBetween() {
        world.brokers.leaders[2] = PartitionImage.NO_LEADER;
        for (int i = 0; i < 12; i++) {
            world.write("{\"records\":[{\"value\":\"keyless\"}]}");
            world.write(ONE);
        }

        assertThat(world.brokers.logs)
                .extracting(log -> log.stream().filter(each -> each.value.equals("keyless")).count())
                .containsExactly(4L, 4L, 0L, 4L);
    }

    @Test
    void aRepeatOnAnotherNodeStoresOnlyWhatIsMissing() {
        world.brokers.produceErrors.addAll(List.of(Errors.NONE, Errors.POLICY_VIOLATION));
        assertThat(world.write(0, TWO_BATCHES, key("k")).status()).isEqualTo(422);

        JsonAnswer repeated = world.write(1, TWO_BATCHES, key("\"k\""));

        assertThat(repeated.body().findValuesAsText("offset")).containsExactly("0", "1");
        assertThat(world.stored()).hasSize(2);
    }

    @Test
    void aKeyThatIsEmptyOrTooLongIsRefused() {
        for (String key : List.of("", "\"\"", "k".repeat(256)))
            assertThat(world.write(0, ONE, key(key)).status()).isEqualTo(400);
        assertThat(world.stored()).isEmpty();
    }

    @Test
    void concurrentRepeatsOnAllNodesGetTheSameOffsetsWhileLeadersMoveAndConnectionsBreak() {
        Seeds.forEach(20, 1_000, seed -> {
            WritingWorld faulty = new WritingWorld(seed);
            faulty.brokers.failsAfterAppends = true;
            faulty.brokers.throttles = true;
            Map<Integer, List<CompletableFuture<JsonAnswer>>> calls = new HashMap<>();
            for (int i = 0; i < 100; i++) {
                int request = faulty.random.nextInt(i / 3 + 1);
                calls.computeIfAbsent(request, _ -> new ArrayList<>()).add(
                        faulty.start(faulty.random.nextInt(2), bodyOf(request), key("k" + request % 3)));
                faulty.scheduler.runForMs(faulty.random.nextInt(20), MAX_STEPS);
                faulty.loop.run(faulty.brokers::injectFault);
            }
            faulty.scheduler.runForMs(60_000, MAX_STEPS);
            faulty.brokers.throttles = false;

            calls.forEach((request, repeats) -> {
                JsonAnswer last = faulty.write(0, bodyOf(request), key("k" + request % 3));
                assertThat(repeats).allMatch(CompletableFuture::isDone).map(CompletableFuture::join)
                        .allMatch(each -> each.status() == 429 || each.body().equals(last.body()));
                for (int i = 0; i < 4; i++) {
                    JsonNode result = last.body().path("offsets").path(i);
                    assertThat(faulty.brokers.logs.get(result.path("partition").asInt())
                            .get(result.path("offset").asInt()).value).isEqualTo(request + "-" + i);
                }
            });
            assertThat(faulty.stored()).hasSize(4 * calls.size()).doesNotHaveDuplicates();
        });
    }

    /** Two records with keys, and two without. */
    private static String bodyOf(int request) {
        return body(IntStream.range(0, 4).mapToObj(i -> "{%s\"value\":\"%d-%d\"}"
                .formatted(i < 2 ? "\"key\":\"" + (request + i) + "\"," : "", request, i)));
    }
}
