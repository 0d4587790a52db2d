package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.text.Printable;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a step has found and done.
 *
 * @param sourceNode the node whose copy of Kafka's metadata is described
 * @param adoptionId null until the reports of all nodes are known
 * @param outcome what has changed and what comes next, for the operator
 */
public record AdoptionResult(String clusterId, int sourceNode, int epoch, long endOffset, List<Integer> voters,
        List<Integer> brokers, int topics, int partitions, int acls, int scramCredentials,
        int delegationTokens,
        int quotas, @Nullable String adoptionId, String outcome, List<String> warnings) {

    static AdoptionResult of(NodeConfig config, NodeReport source, ClusterImage image,
            @Nullable String adoptionId,
            String outcome) throws CommandException {
        NodeReport.Quorum quorum = source.quorum();
        return new AdoptionResult(source.clusterId(), source.nodeId(), quorum.lastEpoch(), quorum.endOffset(),
                List.copyOf(quorum.voters().keySet()), List.copyOf(image.brokers().byId().keySet()),
                image.topics().size(),
                image.topics().partitionCount(), image.access().acls().size(), image.access().scram().size(),
                image.access().tokens().size(), image.quotas().byEntity().size(), adoptionId, outcome,
                AdoptionRules.warnings(source.image(), config));
    }

    public void print(PrintWriter out) {
        out.printf("Cluster %s, from the metadata of node %d (epoch %d, end offset %d)%n",
                Printable.of(clusterId), sourceNode, epoch, endOffset);
        out.printf("  voters %s, brokers %s, topics %d, partitions %d%n", voters, brokers, topics,
                partitions);
        out.printf("  ACLs %d, SCRAM credentials %d, delegation tokens %d, quotas %d%n", acls,
                scramCredentials, delegationTokens, quotas);
        if (adoptionId != null)
            out.printf("Adoption id %s; it must be the same on all nodes.%n", adoptionId);
        warnings.forEach(each -> out.println("Warning: " + each));
        out.println(outcome);
    }
}
