package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPart;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Sends the requests for mirrors. */
public record MirrorClient(MirrorTransport transport) {
    private static final long POLL_MS = 100;
    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(10);

    /** For requests that wait for the source or the controllers; the nodes give up earlier. */
    private static final Duration FORWARDED_TIMEOUT = Duration.ofMinutes(2);
    private static final long PROPAGATION_TIMEOUT_MS = 30_000;

    public static MirrorClient of(ClusterClient cluster) {
        return new MirrorClient(new MirrorTransport.Connected(cluster));
    }

    public List<MirrorView> list(String topics) throws CommandException {
        return askAll(request("").setDescribe(filter(topics)));
    }

    public MirrorView describe(String name, String topics) throws CommandException {
        return named(name, askAll(request(name).setDescribe(filter(topics))));
    }

    public MirrorView synchronize(String name, String topics) throws CommandException {
        return named(name, askAll(request(name).setSynchronize(filter(topics))));
    }

    /** Starts to compare the copies that have caught up with the source. */
    public MirrorView verify(String name, String topics) throws CommandException {
        return named(name, askAll(request(name).setVerify(filter(topics))));
    }

    public SourceCheck check(MirrorChanged definition) throws CommandException {
        return SourceCheck.of(askAny(request(definition.getName()).setCheck(definition)),
                definition.getMaxBytesPerSecond());
    }

    public SourceEnds sourceEnds(String name, String topics) throws CommandException {
        return SourceEnds.of(askAny(request(name).setListSourceOffsets(filter(topics))).getSource());
    }

    public void create(MirrorChanged definition) throws CommandException {
        change(definition.getName(),
                MirrorChange.newBuilder().setCreate(MirrorCreation.newBuilder().setDefinition(definition)));
    }

    /** Creates the mirror of the reverse direction; {@code replaces} says whether it is running already. */
    public void reverse(MirrorChanged definition, List<MirroredTopicChanged> topics, boolean replaces)
            throws CommandException {
        change(definition.getName(), MirrorChange.newBuilder().setCreate(
                MirrorCreation.newBuilder().setDefinition(definition).addAllReversedTopics(topics)
                        .setReplaces(replaces)));
    }

    public void alter(MirrorChanged definition, Collection<Integer> fields) throws CommandException {
        change(definition.getName(), MirrorChange.newBuilder()
                .setAlter(MirrorAlteration.newBuilder().setDefinition(definition).addAllFields(fields)));
    }

    public void setPaused(String name, boolean paused) throws CommandException {
        alter(MirrorChanged.newBuilder().setName(name).setPaused(paused).build(),
                List.of(MirrorChanged.PAUSED_FIELD_NUMBER));
    }

    /**
     * Promotes the read-only topics of a view.
     *
     * @param topics the pattern that has selected them; if it is empty, the mirror ends
     * @param isFailover whether they may lack records of the source
     */
    public void promote(MirrorView view, String topics, boolean isFailover) throws CommandException {
        change(view.name(), MirrorChange.newBuilder().setPromote(MirrorPromotion.newBuilder()
                .setEnds(topics.isEmpty()).setIsFailover(isFailover)
                .addAllTopicIds(
                        view.readOnlyTopics().stream().map(each -> each.getState().getTopicId()).toList())));
    }

    /** Waits until no leader refuses writes to the topics that were promoted: clients do not retry that. */
    public void awaitWritable(MirrorView view, String topics) throws CommandException {
        long deadlineMs = transport.monotonicMs() + PROPAGATION_TIMEOUT_MS;
        while (mayRefuseWrites(view, topics)) {
            if (transport.monotonicMs() > deadlineMs)
                throw new CommandException(
                        "The topics are promoted, but some may still refuse writes, and the source was"
                                + " not checked for later writes; see 'tidemark cluster status'");
            transport.pause(POLL_MS);
        }
    }

    /** A broker's replicas get their new epochs some time after its metadata has the promotion. */
    private boolean mayRefuseWrites(MirrorView before, String topics) {
        Map<TopicPartition, Integer> readOnlyEpochs = new HashMap<>();
        before.partitions().forEach(copy -> copy.progress()
                .ifPresent(each -> readOnlyEpochs.put(copy.id(), each.getLeaderEpoch())));
        try {
            return describe(before.name(), topics).isAnyReadOnly(before.readOnlyNames())
                    || !Collections.disjoint(transport.leaderEpochs(readOnlyEpochs.keySet()).entrySet(),
                            readOnlyEpochs.entrySet());
        } catch (CommandException unknown) {
            return true;
        }
    }

    public void change(String name, MirrorChange.Builder change) throws CommandException {
        List<MirrorFinding> refused = askAny(request(name).setChange(change)).getFindingsList();
        if (!refused.isEmpty())
            throw new CommandException("The controllers refused %s of the change, such as %s"
                    .formatted(ConsoleText.count(refused.size(), "part"),
                            Discrepancy.of(refused.getFirst()).text()));
    }

    private static MirrorRequest.Builder request(String name) {
        return MirrorRequest.newBuilder().setName(name);
    }

    private static MirrorTopicFilter filter(String topics) {
        return MirrorTopicFilter.newBuilder().setTopics(topics).build();
    }

    private static MirrorView named(String name, List<MirrorView> views) throws CommandException {
        return views.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow(
                () -> new CommandException(
                        "There is no mirror '" + name + "'; 'tidemark mirror status' lists them"));
    }

    /** Asks one broker after the other until one answers. */
    private MirrorResponse askAny(MirrorRequest.Builder request) throws CommandException {
        CommandException failure = noBroker();
        boolean mayHaveActed = false;
        for (Node broker : transport.brokers()) {
            NodeStatusResult result = Objects.requireNonNull(ask(List.of(broker), request).get(broker));
            try {
                return response(broker, result);
            } catch (CommandException e) {
                failure = e;
            }
            mayHaveActed |= result instanceof NotAnswered
                    || result.part(MirrorPart.class).getMirror().getErrorCode() == Errors.REQUEST_TIMED_OUT
                            .code();
            if (!(result instanceof NotAnswered))
                break;
        }
        if (request.hasChange() && mayHaveActed)
            throw new CommandException(
                    failure.getMessage() + "; 'tidemark mirror status' shows whether the change was made",
                    failure);
        throw failure;
    }

    /** Asks all brokers, and fails only if all fail. */
    private List<MirrorView> askAll(MirrorRequest.Builder request) throws CommandException {
        Map<Node, NodeStatusResult> results = ask(transport.brokers(), request);
        Map<String, List<MirrorDescription>> parts = new TreeMap<>();
        List<CommandException> failures = new ArrayList<>();
        results.keySet().stream()
                .sorted(Comparator.comparingLong(broker -> -metadataOffset(results.get(broker))))
                .forEach(broker -> {
                    try {
                        for (MirrorDescription part : response(broker, results.get(broker)).getMirrorsList())
                            parts.computeIfAbsent(part.getDefinition().getName(), _ -> new ArrayList<>())
                                    .add(part);
                    } catch (CommandException e) {
                        failures.add(e);
                    }
                });
        if (failures.size() == results.size())
            throw failures.isEmpty() ? noBroker() : failures.getFirst();
        List<String> unanswered = failures.stream().map(each -> String.valueOf(each.getMessage())).toList();
        return parts.values().stream().map(each -> new MirrorView(each, unanswered)).toList();
    }

    private static long metadataOffset(@Nullable NodeStatusResult result) {
        return result instanceof Answered answered ? answered.status().getMetadataOffset() : -1;
    }

    private Map<Node, NodeStatusResult> ask(Collection<Node> brokers, MirrorRequest.Builder mirror)
            throws CommandException {
        NodeStatusRequest request = NodeStatusRequest.newBuilder().setMirror(mirror).build();
        if (request.getSerializedSize() > NodeStatusApi.MAX_REQUEST_BYTES)
            throw new CommandException("The request exceeds "
                    + DataSize.format(NodeStatusApi.MAX_REQUEST_BYTES)
                    + "; use a trust store with only the source's authorities, or select fewer topics with --topics");
        return transport.ask(brokers, request, mirror.hasDescribe() ? DESCRIBE_TIMEOUT : FORWARDED_TIMEOUT);
    }

    private static MirrorResponse response(Node broker, @Nullable NodeStatusResult result)
            throws CommandException {
        if (result instanceof NotAnswered silence)
            throw unanswered(broker, silence);
        if (result == null || !result.part(MirrorPart.class).hasMirror())
            throw new CommandException(
                    "The broker at %s:%d does not support mirrors: it is not Tidemark"
                            .formatted(broker.host(), broker.port()));
        MirrorResponse response = result.part(MirrorPart.class).getMirror();
        if (response.getErrorCode() != Errors.NONE.code())
            throw new CommandException(response.getErrorMessage());
        return response;
    }

    private static CommandException unanswered(Node broker, NotAnswered silence) {
        return new CommandException("Broker " + broker.id() + " has not answered: " + silence.detail());
    }

    private static CommandException noBroker() {
        return new CommandException("No broker is running; see 'tidemark cluster status'");
    }
}
