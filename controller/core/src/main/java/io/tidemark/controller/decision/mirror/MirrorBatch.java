package io.tidemark.controller.decision.mirror;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The records and findings of one change of a mirror, and the image with these records. Not thread-safe. */
final class MirrorBatch {
    /** Further findings are only counted. */
    static final int MAX_FINDINGS = 1_000;

    private final BoundedBatch batch = new BoundedBatch();
    private final List<MirrorFinding> findings = new ArrayList<>();
    private int omitted;
    private boolean omitsBlocking;
    private ClusterImage image;

    MirrorBatch(ClusterImage image) {
        this.image = image;
    }

    static Optional<Refusal> invalid(String why) {
        return Optional.of(new Refusal(Errors.INVALID_REQUEST, why));
    }

    ClusterImage image() {
        return image;
    }

    /** Adds all of the records, or returns why they do not fit. */
    Optional<Refusal> add(List<MetadataRecord> records) {
        if (!batch.add(records))
            return Optional.of(BoundedBatch.tooLarge());
        if (!records.isEmpty())
            image = image.replay(records, image.endOffset()).after();
        return Optional.empty();
    }

    /** Stores a definition, unless the mirror has it already. */
    Optional<Refusal> define(MirrorChanged mirror) {
        return Objects.equals(mirror, image.mirrors().mirror(mirror.getName())) ? Optional.empty()
                : add(List.of(MetadataRecord.newBuilder().setMirrorChanged(mirror).build()));
    }

    /** Reports a part of the change that is left out. */
    void report(String kind, String name, String message, boolean blocking) {
        if (findings.size() < MAX_FINDINGS) {
            findings.add(MirrorFinding.newBuilder().setKind(kind).setName(name).setMessage(message)
                    .setBlocking(blocking).build());
        } else {
            omitted++;
            omitsBlocking |= blocking;
        }
    }

    ControllerResult<MirrorResponse> result() {
        MirrorResponse.Builder response = MirrorResponse.newBuilder().addAllFindings(findings);
        if (omitted > 0)
            response.addFindingsBuilder().setKind("source").setBlocking(omitsBlocking)
                    .setMessage(omitted + " further findings are not listed.");
        return new ControllerResult<>(batch.records(), response.build());
    }
}
