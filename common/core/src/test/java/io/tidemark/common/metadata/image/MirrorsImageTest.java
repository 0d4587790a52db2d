package io.tidemark.common.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorRemoved;
import io.tidemark.common.metadata.record.SnapshotHeader;
import io.tidemark.common.metadata.text.MirrorEventFormatter;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorsImageTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final MetadataRecord REMOVED = Events.record()
            .setMirrorRemoved(MirrorRemoved.newBuilder().setName("m")).build();

    private final ClusterImage image = ClusterImage.EMPTY.replay(Events.topic(ID, "t"))
            .replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
            .replay(Events.mirrored(ID, "m", false));

    @Test
    void aDeletedTopicLosesItsState() {
        ClusterDelta delta = image.replay(List.of(Events.topicDeleted(ID)), 9);
        assertThat(delta.after().mirrors().topic(ID)).isNull();
        assertThat(delta.mirrorsChanged()).isTrue();
        assertThat(ClusterDelta.between(image, delta.after()).mirrorsChanged()).isTrue();
    }

    @Test
    void aPromotedTopicKeepsItsEraWhenItsMirrorIsRemoved() {
        assertThat(image.replay(Events.mirrored(ID, "m", true)).replay(REMOVED).mirrors().topic(ID))
                .isEqualTo(Events.mirrored(ID, "", true).getMirroredTopicChanged());
    }

    /** A release without mirrors keeps their records as they came, at the end of its snapshots. */
    @Test
    void aSnapshotOfAnEarlierReleaseMayHaveTheStateOfADeletedTopic() {
        ImageReplay snapshot = ImageReplay.ofSnapshot(SnapshotHeader.getDefaultInstance());
        snapshot.replay(Events.record().setMirrorChanged(Events.mirror("m")).build());
        snapshot.replay(Events.mirrored(ID, "m", false));
        assertThat(snapshot.finish(9).after().mirrors())
                .isEqualTo(image.replay(Events.topicDeleted(ID)).mirrors());
    }

    @Test
    void aCopyNeedsItsTopicAndItsMirror() {
        for (MetadataRecord each : List.of(REMOVED, Events.mirrored(ID, "other", false),
                Events.mirrored(new Uuid(2, 2), "m", false)))
            assertThatThrownBy(() -> image.replay(each)).isInstanceOf(ContradictingRecord.class);
    }

    @Test
    void itsTextsHaveNoSecrets() {
        assertThat(image.mirrors() + MirrorEventFormatter.mirror(Events.mirror("m").build()))
                .contains("ssl.key.password").doesNotContain("hunter2");
    }
}
