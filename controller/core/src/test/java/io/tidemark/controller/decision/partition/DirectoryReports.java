package io.tidemark.controller.decision.partition;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;

/** Creates the reports of brokers on the log directories of their replicas. */
final class DirectoryReports {
    private DirectoryReports() {}

    static AssignReplicasToDirsRequestData of(int broker, long epoch, Uuid directory, Uuid topicId,
            int... partitions) {
        TopicData topic = new TopicData().setTopicId(topicId);
        for (int each : partitions)
            topic.partitions().add(new PartitionData().setPartitionIndex(each));
        return new AssignReplicasToDirsRequestData().setBrokerId(broker).setBrokerEpoch(epoch)
                .setDirectories(List.of(new DirectoryData().setId(directory).setTopics(List.of(topic))));
    }
}
