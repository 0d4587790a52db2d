package io.tidemark.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirroredTopicDescription;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReverseMirrorCommandTest {
    private static final MirrorChanged ALL = DefinitionOptions.defaults("move");
    private static final MirrorChanged RUNNING = ALL.toBuilder().setTopics("a").setCopiesAccess(false)
            .setMaxBytesPerSecond(5).build();

    @Test
    void aLaterTopicIsAddedOnceAndTheOtherOptionsStay() {
        MirrorChanged wanted = ALL.toBuilder().setTopics("a|b\\.c").setCopiesAccess(false).build();
        MirrorChanged extended = ReverseMirrorCommand.extended(RUNNING, wanted, Set.of("a", "b.c"), false,
                Set.of());
        assertThat(extended).isEqualTo(RUNNING.toBuilder().setTopics("b\\.c|a").build());
        assertThat(ReverseMirrorCommand.extended(extended, wanted, Set.of("a", "b.c"), false, Set.of()))
                .isEqualTo(extended);
    }

    @Test
    void afterTheLastPromotionItTakesOverNewTopicsAndAccess() {
        MirrorChanged extended = ReverseMirrorCommand.extended(RUNNING, ALL, Set.of("a"), true, Set.of());
        assertThat(NamePattern.topicsOf(extended)).accepts("a", "new");
        assertThat(extended.getCopiesAccess()).isTrue();
        assertThat(ReverseMirrorCommand.extended(extended, ALL, Set.of("a"), true, Set.of()))
                .isEqualTo(extended);
    }

    @Test
    void aTopicThatHasMovedBackIsNotReversedAgain() {
        MirrorView forward = view(promoted("back", 1), promoted("again", 3), promoted("later", 1));
        MirrorView own = view(promoted("back", 2), promoted("again", 2));
        assertThat(ReverseMirrorCommand.selected(forward, ALL, Optional.of(own)))
                .extracting(MirroredTopicDescription::getName).containsExactly("again", "later");
    }

    private static MirroredTopicDescription promoted(String name, int era) {
        UuidValue id = UuidValue.newBuilder().setLow(name.hashCode()).build();
        return MirroredTopicDescription.newBuilder().setName(name)
                .setState(MirroredTopicChanged.newBuilder().setTopicId(id).setSourceTopicId(id)
                        .setPromoted(true).setEra(era))
                .build();
    }

    private static MirrorView view(MirroredTopicDescription... topics) {
        return new MirrorView(List
                .of(MirrorDescription.newBuilder().setDefinition(ALL).addAllTopics(List.of(topics)).build()),
                List.of());
    }
}
