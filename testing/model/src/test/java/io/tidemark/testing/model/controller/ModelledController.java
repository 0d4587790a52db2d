package io.tidemark.testing.model.controller;

import static io.tidemark.testing.model.controller.MetadataSnapshot.PARTITION;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.testing.model.controller.ControllerState.Decided;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All states of the controller that one search has met. */
public final class ModelledController {
    private final Map<List<Object>, MetadataSnapshot> snapshots = new HashMap<>();
    private final Map<List<Object>, MetadataSnapshot> alike = new HashMap<>();
    private final Map<List<Object>, ControllerState> states = new HashMap<>();

    /** Returns the state in which all brokers are unfenced, and all replicas of a new partition are in sync. */
    public ControllerState initial(List<Integer> brokers, List<Integer> replicas,
            Map<String, String> topicConfig) {
        List<MetadataRecord> records = new ArrayList<>();
        for (int id : brokers)
            records.addAll(List.of(Events.registered(id, id), Events.unfenced(id, id)));
        records.add(Events.topic(PARTITION.topicId(), PARTITION.topic()));
        records.add(Events.created(
                Events.partition(PARTITION.topicId(), 0, replicas.stream().mapToInt(id -> id).toArray())));
        records.add(Events.config(ConfigResourceType.TOPIC, PARTITION.topic(), topicConfig));
        return stateOf(snapshotOf(ClusterImage.EMPTY.replay(records, 1).after()), Map.of());
    }

    Decided decide(ControllerState from, ControllerEvent event) {
        MetadataSnapshot before = from.metadata();
        Map<Integer, LogEndReport> reports = new HashMap<>(from.reports());
        if (event instanceof ControllerEvent.LogEndArrives(int broker, LogEndReport report))
            reports.put(broker, report);
        ProductDecision decision = new ProductDecision(before, reports);
        decision.take(event);
        MetadataSnapshot after = snapshotOf(before.image().replay(decision.records(), 1).after());
        reports.entrySet().removeIf(each -> after.partition().hasLeader()
                || each.getValue().getEnds(0).getLeaderEpoch() != after.partition().leaderEpoch()
                || after.broker(each.getKey()).epoch() != before.broker(each.getKey()).epoch());
        return new Decided(stateOf(after, Map.copyOf(reports)), decision.response());
    }

    private MetadataSnapshot snapshotOf(ClusterImage image) {
        MetadataSnapshot snapshot = new MetadataSnapshot(image, alike);
        return snapshots.computeIfAbsent(snapshot.content(), _ -> snapshot);
    }

    private ControllerState stateOf(MetadataSnapshot metadata, Map<Integer, LogEndReport> reports) {
        return states.computeIfAbsent(List.of(metadata, reports),
                _ -> new ControllerState(this, metadata, reports));
    }
}
