package io.tidemark.deploy.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.tier.ObjectNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The topic orders was undeleted as old, and its objects have stayed where they were. */
class RenamedTopicTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final String FOLDER = ObjectNames.folderOf("orders", ID) + "0/";
    private static final CatalogTopic DESCRIBED = new CatalogTopic(1, "orders", "old", "", ID.toString(),
            "cluster", 0,
            0, 1, 3, Map.of(), Map.of());

    private final ObjectStore store;

    RenamedTopicTest(@TempDir Path directory) throws IOException {
        store = DirectoryStore.open(OsDisk.INSTANCE, directory, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE);
        store.put(FOLDER + "leader-0000000005", Contents.of(ByteBuffer.allocate(1)));
    }

    @Test
    void aRestoreGivesItTheNewNameAndTheOldFolder() throws IOException {
        NewTopic request = TopicRestore.read(store, DESCRIBED, false).request(1, new Config(List.of()));
        assertThat(request.name()).isEqualTo("old");
        assertThat(request.configs()).containsEntry(RestoredTopic.CONFIG, ID + ":1005:orders");
    }

    @Test
    void aRepairFindsItsFolderWithOrWithoutADescription() throws IOException {
        for (List<CatalogTopic> described : List.of(List.of(DESCRIBED), List.<CatalogTopic>of()))
            assertThat(new TopicFolders(store, described).locate(new TopicIdPartition(ID, 0, "old")).folder())
                    .isEqualTo(FOLDER);
    }
}
