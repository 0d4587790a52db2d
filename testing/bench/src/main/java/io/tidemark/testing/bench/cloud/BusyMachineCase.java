package io.tidemark.testing.bench.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** A new cluster starts beside processes that never sleep, and gets admin requests that change its metadata. */
record BusyMachineCase(int processes, int requests) implements CloudCase {
    private static final int CALLERS = 4;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    /** The life of one topic and its client. The caller does not retry; Kafka's admin client does as by default. */
    private static final List<BiFunction<Admin, String, KafkaFuture<Void>>> CYCLE = List.of(
            (admin, name) -> admin.createTopics(List.of(new NewTopic(name, 1, (short) CloudCluster.NODES)))
                    .all(),
            BusyMachineCase::alterConfig,
            (admin, name) -> admin.createPartitions(Map.of(name, NewPartitions.increaseTo(2))).all(),
            BusyMachineCase::alterQuota,
            (admin, name) -> admin.deleteTopics(List.of(name)).all());

    @Override
    public String name() {
        return "busy";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        List<Process> busy = new ArrayList<>();
        try {
            // On a node's machine they end with it, also if this process is killed.
            for (int i = 0; i < processes; i++)
                busy.add(new ProcessBuilder(
                        cluster.machines().inside(1, List.of("sh", "-c", "while :; do :; done"))).start());
            long startNanos = System.nanoTime();
            cluster.start();
            trial.put("start_s", (System.nanoTime() - startNanos) / 1e9);
            trial.startWriters();
            trial.begin();
            trial.countFromFirstStart();
            sendAll(cluster, trial);
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
        trial.end();
    }

    private void sendAll(CloudCluster cluster, CloudTrial trial) throws InterruptedException {
        Queue<String> errors = new ConcurrentLinkedQueue<>();
        try (Admin admin = cluster.admin(); ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
            List<Callable<Integer>> cycles = IntStream
                    .iterate(0, first -> first < requests, first -> first + CYCLE.size())
                    .<Callable<Integer>>mapToObj(first -> () -> sendCycle(admin, first, errors)).toList();
            int succeeded = callers.invokeAll(cycles, LIMIT.toSeconds(), TimeUnit.SECONDS).stream()
                    .filter(each -> !each.isCancelled()).mapToInt(Future::resultNow).sum();
            trial.put("requests_s", trial.secondsSinceBegin());
            trial.put("failed_requests", requests - succeeded);
        }
        errors.stream().findFirst().ifPresent(trial::fail);
    }

    /** Returns the number of requests that have succeeded. */
    private int sendCycle(Admin admin, int first, Queue<String> errors) throws InterruptedException {
        int succeeded = 0;
        for (int step = 0; step < CYCLE.size() && first + step < requests; step++) {
            try {
                CYCLE.get(step).apply(admin, "admin-" + first).get();
                succeeded++;
            } catch (ExecutionException e) {
                errors.add("request " + (first + step) + ": " + e.getCause());
            }
        }
        return succeeded;
    }

    private static KafkaFuture<Void> alterConfig(Admin admin, String topic) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(TopicConfig.RETENTION_MS_CONFIG, "-1"),
                AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change))).all();
    }

    private static KafkaFuture<Void> alterQuota(Admin admin, String client) {
        return admin.alterClientQuotas(List.of(
                new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, client)),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                .all();
    }
}
