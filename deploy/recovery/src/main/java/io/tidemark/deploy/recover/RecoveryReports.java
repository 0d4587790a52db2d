package io.tidemark.deploy.recover;

import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.replication.directory.StoredLog;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The reports of one cluster, checked to be complete, and the newest metadata among them. */
final class RecoveryReports {
    /** Each recovery continues the metadata log above the next multiple of this offset, which no quorum reaches. */
    private static final long OFFSET_STEP = 1_000_000_000_000L;

    private final SortedMap<Integer, RecoveryReport> byNode = new TreeMap<>();
    private final SortedSet<Integer> gone;
    private final RecoveryReport source;
    private final ClusterImage image;

    /** @param gone the nodes that the operator has given up */
    RecoveryReports(List<RecoveryReport> reports, Set<Integer> gone) throws CommandException {
        this.gone = new TreeSet<>(gone);
        for (RecoveryReport each : reports) {
            if (byNode.put(each.nodeId(), each) != null)
                throw new CommandException("Two reports are of node " + each.nodeId()
                        + ": collect them again in an empty folder");
        }
        source = all().stream().filter(each -> each.metadata() != null)
                .max(Comparator.comparing(each -> Objects.requireNonNull(each.metadata()),
                        FoundMetadata.BY_PROGRESS))
                .orElseThrow(this::withoutMetadata);
        image = metadata().image();
        requireOneCluster();
        requireAllNodes();
        Optional<String> unsupported = KnownFeatures.refusalOfController(source.nodeId(), KnownFeatures.ALL,
                image);
        if (unsupported.isPresent())
            throw new CommandException(unsupported.get());
    }

    Collection<RecoveryReport> all() {
        return byNode.values();
    }

    boolean hasReported(int nodeId) {
        return byNode.containsKey(nodeId);
    }

    boolean isGone(int nodeId) {
        return gone.contains(nodeId);
    }

    int sourceNode() {
        return source.nodeId();
    }

    FoundMetadata metadata() {
        return Objects.requireNonNull(source.metadata());
    }

    /** The decoded {@link #metadata}. */
    ClusterImage image() {
        return image;
    }

    List<VoterAdded> voters() {
        return all().stream().flatMap(each -> Stream.ofNullable(each.voter())).toList();
    }

    Stream<StoredLog> logs() {
        return all().stream().flatMap(each -> each.logs().stream());
    }

    Stream<FoundTransactions> transactions() {
        return all().stream().flatMap(each -> each.transactions().stream());
    }

    List<String> problems() {
        return all().stream()
                .flatMap(report -> report.problems().stream()
                        .map(each -> "Node " + report.nodeId() + ": " + each))
                .toList();
    }

    /** The nodes of the metadata that have neither reported nor been given up. */
    List<Integer> unreported() {
        return knownNodes().filter(id -> !hasReported(id) && !isGone(id)).toList();
    }

    private Stream<Integer> knownNodes() {
        return Stream.of(image.quorum().voters().keySet().stream(), image.brokers().byId().keySet().stream(),
                image.topics().brokersWithReplicas().boxed()).flatMap(ids -> ids).distinct().sorted();
    }

    /**
     * Returns the id of the recovery. Its last digits are a digest of the input, so that controllers with different
     * first snapshots refuse each other.
     */
    long recoveryId() {
        long latest = Math.max(image.endOffset(),
                all().stream().mapToLong(RecoveryReport::recoveryId).max().orElseThrow());
        CRC32C digest = new CRC32C();
        all().forEach(each -> digest.update(each.encode()));
        digest.update(new FieldWriter().compactInt32s(List.copyOf(gone)).written());
        return (latest / OFFSET_STEP + 1) * OFFSET_STEP + digest.getValue();
    }

    private CommandException withoutMetadata() {
        return new CommandException(problems().stream().map(each -> each + " ").collect(Collectors.joining())
                + "There is no metadata on " + Wording.named("node", byNode.keySet())
                + ": check that the disks are"
                + " mounted, or add a surviving controller or any broker with --reports");
    }

    private void requireOneCluster() throws CommandException {
        for (RecoveryReport each : all()) {
            FoundMetadata own = each.metadata();
            if ((!each.clusterId().isEmpty() && !each.clusterId().equals(image.clusterId()))
                    || (own != null && own.isUnrelatedTo(metadata())))
                throw new CommandException(
                        ("Nodes %d and %d belong to different clusters (ids %s and %s), or their metadata"
                                + " has no voter in common. Nodes with empty disks may have formed a new cluster: give those empty"
                                + " directories again, and repeat --prepare there")
                                .formatted(each.nodeId(), source.nodeId(), each.clusterId(),
                                        image.clusterId()));
        }
    }

    private void requireAllNodes() throws CommandException {
        for (int id : gone) {
            if (hasReported(id) || knownNodes().noneMatch(known -> known == id))
                throw new CommandException("--without names node " + id
                        + (hasReported(id) ? ", which has a report" : ", which the metadata does not know"));
        }
        if (source.isShared() && !unreported().isEmpty())
            throw new CommandException("There is no report of " + Wording.named("node", unreported())
                    + ": run --prepare on each node, also with empty disks, or name those that are gone with --without");
        if (voters().isEmpty())
            throw new CommandException(
                    "The new quorum would have no voter: run --prepare with --reports on all nodes,"
                            + " the controllers included");
    }
}
