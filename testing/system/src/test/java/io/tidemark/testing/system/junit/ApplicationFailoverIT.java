package io.tidemark.testing.system.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.tidemark.deploy.junit.TidemarkExtension;
import io.tidemark.deploy.junit.TidemarkNode;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The example of testing-applications.md. */
class ApplicationFailoverIT {
    @RegisterExtension
    static final TidemarkExtension TIDEMARK = TidemarkExtension.threeNodes();

    @Test
    void noOrderIsLostOrRepeatedWhenLeadersFail() throws Exception {
        TIDEMARK.createTopic("orders", 1);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", TIDEMARK.bootstrapServers(),
                "request.timeout.ms", 2_000); // Only a timeout ends a request to a paused node.
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            assertEquals(0, send(producer, "before any failure"));

            TidemarkNode killed = TIDEMARK.leaderOf("orders", 0);
            killed.kill();
            assertEquals(1, send(producer, "after a crash"));
            killed.restart();
            TIDEMARK.awaitHealthy();

            TidemarkNode paused = TIDEMARK.leaderOf("orders", 0);
            paused.pause();
            assertEquals(2, send(producer, "while the leader hangs"));
            assertNotEquals(paused, TIDEMARK.leaderOf("orders", 0));
            paused.resume();
            TIDEMARK.awaitHealthy();

            TIDEMARK.leaderOf("orders", 0).stop();
            assertEquals(3, send(producer, "after a clean shutdown"));
        }
    }

    /** Returns the offset of the acknowledged record. */
    private static long send(Producer<String, String> producer, String order) throws Exception {
        return producer.send(new ProducerRecord<>("orders", order)).get().offset();
    }
}
