package io.tidemark.broker.rest;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.rest.RestApplication.RestRoute;
import io.tidemark.broker.rest.SimulatedGateway.JsonAnswer;
import io.tidemark.broker.rest.read.ReadOptions;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two gateways, with clients that choose one for each call, while leaders move, connections break and quotas delay. */
@Tag(Campaign.SIMULATIONS)
class GatewaySimulationTest {
    private static final long MAX_STEPS = 10_000_000;
    /** The listener closes a connection whose call takes a minute. */
    private static final int MAX_CALL_MS = 60_000;

    /** One run. */
    private static final class GatewayWorld {
        final SimulatedScheduler scheduler;
        final SimulatedShard loop;
        final SeededRandomness random;
        final ModelBrokers brokers;
        final List<SimulatedGateway> nodes;
        final List<CompletableFuture<?>> clients = new ArrayList<>();
        final Map<String, JsonNode> writeResults = new HashMap<>();
        final Set<String> accepted = new HashSet<>();
        final List<String> read = new ArrayList<>();
        boolean isRunning = true;
        boolean isWriting = true;

        GatewayWorld(long seed) {
            scheduler = new SimulatedScheduler(seed);
            SimulatedProcess process = scheduler.process("nodes");
            loop = process.shard("rest");
            random = new SeededRandomness(seed);
            brokers = new ModelBrokers(loop, scheduler.clock(), random);
            Executor workers = process.pool("rest-worker", 2, 1_000, 3);
            nodes = Stream
                    .generate(() -> new SimulatedGateway(loop, workers, scheduler.clock(), brokers, random))
                    .limit(2).toList();
        }

        CompletableFuture<JsonAnswer> call(String target, String body) {
            long startMs = scheduler.clock().monotonicMs();
            CompletableFuture<Void> interrupted = new CompletableFuture<>();
            if (isWriting && random.oneIn(10))
                loop.schedule(random.nextInt(50), () -> interrupted.complete(null));
            return nodes.get(random.nextInt(nodes.size())).call(target, body, interrupted)
                    .thenApply(answer -> {
                        assertThat(scheduler.clock().monotonicMs() - startMs).isLessThan(MAX_CALL_MS);
                        assertThat(answer.status()).as("%s", answer).isIn(200, 409, 429, 503, 504);
                        assertThat(answer.body().path("message").asText()).doesNotContain("Exception");
                        return answer;
                    });
        }

        /** Repeats a step with pauses until the run ends. */
        CompletableFuture<Void> repeat(Supplier<CompletableFuture<Void>> step) {
            CompletableFuture<Void> pause = new CompletableFuture<>();
            loop.schedule(1 + random.nextInt(300), () -> pause.complete(null));
            return pause.thenCompose(
                    _ -> isRunning ? step.get().thenCompose(_ -> repeat(step)) : completedFuture(null));
        }

        CompletableFuture<Void> write() {
            if (!isWriting)
                return completedFuture(null);
            List<String> values = Stream.generate(() -> "v" + random.nextLong()).limit(1 + random.nextInt(4))
                    .toList();
            return call("/topics/jobs",
                    values.stream().map(each -> "{\"key\":\"%1$s\",\"value\":\"%1$s\"}".formatted(each))
                            .collect(Collectors.joining(",", "{\"records\":[", "]}")))
                    .thenAccept(answer -> {
                        for (int i = 0; i < values.size(); i++) {
                            JsonNode result = answer.body().path("offsets").path(i);
                            assertThat(answer.status() != 200 || result.path("offset").isNumber()).isTrue();
                            writeResults.put(values.get(i), result);
                        }
                    });
        }

        CompletableFuture<Void> read() {
            return call("/topics/jobs/partitions/0/records?max_records=3&offset=" + read.size(), "")
                    .thenAccept(
                            answer -> answer.body().path("records")
                                    .forEach(each -> read.add(each.at("/value/data").asText())));
        }

        CompletableFuture<Void> work() {
            int wanted = 1 + random.nextInt(5);
            return receive(wanted, random.nextInt(3) * 1_000).thenCompose(answer -> {
                List<JsonNode> records = answer.body().path("records").valueStream().toList();
                assertThat(records).hasSizeLessThanOrEqualTo(wanted);
                if (isWriting && random.oneIn(5)) {
                    answer.discard().run();
                    return completedFuture(null);
                }
                return accept(records).thenAccept(settled -> {
                    for (int i = 0; i < records.size(); i++) {
                        if (settled.body().path("results").path(i).asInt() == 200)
                            assertThat(accepted.add(records.get(i).at("/value/data").asText())).isTrue();
                    }
                });
            });
        }

        CompletableFuture<JsonAnswer> receive(int maxRecords, int timeoutMs) {
            return call("/queues/g/receive",
                    "{\"topic\":\"jobs\",\"max_records\":%d,\"timeout\":%d}".formatted(maxRecords,
                            timeoutMs));
        }

        CompletableFuture<JsonAnswer> accept(List<JsonNode> records) {
            return call("/queues/g/accept",
                    "{\"receipts\":" + records.stream().map(each -> each.path("receipt")).toList() + "}");
        }

        JsonAnswer await(CompletableFuture<JsonAnswer> call) {
            scheduler.runUntil("the reply", call::isDone, MAX_CALL_MS, MAX_STEPS);
            return call.join();
        }

        List<ModelBrokers.ModelRecord> stored() {
            return brokers.logs.stream().flatMap(List::stream).toList();
        }
    }

    @Test
    void resultsOfWritesAreTrueEachRecordIsReadAndAcceptedOnceAndNothingRemains() {
        Seeds.forEach(20, 1_000, seed -> {
            GatewayWorld world = new GatewayWorld(seed);
            world.brokers.failsAfterAppends = true;
            Stream.<Supplier<CompletableFuture<Void>>>of(world::write, world::write, world::read, world::work,
                    world::work,
                    world::work).map(world::repeat).forEach(world.clients::add);
            for (int i = 0; i < 30; i++) {
                world.scheduler.runForMs(world.random.nextInt(600), MAX_STEPS);
                world.loop.run(world.brokers::injectFault);
            }
            world.isWriting = false;
            world.scheduler.runForMs(20_000, MAX_STEPS);
            world.isRunning = false;
            world.scheduler.runForMs(120_000, MAX_STEPS);

            assertThat(world.clients).allSatisfy(each -> assertThat(each).isDone())
                    .allSatisfy(CompletableFuture::join);
            checkWrites(world);
            assertThat(world.stored()).isNotEmpty().allMatch(each -> each.isAccepted);
            assertThat(world.read)
                    .isEqualTo(world.brokers.logs.getFirst().stream().map(each -> each.value).toList());
            assertThat(world.brokers.members).isEmpty();
            assertThat(world.brokers.links).isEmpty();
        });
    }

    private static void checkWrites(GatewayWorld world) {
        List<String> stored = world.stored().stream().map(each -> each.value).toList();
        assertThat(stored).doesNotHaveDuplicates();
        world.writeResults.forEach((value, result) -> {
            if (result.path("offset").isNumber())
                assertThat(world.brokers.logs.get(result.path("partition").asInt())
                        .get(result.path("offset").asInt()).value)
                        .isEqualTo(value);
            else if (result.path("error_code").asInt() != 504)
                assertThat(stored).doesNotContain(value);
        });
    }

    @Test
    void aCallThatWaitsForAllLeadersLocksOnlyWhatItWants() {
        GatewayWorld world = new GatewayWorld(1);
        world.isWriting = false;
        CompletableFuture<JsonAnswer> call = world.receive(1, 30_000);
        world.scheduler.runForMs(3_000, MAX_STEPS);

        world.brokers.logs.forEach(each -> each.add(new ModelBrokers.ModelRecord("at once")));

        assertThat(world.await(call).body().path("records")).hasSize(1);
        world.scheduler.runForMs(1_000, MAX_STEPS);
        assertThat(world.stored()).filteredOn(each -> each.lockedUntilMs > 0).hasSize(1);
    }

    @Test
    void aCallWhoseClientHasGoneLocksNothing() {
        GatewayWorld world = new GatewayWorld(1);
        CompletableFuture<Void> gone = new CompletableFuture<>();
        CompletableFuture<JsonAnswer> call = world.nodes.getFirst().call("/queues/g/receive",
                "{\"topic\":\"jobs\",\"timeout\":30000}", gone);
        world.scheduler.runForMs(3_000, MAX_STEPS);

        gone.complete(null);
        world.brokers.logs.getFirst().add(new ModelBrokers.ModelRecord("for another"));

        assertThat(world.await(call).body().path("records")).isEmpty();
        assertThat(world.stored()).allMatch(each -> each.lockedUntilMs == 0);
    }

    @Test
    void callsForThousandsOfGroupsStayWithinTheBoundsAndLeaveNothing() {
        GatewayWorld world = new GatewayWorld(1);
        List<CompletableFuture<JsonAnswer>> calls = new ArrayList<>();

        for (int i = 0; i < 2_000; i++) {
            calls.add(world.nodes.getFirst().call("/queues/g" + i + "/receive", "{\"topic\":\"jobs\"}"));
            world.scheduler.runForMs(2, MAX_STEPS);
            assertThat(world.brokers.links.size()).isLessThanOrEqualTo(SimulatedGateway.MAX_LINKS);
        }
        world.scheduler.runForMs(150_000, 10 * MAX_STEPS);

        assertThat(calls).allMatch(CompletableFuture::isDone).filteredOn(each -> each.join().body().toString()
                .contains("too many combinations")).hasSize(2_000 - 1_024);
        assertThat(world.brokers.links).isEmpty();
    }

    @Test
    void aBatchThatWouldEndangerTheHeapIsRefused() {
        GatewayWorld world = new GatewayWorld(1);
        world.brokers.logs.getFirst().add(new ModelBrokers.ModelRecord("x".repeat(9 << 20)));

        JsonAnswer answer = world
                .await(world.nodes.getFirst().call("/topics/jobs/partitions/0/records?offset=0", ""));

        assertThat(answer.status()).isEqualTo(413);
        world.scheduler.runForMs(60_000, MAX_STEPS);
        assertThat(world.brokers.links).isEmpty();
    }

    @Test
    void aReplyThatIsNotSentUsesUpNoDelivery() {
        GatewayWorld world = new GatewayWorld(1);
        world.isWriting = false;
        world.brokers.logs.getFirst().add(new ModelBrokers.ModelRecord("unsent"));

        for (int i = 0; i < 7; i++) {
            JsonAnswer answer = world.await(world.receive(1, 10_000));
            assertThat(answer.body().findValuesAsText("delivery_count")).containsExactly("1");
            answer.discard().run();
        }
    }

    @Test
    void aRecordOfABatchThatWouldEndangerTheHeapComesWithAnErrorAndAReceipt() {
        GatewayWorld world = new GatewayWorld(1);
        world.isWriting = false;
        world.brokers.logs.getFirst().add(new ModelBrokers.ModelRecord("x".repeat(9 << 20)));

        JsonNode record = world.await(world.receive(1, 1_000)).body().at("/records/0");

        assertThat(record.path("error").asText()).contains("read it with a Kafka client");
        assertThat(record.path("delivery_count").asInt()).isEqualTo(1);
        assertThat(world.await(world.accept(List.of(record))).status()).isEqualTo(200);
    }

    @Test
    void aReceiveWaitsTenSecondsForACoordinator() {
        GatewayWorld world = new GatewayWorld(1);
        world.isWriting = false;
        world.brokers.hasCoordinator = false;
        CompletableFuture<JsonAnswer> call = world.receive(1, 1_000);

        world.scheduler.runForMs(9_000, MAX_STEPS);
        assertThat(call).isNotDone();
        world.scheduler.runForMs(1_500, MAX_STEPS);

        assertThat(call).isCompletedWithValueMatching(answer -> answer.status() == 503);
    }

    @Test
    void aMisspelledParameterOfAReadIsRefused() {
        GatewayWorld world = new GatewayWorld(1);

        JsonAnswer answer = world
                .await(world.nodes.getFirst().call("/topics/jobs/partitions/0/records?ofset=1", ""));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body().path("message").asText()).contains("'ofset'");
    }

    @Test
    void theOpenApiFileDescribesExactlyTheRoutesAndTheirVariables() {
        GatewayWorld world = new GatewayWorld(1);
        JsonNode file = world.await(world.call("/openapi.json", "")).body();
        List<String> described = new ArrayList<>();

        file.path("paths").forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
            described.add(method.toUpperCase(Locale.ROOT) + " " + path);
            assertThat(operation.path("parameters").valueStream()
                    .map(each -> each.has("$ref") ? file.at(each.path("$ref").asText().substring(1)) : each)
                    .filter(each -> each.path("in").asText().equals("path"))
                    .map(each -> "{" + each.path("name").asText() + "}"))
                    .containsExactlyElementsOf(
                            Stream.of(path.split("/")).filter(each -> each.startsWith("{")).toList());
        }));

        List<RestRoute> routes = world.nodes.getFirst().routes;
        assertThat(described)
                .containsExactlyInAnyOrderElementsOf(routes.stream().map(RestRoute::toString).toList());
        assertThat(routes).allMatch(each -> RestService.ROOTS.contains(each.pattern().getFirst()));
        assertThat(file.at("/components/schemas").findValues("default"))
                .as("defaults, whose fields openapi-typescript makes required").isEmpty();
        assertThat(file.findValuesAsText("$ref"))
                .noneMatch(each -> file.at(each.substring(1)).isMissingNode());
        assertThat(Stream.of("max_records", "max_bytes", "timeout")
                .map(each -> file.at("/components/schemas/ReceiveRequest/properties/" + each + "/maximum")
                        .asInt()))
                .containsExactly(ReadOptions.MAX_RECORDS, ReadOptions.MAX_BYTES, ReadOptions.MAX_TIMEOUT_MS);
    }
}
