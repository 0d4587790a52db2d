package io.tidemark.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.ModelBrokers.ModelRecord;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stream of a topic on two gateways, with clients that behave as an EventSource does. */
@Tag(Campaign.SIMULATIONS)
class TopicStreamSimulationTest {
    private static final long MAX_STEPS = 10_000_000;
    private static final Pattern ID = Pattern.compile("(?m)^id: (.*)$");
    private static final Pattern VALUE = Pattern.compile("\"data\":\"(.*?)\"");

    /** One run. */
    private static final class StreamWorld {
        final SimulatedScheduler scheduler;
        final SimulatedShard loop;
        final SeededRandomness random;
        final ModelBrokers brokers;
        final List<SimulatedGateway> nodes;
        boolean losesConnections;

        StreamWorld(long seed) {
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

        void write(int partition, int count) {
            List<ModelRecord> log = brokers.logs.get(partition);
            for (int i = 0; i < count; i++)
                log.add(new ModelRecord(partition + "@" + log.size()));
        }

        void runForMs(long ms) {
            scheduler.runForMs(ms, MAX_STEPS);
        }

        ModelEventSource follow(String query) {
            ModelEventSource client = new ModelEventSource(this, query);
            client.connect();
            return client;
        }

        void assertHasAll(ModelEventSource client, int partition) {
            assertThat(client.values.stream().filter(each -> each.startsWith(partition + "@")))
                    .containsExactlyElementsOf(
                            brokers.logs.get(partition).stream().map(each -> each.value).toList());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed callback shows as missing records.
    private static final class ModelEventSource {
        final List<String> values = new ArrayList<>();
        final StreamWorld world;
        final String query;
        String lastId = "";
        int status;

        ModelEventSource(StreamWorld world, String query) {
            this.world = world;
            this.query = query;
        }

        void connect() {
            RequestHead head = new RequestHead("GET", List.of("topics", "jobs", "records"),
                    new QueryStringDecoder("?" + query).parameters(),
                    Map.of("accept", "text/event-stream", "last-event-id", lastId));
            world.nodes.get(world.random.nextInt(2)).send(head, "", new CompletableFuture<>()).orElseThrow()
                    .thenAccept(reply -> {
                        status = reply.status();
                        if (status == 200)
                            onPiece(reply, reply.body());
                    });
        }

        /** The connection can break before any event. */
        private void onPiece(HttpReply reply, ByteBuffer piece) {
            boolean isOpen = UTF_8.decode(piece).toString().transform(text -> Stream.of(text.split("\n\n")))
                    .allMatch(this::receives);
            if (!isOpen || reply.stream().isEmpty())
                world.loop.schedule(500, this::connect);
            else
                reply.stream().get().next()
                        .thenAccept(
                                next -> next.ifPresentOrElse(each -> onPiece(reply, each), this::connect));
        }

        private boolean receives(String event) {
            if (world.losesConnections && world.random.oneIn(10))
                return false;
            Matcher id = ID.matcher(event);
            if (id.find())
                lastId = id.group(1);
            VALUE.matcher(event).results().forEach(each -> values.add(each.group(1)));
            return true;
        }
    }

    @Test
    void eachRecordComesOnceAndInOrderWhileStreamsBreakLeadersMoveAndPartitionsAreAdded() {
        Seeds.forEach(30, 1_000, seed -> {
            StreamWorld world = new StreamWorld(seed);
            world.brokers.createdPartitions = 2;
            ModelEventSource fromEnd = world.follow("offset=latest");
            world.runForMs(3_000);
            List<ModelEventSource> clients = List.of(fromEnd, world.follow(""),
                    world.follow("max_records=2"));
            world.losesConnections = true;
            for (int i = 1; i < 60; i++) {
                world.brokers.createdPartitions = 2 + i / 20;
                world.write(world.random.nextInt(world.brokers.createdPartitions),
                        1 + world.random.nextInt(5));
                world.runForMs(world.random.nextInt(600));
                if (world.random.oneIn(2))
                    world.loop.run(world.brokers::injectFault);
            }
            world.losesConnections = false;
            world.runForMs(30_000);

            for (int partition = 0; partition < ModelBrokers.PARTITIONS; partition++) {
                for (ModelEventSource each : clients)
                    world.assertHasAll(each, partition);
            }
        });
    }

    @Test
    void aBacklogKeepsNoOtherPartitionWaiting() {
        StreamWorld world = new StreamWorld(1);
        world.write(0, 2_000);
        ModelEventSource client = world.follow("max_records=5");
        world.runForMs(1_000);

        // Partition 3 has the same leader as the backlog.
        world.write(1, 1);
        world.write(3, 1);
        world.runForMs(2_000);

        assertThat(client.values).contains("1@0", "3@0").doesNotContain("0@1999");
    }

    @Test
    void aPartitionWithoutALeaderKeepsNoOtherWaitingAndCatchesUp() {
        StreamWorld world = new StreamWorld(1);
        world.brokers.leaders[1] = -1;
        world.write(1, 3);
        ModelEventSource client = world.follow("");
        for (int i = 0; i < 20; i++) {
            world.write(2, 1);
            world.runForMs(2_000);
            world.assertHasAll(client, 2);
        }

        world.brokers.leaders[1] = 0;
        world.runForMs(3_000);

        world.assertHasAll(client, 1);
    }

    @Test
    void idleStreamsShareOneWaitingFetchForEachLeader() {
        StreamWorld world = new StreamWorld(1);
        for (int i = 0; i < 100; i++)
            world.follow("");

        world.runForMs(60_000);

        // Each node has up to four links to a broker for fetches that do not wait.
        assertThat(world.brokers.links)
                .hasSizeLessThanOrEqualTo(world.nodes.size() * ModelBrokers.BROKERS * 5);
    }

    @Test
    void aRangeHasOnlyItsPartitionsAndMistakesAreRefused() {
        StreamWorld world = new StreamWorld(1);
        for (int partition = 0; partition < ModelBrokers.PARTITIONS; partition++)
            world.write(partition, 1);
        ModelEventSource client = world.follow("partitions=1-2");
        world.runForMs(3_000);
        List<ModelEventSource> refused = Stream.of("partitions=2-1", "offset=3", "lastEventId=3",
                "lastEventId=" + client.lastId, "partitions=4-9").map(world::follow).toList();
        world.runForMs(3_000);

        assertThat(client.values).containsExactlyInAnyOrder("1@0", "2@0");
        assertThat(refused).map(each -> each.status).containsExactly(400, 400, 400, 400, 404);
    }
}
