package io.tidemark.deploy.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.tier.ObjectNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a sweep deletes, and what it keeps for lack of evidence. */
class OrphanSearchTest {
    private static final Uuid ORDERS = new Uuid(7, 7);
    private static final String FOLDER = ObjectNames.folderOf("orders", ORDERS) + "0/";
    private static final String SEGMENT = FOLDER + "00000000000000000000-1-0000002a.log";
    private static final String HEARTBEAT = "catalog/clusters/other";

    private final ObjectStore store;
    private final List<String> problems = new ArrayList<>();

    OrphanSearchTest(@TempDir Path directory) throws IOException {
        store = DirectoryStore.open(OsDisk.INSTANCE, directory, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE);
        put(SEGMENT, "");
    }

    private void put(String name, String content) throws IOException {
        store.put(name, Contents.of(StandardCharsets.UTF_8.encode(content)));
    }

    private List<String> orphans(boolean isInCluster, Set<Uuid> abandoned) throws Exception {
        return new OrphanSearch(new Catalog(store), _ -> isInCluster,
                new OrphanSearch.Criteria(Long.MAX_VALUE, true, abandoned), problems::add).run().stream()
                .flatMap(each -> each.objects().stream()).map(StoredObject::name).toList();
    }

    @Test
    void aTopicThatNothingDescribesGoesOnlyWhenItIsAbandoned() throws Exception {
        put(HEARTBEAT, """
                {"format":1,"clusterId":"other","writtenMs":0,"intervalMs":1,"topicIds":["%s"]}"""
                .formatted(ORDERS));
        assertThat(orphans(false, Set.of())).isEmpty();
        assertThat(orphans(false, Set.of(ORDERS))).containsExactly(SEGMENT, HEARTBEAT);
    }

    @Test
    void segmentsWithoutAManifestAreReportedAndKept() throws Exception {
        assertThat(orphans(true, Set.of())).isEmpty();
        assertThat(problems).singleElement().asString().contains(FOLDER, "is missing");
    }

    @Test
    void onlyItsOwnClusterDeletesTheDivergedSegmentsOfATopic() throws Exception {
        put(Catalog.nameOf(ORDERS), "");
        put(FOLDER + "manifest-0000000002-0000000000", """
                {"format":1,"topic":"orders","topicId":"%s","partition":0,"logStartOffset":0,"segments":[],
                 "cleaned":{"endOffset":0,"firstTombstone":-1,"expiringBelow":0,"expiringSinceMs":0}}"""
                .formatted(ORDERS));
        assertThat(orphans(false, Set.of())).isEmpty();
        assertThat(orphans(true, Set.of())).containsExactly(SEGMENT);
    }
}
