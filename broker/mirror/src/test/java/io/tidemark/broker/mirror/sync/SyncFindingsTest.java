package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.mirror.MirrorFinding;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class SyncFindingsTest {
    private final SyncFindings findings = new SyncFindings();

    @Test
    void noPromotionReliesOnARoundWithUnstableOffsets() {
        findings.unstable("shop");
        assertThat(findings.isFinal()).isFalse();
        assertThat(findings.toList()).singleElement().matches(MirrorFinding::getBlocking);
    }

    @Test
    void surplusFindingsAreCountedAndDisplaceNoBlockingOne() {
        for (int i = 0; i < SyncFindings.MAX_PER_KIND + 7; i++)
            findings.note("group", "g" + i, "listed");
        findings.block("group", "last", "blocks");
        assertThat(findings.toList()).hasSize(SyncFindings.MAX_PER_KIND + 2)
                .extracting(MirrorFinding::getMessage)
                .endsWith("blocks", "7 more are not listed.");
    }

    @Test
    void onlyAnEssentialPartThatFailsMakesTheRoundIncomplete() {
        Runnable denied = () -> SyncFailure.requireSuccess(Errors.CLUSTER_AUTHORIZATION_FAILED.code(), "ACLs",
                "Describe");
        findings.inform("user", denied);
        assertThat(findings.isComplete()).isTrue();
        assertThat(findings.attempt("acl", "", denied)).isFalse();
        assertThat(findings.isComplete()).isFalse();
        assertThat(findings.toList().getLast().getMessage()).endsWith("--operation Describe --cluster");
    }
}
