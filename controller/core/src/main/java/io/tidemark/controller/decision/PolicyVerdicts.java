package io.tidemark.controller.decision;

import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** What the operator's policies (KIP-108, KIP-133) have said about changes that are valid otherwise. Never blocks. */
public interface PolicyVerdicts {
    PolicyVerdicts NONE = _ -> Optional.empty();

    /** A change, as its policy gets it. */
    sealed interface PolicyQuestion {}

    record OfTopic(CreateTopicPolicy.RequestMetadata topic) implements PolicyQuestion {}

    record OfConfigs(AlterConfigPolicy.RequestMetadata configs) implements PolicyQuestion {}

    /** Returns why a change must not be made. Without policies the question is not built. */
    Optional<Refusal> refuse(Supplier<PolicyQuestion> question);
}
