package io.tidemark.testing.model.controller;

import io.tidemark.controller.call.LogEndReport;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.jspecify.annotations.Nullable;

/** A state of the controller. Equal states share one instance, which takes each decision only once. */
public final class ControllerState {
    /** The result of an event. Only a proposal has a response. */
    public record Decided(ControllerState next, @Nullable AlterPartitionResponseData response) {}

    private final ModelledController controller;
    private final MetadataSnapshot metadata;
    private final Map<Integer, LogEndReport> reports;
    private final Map<ControllerEvent, Decided> decisions = new HashMap<>();

    ControllerState(ModelledController controller, MetadataSnapshot metadata,
            Map<Integer, LogEndReport> reports) {
        this.controller = controller;
        this.metadata = metadata;
        this.reports = reports;
    }

    public MetadataSnapshot metadata() {
        return metadata;
    }

    /** The reports of the brokers' present processes in this leader epoch, by broker id. */
    Map<Integer, LogEndReport> reports() {
        return reports;
    }

    public Decided decide(ControllerEvent event) {
        return decisions.computeIfAbsent(event, _ -> controller.decide(this, event));
    }
}
