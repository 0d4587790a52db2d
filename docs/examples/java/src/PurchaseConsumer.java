import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads purchases as a member of a group, until Ctrl-C or SIGTERM. */
public class PurchaseConsumer {
    private static final String BOOTSTRAP = System.getenv().getOrDefault("TIDEMARK_BOOTSTRAP",
            "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092");

    private static final CountDownLatch closed = new CountDownLatch(1);
    private static volatile boolean stopping;

    public static void main(String[] args) {
        Properties config = new Properties();
        config.put("bootstrap.servers", BOOTSTRAP);
        // Consumers with the same id divide the partitions among themselves.
        config.put("group.id", "billing-java");
        // A new group starts at the oldest record. By default it would skip all existing ones.
        config.put("auto.offset.reset", "earliest");
        // The loop commits after processing, so a crash may repeat records, but skips none.
        config.put("enable.auto.commit", "false");
        // Leaves out the records of aborted transactions.
        config.put("isolation.level", "read_committed");

        Runtime.getRuntime().addShutdownHook(new Thread(PurchaseConsumer::stop));
        // Closing leaves the group, so that other members take over without waiting for a timeout.
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("purchases"));
            while (!stopping) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
                records.forEach(PurchaseConsumer::process);
                if (!records.isEmpty())
                    commit(consumer);
            }
        } finally {
            closed.countDown();
        }
    }

    private static void process(ConsumerRecord<String, String> record) {
        System.out.println("read partition " + record.partition() + " offset " + record.offset() + ": "
                + record.key() + " " + record.value());
    }

    private static void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException e) {
            // The group is rebalancing. The partitions' next owners repeat these records.
            System.err.println("Failed to commit: " + e.getMessage());
        }
    }

    /** The JVM exits when this hook returns, so it waits for the last commit and the close. */
    private static void stop() {
        stopping = true;
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
