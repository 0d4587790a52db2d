package io.tidemark.testing.bench.controller;

import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;

/**
 * Submits commands at a steady rate, alternately a new topic of three partitions and a config of an existing one. The
 * latency of a command starts when it was due, not when the shard submitted it, so it includes the time until the shard
 * polls its timers again. Owned by the controller's shard.
 */
final class SteadyCommands {
    private static final int PARTITIONS = 3;
    private static final short REPLICAS = 3;
    private static final double NANOS_PER_MS = 1e6;

    private final Shard shard;
    private final QuorumController controller;
    private final LongSupplier nanos;
    private final long intervalNanos;
    private final SplittableRandom random = new SplittableRandom(7);
    private final List<Double> latenciesMs = new ArrayList<>();
    private long dueNanos;
    private int sent;
    private int answered;
    private boolean stopped;

    /** @param nanos the clock that schedules and measures the commands */
    SteadyCommands(Shard shard, QuorumController controller, LongSupplier nanos, int perSecond) {
        this.shard = shard;
        this.controller = controller;
        this.nanos = nanos;
        this.intervalNanos = 1_000_000_000L / perSecond;
    }

    void start() {
        dueNanos = nanos.getAsLong();
        send();
    }

    /** Stops sending; commands that are in flight still complete. */
    void stop() {
        stopped = true;
    }

    boolean isAllAnswered() {
        return answered == sent;
    }

    /** The latency of each command, in milliseconds. */
    List<Double> latenciesMs() {
        return latenciesMs;
    }

    private void send() {
        if (stopped)
            return;
        for (long now = nanos.getAsLong(); dueNanos <= now; dueNanos += intervalNanos) submit(dueNanos);
        shard.schedule(1, this::send);
    }

    private void submit(long due) {
        int number = sent++;
        if (number % 2 == 0) {
            CreateTopicsRequestData request = newTopic(number);
            submit(due, (image, around) -> new CreateTopics().decide(image, request, around));
        } else {
            IncrementalAlterConfigsRequestData request = newConfig(number);
            submit(due, (image, around) -> new IncrementalAlterConfigs().decide(image, request, around));
        }
    }

    private <R> void submit(long due, ControllerCommand<R> command) {
        controller.submit(command, outcome -> {
            if (!(outcome instanceof Outcome.Answered<R>))
                throw new IllegalStateException("a command was not answered: " + outcome);
            answered++;
            latenciesMs.add((nanos.getAsLong() - due) / NANOS_PER_MS);
        });
    }

    private static CreateTopicsRequestData newTopic(int number) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(new CreatableTopic().setName("new-" + number).setNumPartitions(PARTITIONS)
                .setReplicationFactor(REPLICAS));
        return request;
    }

    private IncrementalAlterConfigsRequestData newConfig(int number) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(ManyPartitions.topicName(random.nextInt(ManyPartitions.MILLION.topics())));
        resource.configs()
                .add(new AlterableConfig().setName("retention.ms").setValue("" + (1_000_000 + number)));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }
}
