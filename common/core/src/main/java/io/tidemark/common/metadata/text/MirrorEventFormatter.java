package io.tidemark.common.metadata.text;

import com.google.protobuf.TextFormat;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.stream.Collectors;

/** Describes mirrors and their topics. Never shows the value of a client config. */
public final class MirrorEventFormatter {
    private MirrorEventFormatter() {}

    public static String mirror(MirrorChanged event) {
        return "mirror " + event.getName() + " has " + settings(event);
    }

    public static String state(MirroredTopicChanged event) {
        return "%s %s, era %d, id at the source %s%s%s".formatted(
                event.getPromoted() ? "promoted from" : "read-only in",
                origin(event),
                event.getEra(), UuidValues.toUuid(event.getSourceTopicId()),
                event.getTombstoneHorizonMs() > 0 ? ", counts as compacted" : "",
                event.getBoundsList().stream().map(each -> bounds(each.getPartition(), each))
                        .collect(Collectors.joining()));
    }

    private static String origin(MirroredTopicChanged event) {
        if (!event.getMirror().isEmpty())
            return "mirror " + event.getMirror();
        return event.getRestorePoint().isEmpty() ? "a deleted mirror"
                : "the restore of " + event.getRestorePoint();
    }

    public static String moved(MovedTopicChanged event) {
        return "mirror %s %s topic %s".formatted(event.getMirror(),
                event.getMoved() ? "leaves out the moved" : "no longer leaves out", event.getTopic());
    }

    public static String bounds(int partition, MirrorBounds bounds) {
        return "; partition " + partition + " begins at " + bounds.getBaseOffset()
                + (bounds.hasTruncationOffset() ? " and is truncated to " + bounds.getTruncationOffset()
                        : "");
    }

    /** Returns the fields of a definition that do not have their default, except for the name. */
    public static String settings(MirrorChanged mirror) {
        MirrorChanged shown = MirrorsImage.withoutSecrets(mirror).toBuilder().clearName().build();
        return TextFormat.printer().emittingSingleLine(true).escapingNonAscii(false).printToString(shown)
                .strip();
    }
}
