package io.tidemark.testing.cluster.flood;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The program of {@link FloodClient#JAVA}: Kafka's producers with their default settings, each fed by a thread. */
final class JavaFloodMain {
    private final Flood flood;
    private final ByteBuffer ledger;
    private final AtomicInteger next = new AtomicInteger();

    private JavaFloodMain(Flood flood, ByteBuffer ledger) {
        this.flood = flood;
        this.ledger = ledger;
    }

    public static void main(String[] arguments) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            try (FileChannel file = FileChannel.open(Path.of(arguments[1]), StandardOpenOption.READ,
                    StandardOpenOption.WRITE)) {
                new JavaFloodMain(Flood.parse(line), file.map(FileChannel.MapMode.READ_WRITE, 0, file.size()))
                        .run(arguments[0]);
            }
        }
    }

    private void run(String bootstrapServers) throws Exception {
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        List<KafkaProducer<byte[], byte[]>> producers = Stream
                .generate(() -> new KafkaProducer<>(settings, new ByteArraySerializer(),
                        new ByteArraySerializer()))
                .limit(flood.writers()).toList();
        producers.forEach(each -> each.partitionsFor(flood.topic()));
        System.out.println(FloodProcess.STARTED);
        long end = System.nanoTime() + flood.duration().toNanos();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<?> each : producers.stream()
                    .map(producer -> threads.submit(() -> write(producer, end))).toList())
                each.get();
        }
        System.out.println(FloodProcess.SENT);
        producers.forEach(KafkaProducer::flush);
        System.out.println(FloodProcess.ANSWERED);
        producers.forEach(KafkaProducer::close);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void write(KafkaProducer<byte[], byte[]> producer, long endNanos) {
        Semaphore window = new Semaphore(flood.window());
        byte[] value = new byte[flood.recordBytes()];
        while (System.nanoTime() < endNanos) {
            window.acquireUninterruptibly();
            int number = next.getAndIncrement();
            if (number >= flood.records())
                return;
            ledger.put(number, FloodLedger.WAITING);
            producer.send(new ProducerRecord<>(flood.topic(), flood.key(number), value), (_, failure) -> {
                ledger.put(number, failure == null ? FloodLedger.ACKNOWLEDGED : FloodLedger.FAILED);
                window.release();
            });
        }
    }
}
