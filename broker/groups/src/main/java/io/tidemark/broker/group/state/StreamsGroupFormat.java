package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpochChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksCompleted;
import io.tidemark.broker.group.state.StreamsGroupRecord.TopologyChanged;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The records of a streams group in the log, as Kafka's. Each key begins with its version, which is the type, and the
 * group; some go on with a member id. All values have version 0, and compact lengths:
 *
 * <pre>
 *  17  StreamsGroupMetadata                  epoch (int32)   hash (int64)
 *                                            tag 0: epoch of the validated topology (int32)   tag 1: configs
 *  19  StreamsGroupMemberMetadata            instance, rack (or null)   client id   host   rebalance timeout (int32)
 *                                            topology epoch (int32)   process id   endpoint or null   client tags
 *  20  StreamsGroupTargetAssignmentMetadata  epoch (int32)   tag 0: timestamp (int64)
 *  21  StreamsGroupTargetAssignmentMember    active, standby, warm-up tasks
 *  22  StreamsGroupCurrentMemberAssignment   epoch, previous epoch (int32)   state (int8)   tasks, revoked tasks
 *  23  StreamsGroupTopology                  see below
 * </pre>
 *
 * Tasks have one list for each role, of subtopologies with their partitions:
 *
 * <pre>
 *   subtopology id   partitions (int32)   tag 0: for active tasks that a member has, an epoch for each partition
 * </pre>
 *
 * The topology of an application is:
 *
 * <pre>
 *   epoch (int32)   subtopologies, each: id   source topics   regular expressions, which are never used
 *                                        changelog topics   repartition topics that it writes, and that it reads
 *                                        copartition groups: places in these lists (int16)
 *   an internal topic: name   partitions (int32)   replication factor (int16)   configs
 * </pre>
 */
final class StreamsGroupFormat {
    private static final short EPOCH = 17;
    private static final short MEMBER = 19;
    private static final short TARGET_EPOCH = 20;
    private static final short TARGET = 21;
    private static final short TASKS = 22;
    private static final short TOPOLOGY = 23;
    private static final short VALUE_VERSION = 0;
    private static final int VALIDATED_TAG = 0;
    private static final int CONFIGS_TAG = 1;
    private static final int NOT_VALIDATED = -1;

    /** The number of {@link Phase#STABLE}; the others follow. */
    private static final int FIRST_PHASE = 1;
    /** Precedes a structure that may be null. */
    private static final byte PRESENT = 1;
    private static final byte ABSENT = -1;

    private StreamsGroupFormat() {}

    static ByteBuffer key(StreamsGroupRecord record) {
        return switch (record) {
            case StreamsEpochChanged _ -> key(EPOCH, record).written();
            case StreamsMemberChanged changed -> key(MEMBER, record).string(changed.memberId()).written();
            case TargetTasksCompleted _ -> key(TARGET_EPOCH, record).written();
            case TargetTasksChanged changed -> key(TARGET, record).string(changed.memberId()).written();
            case MemberTasksChanged changed -> key(TASKS, record).string(changed.memberId()).written();
            case TopologyChanged _ -> key(TOPOLOGY, record).written();
        };
    }

    private static FieldWriter key(short type, StreamsGroupRecord record) {
        return new FieldWriter().int16(type).string(record.groupId());
    }

    static @Nullable ByteBuffer value(StreamsGroupRecord record) {
        FieldWriter fields = new FieldWriter().int16(VALUE_VERSION);
        FieldWriter written = switch (record) {
            case StreamsEpochChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
            case StreamsMemberChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
            case TargetTasksCompleted completed -> completed.value() == null ? null
                    : fields.int32(completed.value().epoch()).taggedInt64(completed.value().timestampMs());
            case TargetTasksChanged changed ->
                changed.value() == null ? null : write(fields, changed.value()).varint(0);
            case MemberTasksChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
            case TopologyChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
        };
        return written == null ? null : written.written();
    }

    private static FieldWriter write(FieldWriter fields, StreamsEpoch epoch) {
        boolean isValidated = epoch.validatedTopologyEpoch() != NOT_VALIDATED;
        fields.int32(epoch.epoch()).int64(epoch.topicsHash())
                .varint((isValidated ? 1 : 0) + (epoch.configs().isEmpty() ? 0 : 1));
        if (isValidated)
            fields.tagged(VALIDATED_TAG, new FieldWriter().int32(epoch.validatedTopologyEpoch()).written());
        if (!epoch.configs().isEmpty())
            fields.tagged(CONFIGS_TAG, write(new FieldWriter(), epoch.configs()).written());
        return fields;
    }

    private static FieldWriter write(FieldWriter fields, StreamsMember member) {
        fields.nullableCompactString(member.instanceId()).nullableCompactString(member.rackId())
                .compactString(member.clientId()).compactString(member.clientHost())
                .int32(member.rebalanceTimeoutMs()).int32(member.topologyEpoch())
                .compactString(member.processId());
        StreamsMember.Endpoint endpoint = member.endpoint();
        if (endpoint == null)
            fields.int8(ABSENT);
        else
            fields.int8(PRESENT).compactString(endpoint.host()).int16(endpoint.port()).varint(0);
        return write(fields, member.clientTags()).varint(0);
    }

    /** Writes keys with their values. */
    private static FieldWriter write(FieldWriter fields, SortedMap<String, String> entries) {
        fields.varint(entries.size() + 1);
        entries.forEach((key, value) -> fields.compactString(key).compactString(value).varint(0));
        return fields;
    }

    // ---- reading

    /** Returns a record by the type of its key and the rest of it; null if the type is not one of these. */
    static @Nullable StreamsGroupRecord read(short type, FieldReader key, @Nullable ByteBuffer value) {
        FieldReader fields = value == null ? null : new FieldReader(value);
        if (fields != null && fields.int16() < VALUE_VERSION)
            throw new IllegalArgumentException("A record of a streams group has a negative version.");
        return switch (type) {
            case EPOCH -> new StreamsEpochChanged(key.string(), fields == null ? null : readEpoch(fields));
            case MEMBER -> new StreamsMemberChanged(key.string(), key.string(),
                    fields == null ? null : readMember(fields));
            case TARGET_EPOCH -> new TargetTasksCompleted(key.string(),
                    fields == null ? null : new TargetEpoch(fields.int32(), fields.taggedInt64()));
            case TARGET -> new TargetTasksChanged(key.string(), key.string(),
                    fields == null ? null : readTasks(fields));
            case TASKS -> new MemberTasksChanged(key.string(), key.string(),
                    fields == null ? null : readMemberTasks(fields));
            case TOPOLOGY -> new TopologyChanged(key.string(),
                    fields == null ? null : readTopology(fields));
            default -> null;
        };
    }

    private static StreamsEpoch readEpoch(FieldReader fields) {
        int epoch = fields.int32();
        long hash = fields.int64();
        int validated = NOT_VALIDATED;
        SortedMap<String, String> configs = new TreeMap<>();
        for (int left = fields.varint(); left > 0; left--) {
            int tag = fields.varint();
            int size = fields.varint();
            switch (tag) {
                case VALIDATED_TAG -> validated = fields.int32();
                case CONFIGS_TAG -> configs = readEntries(fields);
                default -> fields.skip(size);
            }
        }
        return new StreamsEpoch(epoch, hash, validated, configs);
    }

    private static StreamsMember readMember(FieldReader fields) {
        return new StreamsMember(fields.nullableCompactString(), fields.nullableCompactString(),
                fields.compactString(), fields.compactString(), fields.int32(), fields.int32(),
                fields.compactString(), readEndpoint(fields), readEntries(fields));
    }

    private static StreamsMember.@Nullable Endpoint readEndpoint(FieldReader fields) {
        if (fields.int8() != PRESENT)
            return null;
        StreamsMember.Endpoint endpoint = new StreamsMember.Endpoint(fields.compactString(),
                Short.toUnsignedInt(fields.int16()));
        fields.skipTaggedFields();
        return endpoint;
    }

    private static SortedMap<String, String> readEntries(FieldReader fields) {
        SortedMap<String, String> entries = new TreeMap<>();
        for (int left = fields.nullableCompactCount(); left > 0; left--) {
            entries.put(fields.compactString(), fields.compactString());
            fields.skipTaggedFields();
        }
        return entries;
    }

    // ---- tasks

    private static FieldWriter write(FieldWriter fields, Tasks tasks) {
        for (TaskRole role : TaskRole.values())
            write(fields, tasks, role, null);
        return fields;
    }

    private static FieldWriter write(FieldWriter fields, MemberTasks tasks) {
        fields.int32(tasks.epoch()).int32(tasks.previousEpoch())
                .int8(FIRST_PHASE + tasks.phase().number());
        for (Tasks each : List.of(tasks.assigned(), tasks.revoking())) {
            for (TaskRole role : TaskRole.values())
                write(fields, each, role, role == TaskRole.ACTIVE ? tasks.activeSince() : null);
        }
        return fields.varint(0);
    }

    private static void write(FieldWriter fields, Tasks tasks, TaskRole role,
            @Nullable Map<TaskId, Integer> since) {
        SortedMap<String, List<Integer>> partitions = tasks.bySubtopology(role);
        fields.varint(partitions.size() + 1);
        partitions.forEach((subtopologyId, numbers) -> {
            fields.compactString(subtopologyId).compactInt32s(numbers);
            if (since == null)
                fields.varint(0);
            else
                PartitionsFormat.writeEpochs(fields, numbers.stream()
                        .map(each -> since.getOrDefault(new TaskId(subtopologyId, each), 0)).toList());
        });
    }

    private static Tasks readTasks(FieldReader fields) {
        Tasks tasks = readTasks(fields, 0, new TreeMap<>());
        fields.skipTaggedFields();
        return tasks;
    }

    private static MemberTasks readMemberTasks(FieldReader fields) {
        int epoch = fields.int32();
        int previousEpoch = fields.int32();
        Phase phase = Phase.of((byte) (fields.int8() - FIRST_PHASE));
        SortedMap<TaskId, Integer> since = new TreeMap<>();
        return new MemberTasks(epoch, previousEpoch, phase, readTasks(fields, epoch, since),
                readTasks(fields, epoch, since), since);
    }

    /**
     * Reads the lists of all roles.
     *
     * @param defaultEpoch of active tasks if the record has none for each
     * @param since gets the epochs of the active tasks
     */
    private static Tasks readTasks(FieldReader fields, int defaultEpoch, Map<TaskId, Integer> since) {
        SortedMap<TaskId, TaskRole> roles = new TreeMap<>();
        for (TaskRole role : TaskRole.values()) {
            for (int left = fields.compactCount(); left > 0; left--) {
                String subtopologyId = fields.compactString();
                List<Integer> numbers = PartitionsFormat.readNumbers(fields);
                List<Integer> epochs = PartitionsFormat.readEpochs(fields);
                for (int i = 0; i < numbers.size(); i++) {
                    TaskId task = new TaskId(subtopologyId, numbers.get(i));
                    roles.put(task, role);
                    if (role == TaskRole.ACTIVE)
                        since.put(task, i < epochs.size() ? epochs.get(i) : defaultEpoch);
                }
            }
        }
        return new Tasks(roles);
    }

    // ---- the topology

    private static FieldWriter write(FieldWriter fields, StreamsTopology topology) {
        return fields.int32(topology.epoch())
                .compactArray(topology.subtopologies(), each -> write(fields, each))
                .varint(0);
    }

    private static void write(FieldWriter fields, Subtopology subtopology) {
        fields.compactString(subtopology.id()).compactStrings(subtopology.sourceTopics())
                .varint(1);
        write(fields, subtopology.changelogs());
        fields.compactStrings(subtopology.repartitionSinks());
        write(fields, subtopology.repartitionSources());
        List<String> repartitionSources = subtopology.repartitionSources().stream().map(InternalTopic::name)
                .toList();
        fields.varint(subtopology.copartitionGroups().size() + 1);
        for (Set<String> group : subtopology.copartitionGroups()) {
            writePlaces(fields, subtopology.sourceTopics(), group);
            fields.varint(1);
            writePlaces(fields, repartitionSources, group);
            fields.varint(0);
        }
        fields.varint(0);
    }

    private static void write(FieldWriter fields, List<InternalTopic> topics) {
        fields.varint(topics.size() + 1);
        for (InternalTopic each : topics) {
            fields.compactString(each.name()).int32(each.partitions()).int16(each.replicationFactor());
            write(fields, each.configs()).varint(0);
        }
    }

    private static void writePlaces(FieldWriter fields, List<String> topics, Set<String> group) {
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            if (group.contains(topics.get(i)))
                places.add(i);
        }
        fields.compactArray(places, fields::int16);
    }

    private static StreamsTopology readTopology(FieldReader fields) {
        return new StreamsTopology(fields.int32(), fields.structures(() -> readSubtopology(fields)));
    }

    private static Subtopology readSubtopology(FieldReader fields) {
        String id = fields.compactString();
        List<String> sources = fields.compactArray(fields::compactString);
        fields.compactArray(fields::compactString);
        List<InternalTopic> changelogs = fields.structures(() -> readTopic(fields));
        List<String> sinks = fields.compactArray(fields::compactString);
        List<InternalTopic> repartitionSources = fields.structures(() -> readTopic(fields));
        List<Set<String>> groups = fields.structures(() -> {
            Set<String> group = new TreeSet<>();
            fields.compactArray(fields::int16).forEach(each -> group.add(sources.get(each)));
            fields.compactArray(fields::int16);
            fields.compactArray(fields::int16)
                    .forEach(each -> group.add(repartitionSources.get(each).name()));
            return group;
        });
        return new Subtopology(id, sources, repartitionSources, sinks, changelogs, groups);
    }

    private static InternalTopic readTopic(FieldReader fields) {
        return new InternalTopic(fields.compactString(), fields.int32(), fields.int16(),
                readEntries(fields));
    }
}
