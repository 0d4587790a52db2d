package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.Pause;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An application of the rehearsal with Kafka's Java client; {@code src/test/clients/README.md} specifies it. */
public final class JavaApplicationMain {
    private static final int INTERVAL_MS = 100;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final ShopLogin login;
    private final String topic;
    private volatile boolean isStopping;

    private JavaApplicationMain(ShopLogin login, String topic) {
        this.login = login;
        this.topic = topic;
    }

    /** An exception ends its thread, which the rehearsal reports as an idle application. */
    public static void main(String[] arguments) throws Exception {
        var application = new JavaApplicationMain(ShopLogin.fromEnvironment(arguments[0]), arguments[1]);
        Thread.ofPlatform().daemon().start(() -> application.write(Integer.parseInt(arguments[2])));
        Thread reader = Thread.ofPlatform().daemon().start(application::read);
        System.in.transferTo(OutputStream.nullOutputStream());
        application.isStopping = true;
        reader.join(CLOSE_TIMEOUT);
    }

    private void write(int first) {
        try (var producer = new KafkaProducer<>(login.javaSettings(), new StringSerializer(),
                new StringSerializer())) {
            for (int number = first; !isStopping; number++) {
                String text = Integer.toString(number);
                print("sent", text);
                var _ = producer.send(new ProducerRecord<>(topic, text, text), (place, error) -> {
                    if (error == null)
                        print("acknowledged", text, place.partition(), place.offset());
                    else
                        print("failed", text, error.getClass().getSimpleName());
                });
                Pause.ms(INTERVAL_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        Map<String, Object> settings = new HashMap<>(login.javaSettings());
        settings.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!isStopping)
                consumer.poll(POLL)
                        .forEach(each -> print("read", each.value(), each.partition(), each.offset()));
        }
    }

    private static void print(Object... fields) {
        System.out.println(Stream.of(fields).map(String::valueOf).collect(Collectors.joining("\t")));
    }
}
