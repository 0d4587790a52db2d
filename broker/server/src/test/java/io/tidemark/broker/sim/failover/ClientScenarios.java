package io.tidemark.broker.sim.failover;

import static io.tidemark.broker.sim.failover.FailoverWorld.CLICKS;
import static io.tidemark.broker.sim.failover.FailoverWorld.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sim.ProduceFrames;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SimulatedTails;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The scenarios about the responses to the clients of a failed broker, and about the requests in their sockets. */
public final class ClientScenarios {
    private static final int TIMEOUT_MS = 30_000;

    private ClientScenarios() {}

    private static MetadataResponseData promptMetadata(FailoverWorld world, ScriptedClient client) {
        CompletableFuture<MetadataResponseData> response = client.metadataOf(ORDERS);
        assertThat(world.msUntil("the metadata arrives", response::isDone)).as("ms to the metadata")
                .isLessThan(FailoverScenario.ELECTION_MS);
        assertThat(response).isCompleted();
        return response.join();
    }

    /** Returns a Produce request for one record, whose value begins with a number. */
    private static ByteBuffer write(FailoverWorld world, int number, int bytes, int acks) {
        byte[] value = ByteBuffer.allocate(bytes).putInt(number).array();
        return ProduceFrames.request(ORDERS, Batches.of(world.scheduler.clock().wallMs(), value), acks,
                TIMEOUT_MS);
    }

    /** A broker whose shards are stuck still tells new clients who leads, and sends the others to its successor. */
    public static final class StuckBroker extends FailoverScenario {
        @Override
        FailoverSetup setup(long seed) {
            return new FailoverSetup(1, false, "", "");
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.setFailoverDelay(CLICKS, seed % 2 == 0 ? 60_000 : 0);
            world.addWriters(ORDERS, mixOf(seed));
            world.addWriters(CLICKS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.leaders.expectStall(leader.id, Integer.MAX_VALUE);
            Runnable end = stall(leader);
            world.runForMs(900);
            assertThat(ScriptedClient.leaderIn(promptMetadata(world, new ScriptedClient(world, leader.id))))
                    .isEqualTo(leader.id);
            world.awaitSuccessor(ORDERS);
            requireWritersLeave(world, ORDERS, 200);

            ScriptedClient outdated = new ScriptedClient(world, leader.id);
            CompletableFuture<ByteBuffer> refusal = outdated.call(write(world, 0, Integer.BYTES, 1));
            assertThat(ScriptedClient.leaderIn(promptMetadata(world, outdated)))
                    .isEqualTo(world.leaders.of(ORDERS).leader());
            assertThat(ProduceFrames.response(refusal.join()).errorCode())
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
            end.run();
        }
    }

    /**
     * A leader that is cut off refers clients to its successor, and away from itself. It stays listed for a transactional
     * producer of librdkafka, which would hang if the list lost its coordinator.
     */
    public static final class CutOffReferral extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            ScriptedClient transactional = transactionalLibrdkafka(world, leader);
            warmUp(world, leader, HEARTBEAT_MS);
            world.cutOff(leader);
            world.awaitSuccessor(ORDERS);
            world.runForMs(SENT_AWAY_MS);

            MetadataResponseData response = promptMetadata(world, new ScriptedClient(world, leader.id));
            assertThat(ScriptedClient.leaderIn(response)).isEqualTo(world.leaders.of(ORDERS).leader());
            assertThat(response.brokers()).extracting(MetadataResponseBroker::nodeId).containsOnly(2, 3);
            assertThat(promptMetadata(world, transactional).brokers())
                    .extracting(MetadataResponseBroker::nodeId).containsOnly(1, 2, 3);
            world.network.healAll();
        }

        private static ScriptedClient transactionalLibrdkafka(FailoverWorld world, FailoverBroker broker) {
            ScriptedClient client = new ScriptedClient(world, broker.id);
            var _ = client
                    .call(ProduceFrames.frame(ApiKeys.API_VERSIONS, (short) 3, new ApiVersionsRequestData()
                            .setClientSoftwareName("librdkafka").setClientSoftwareVersion("2.10.0")));
            var _ = client.call(ProduceFrames.frame(ApiKeys.PRODUCE, (short) 12,
                    new ProduceRequestData().setAcks((short) -1).setTransactionalId("billing")));
            return client;
        }
    }

    /** A leader that was replaced during a pause does not name itself to a client that has asked meanwhile. */
    public static final class PausedReferral extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            ScriptedClient client = new ScriptedClient(world, leader.id);
            warmUp(world, leader, HEARTBEAT_MS);
            leader.running().process.pause();
            CompletableFuture<MetadataResponseData> response = client.metadataOf(ORDERS);
            world.awaitSuccessor(ORDERS);
            world.runForMs(500 + world.random.nextInt(4_000));
            leader.running().process.resume();
            world.msUntil("the metadata arrives", response::isDone);
            assertThat(ScriptedClient.leaderIn(response.join())).isEqualTo(world.leaders.of(ORDERS).leader());
        }
    }

    /** The scenarios in which a writer disconnects while its leader waits for the disk, and keeps its partitions. */
    abstract static class WriterLeaves extends FailoverScenario {
        @Override
        FailoverSetup setup(long seed) {
            return new FailoverSetup(1, hasTails(), "leader.failover.delay.ms=60000", "");
        }

        abstract boolean hasTails();

        static List<Integer> storedNumbers(FailoverWorld world, FailoverBroker leader) {
            world.runForMs(5_000);
            return leader.read(ORDERS, log -> History.records(log, 0, log.highWatermark())).stream()
                    .map(ObservedRecord::value).toList();
        }
    }

    /** Of the requests that a writer without idempotence leaves in a stuck broker's socket, at most one is stored twice. */
    public static final class RepeatedWrites extends WriterLeaves {
        @Override
        boolean hasTails() {
            return false;
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            int count = 3 + world.random.nextInt(20);
            ScriptedClient first = new ScriptedClient(world, leader.id);
            warmUp(world, leader, HEARTBEAT_MS);
            Runnable end = stall(leader);
            new ScriptedClient(world, leader.id).send(write(world, -1, Integer.BYTES, 0));
            world.runForMs(100);
            sendAll(world, first, count);
            world.runForMs(1_000 + world.random.nextInt(4_000));
            first.close();
            world.runForMs(100);
            end.run();
            world.runForMs(world.random.nextInt(100));
            sendAll(world, new ScriptedClient(world, leader.id), count);

            assertThat(storedNumbers(world, leader)).filteredOn(each -> each >= 0)
                    .containsAll(IntStream.range(0, count).boxed().toList())
                    .hasSizeLessThanOrEqualTo(count + 1);
        }

        private static void sendAll(FailoverWorld world, ScriptedClient client, int count) {
            for (int i = 0; i < count; i++) {
                var _ = client.call(write(world, i, Integer.BYTES, ProduceRequest.ALL));
            }
        }
    }

    /** What a writer with acks=0 leaves behind takes no more memory than if it had stayed, and is stored in the end. */
    public static final class UnreadWrites extends WriterLeaves {
        private static final int RECORD_BYTES = 100_000;

        @Override
        boolean hasTails() {
            return true;
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            int count = (int) (SimulatedTails.USUAL.memoryBytes() / RECORD_BYTES) + 30
                    + world.random.nextInt(20);
            ScriptedClient writer = new ScriptedClient(world, leader.id);
            warmUp(world, leader, HEARTBEAT_MS);
            Runnable end = stall(leader);
            for (int i = 0; i < count; i++)
                writer.send(write(world, i, RECORD_BYTES, 0));
            world.runForMs(1_000);
            long unreadBytes = leader.running().clients.unreadBytes();
            assertThat(unreadBytes).isGreaterThan(RECORD_BYTES);
            long endOffset = leader.read(ORDERS, PartitionLog::logEndOffset);
            writer.close();
            world.runForMs(world.random.nextInt(4_000) + 100);
            // The tail takes a few more records at a falling rate, and each makes room for one request.
            long appended = leader.read(ORDERS, PartitionLog::logEndOffset) - endOffset;
            assertThat(leader.running().clients.unreadBytes()).as("bytes in the socket")
                    .isGreaterThan(Math.max(RECORD_BYTES, unreadBytes - (appended + 1) * RECORD_BYTES));
            end.run();

            assertThat(storedNumbers(world, leader)).isEqualTo(IntStream.range(0, count).boxed().toList());
        }
    }
}
