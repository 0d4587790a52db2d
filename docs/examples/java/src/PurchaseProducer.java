import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes six purchases, and fails unless the cluster has acknowledged all of them. */
public class PurchaseProducer {
    private static final String BOOTSTRAP = System.getenv().getOrDefault("TIDEMARK_BOOTSTRAP",
            "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092");
    private static final List<String> CUSTOMERS = List.of("ann", "bob", "joe", "ann", "bob", "ann");

    public static void main(String[] args) throws InterruptedException, ExecutionException {
        Properties config = new Properties();
        config.put("bootstrap.servers", BOOTSTRAP);
        // Waits for all in-sync replicas, so that a change of leader loses nothing.
        config.put("acks", "all");
        // Lets the broker recognize a retry, so that records are neither doubled nor reordered.
        config.put("enable.idempotence", "true");
        // Retries for this long, which outlasts a failover, and then reports the error.
        config.put("delivery.timeout.ms", "120000");

        // Closing waits for the records that are still in the buffer.
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sends = new ArrayList<>();
            for (int i = 0; i < CUSTOMERS.size(); i++) {
                String value = "{\"amount\":%d}".formatted(10 * (i + 1));
                // The key keeps the purchases of a customer in one partition, and so in order.
                sends.add(producer.send(new ProducerRecord<>("purchases", CUSTOMERS.get(i), value)));
            }
            for (Future<RecordMetadata> send : sends) {
                // A send only buffers its record. If it fails later, get() throws.
                RecordMetadata written = send.get();
                System.out.println("wrote partition " + written.partition() + " offset " + written.offset());
            }
        }
    }
}
