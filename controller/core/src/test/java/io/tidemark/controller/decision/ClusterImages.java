package io.tidemark.controller.decision;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.sim.SeededRandomness;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** Creates small clusters for tests of decisions. */
public final class ClusterImages {
    public static final long SEED = 42;

    private ClusterImages() {}

    /** Returns that many registered and unfenced brokers, from id 0. The epoch of each is 10 plus its id. */
    public static ClusterImage ofBrokers(int count) {
        ClusterImage image = ClusterImage.EMPTY;
        for (int id = 0; id < count; id++)
            image = image.replay(Events.registered(id, epoch(id))).replay(Events.unfenced(id, epoch(id)));
        return image;
    }

    public static long epoch(int broker) {
        return 10L + broker;
    }

    public static ClusterImage fenced(ClusterImage image, int... brokers) {
        ClusterImage with = image;
        for (int id : brokers)
            with = with.replay(Events.fenced(id, epoch(id)));
        return with;
    }

    public static ClusterImage shuttingDown(ClusterImage image, int broker) {
        return image.replay(Events.inControlledShutdown(broker, epoch(broker)));
    }

    /** Adds a topic of one partition with these replicas. */
    public static ClusterImage withTopic(ClusterImage image, String name, int... replicas) {
        Uuid id = new Uuid(name.hashCode(), 77);
        return image.replay(Events.topic(id, name)).replay(Events.created(Events.partition(id, 0, replicas)));
    }

    public static ClusterImage replayed(ClusterImage image, List<MetadataRecord> records) {
        return image.replay(records, image.endOffset() + 1).after();
    }

    public static TopicImage topic(ClusterImage image, String name) {
        TopicImage topic = image.topics().topic(name);
        if (topic == null)
            throw new AssertionError("there is no topic " + name);
        return topic;
    }

    /** Returns the context of a controller with these lines in its configuration file. */
    public static DecisionContext context(String... lines) {
        return context(SEED, Set.of(), lines);
    }

    public static DecisionContext context(long seed, Set<Integer> leaving, String... lines) {
        return new DecisionContext(1_000, new SeededRandomness(seed), NodeConfigs.of(lines), leaving,
                StepSize.DEFAULT);
    }
}
