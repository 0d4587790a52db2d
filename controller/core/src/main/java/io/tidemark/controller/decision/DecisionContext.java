package io.tidemark.controller.decision;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Randomness;
import java.util.List;
import java.util.Set;

/**
 * The inputs of a decision beside the image and the request.
 *
 * @param nowMs milliseconds since 1970
 * @param randomness for new ids, and for the placement of replicas
 * @param config the configuration of the controller's node: the defaults of the cluster
 * @param leaving brokers that are being fenced or re-registered: a {@link Sweep} is removing them from leadership and
 *     from ISRs, so they must not be added again, though the image does not have them fenced yet
 * @param stepSize the size of a sweep's steps
 * @param quota of the client that made the request
 * @param principal that the request is made for, such as User:alice; empty for the cluster itself
 * @param attempts a random number for each attempt of the request, this one last; empty if it is never repeated
 * @param reports of the brokers
 * @param policies may refuse new topics and changes of configs
 */
public record DecisionContext(long nowMs, Randomness randomness, NodeConfig config, Set<Integer> leaving,
        StepSize stepSize, PartitionQuota quota, String principal, List<Long> attempts, BrokerReports reports,
        PolicyVerdicts policies) {
    public DecisionContext {
        leaving = Set.copyOf(leaving);
        attempts = List.copyOf(attempts);
    }

    /** Creates a context of the cluster itself, without a quota. */
    public DecisionContext(long nowMs, Randomness randomness, NodeConfig config, Set<Integer> leaving,
            StepSize stepSize) {
        this(nowMs, randomness, config, leaving, stepSize, PartitionQuota.UNLIMITED, "", List.of(),
                BrokerReports.NONE, PolicyVerdicts.NONE);
    }

    /** Returns the same context with the quota of a client. */
    public DecisionContext with(PartitionQuota ofClient) {
        return new DecisionContext(nowMs, randomness, config, leaving, stepSize, ofClient, principal,
                attempts,
                reports, policies);
    }

    /** Returns the same context for a request of a principal. */
    public DecisionContext forPrincipal(String client) {
        return new DecisionContext(nowMs, randomness, config, leaving, stepSize, quota, client, attempts,
                reports, policies);
    }

    /** Returns the same context for a request that may be repeated. */
    public DecisionContext withAttempts(List<Long> numbers) {
        return new DecisionContext(nowMs, randomness, config, leaving, stepSize, quota, principal, numbers,
                reports, policies);
    }

    /** Returns the same context with the reports of brokers. */
    public DecisionContext with(BrokerReports reported) {
        return new DecisionContext(nowMs, randomness, config, leaving, stepSize, quota, principal, attempts,
                reported, policies);
    }

    /** Returns the same context with the verdicts of policies. */
    public DecisionContext checkedBy(PolicyVerdicts verdicts) {
        return new DecisionContext(nowMs, randomness, config, leaving, stepSize, quota, principal, attempts,
                reports, verdicts);
    }

    /** Returns whether a broker can be elected, or added to an ISR by a leader. */
    public boolean mayLead(ClusterImage image, int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && broker.canLead() && !leaving.contains(brokerId);
    }

    /** Returns whether a broker can stay in an ISR: it is registered, unfenced, and not leaving. */
    public boolean mayBeInSync(ClusterImage image, int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && !broker.isFenced() && !leaving.contains(brokerId);
    }
}
