package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MetadataLogDirectoryTest {
    private static final Path FIRST = Path.of("/first");
    private static final Path SECOND = Path.of("/second");
    private static final Uuid VOTER = new Uuid(1, 1);
    private static final Uuid EARLIER = new Uuid(2, 2);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final SeededRandomness randomness = new SeededRandomness(1);
    private final MetadataLogDirectory shared = new MetadataLogDirectory(disk, FIRST,
            List.of(FIRST, SECOND));
    private final MetadataLogDirectory separate = new MetadataLogDirectory(disk, FIRST, List.of(SECOND));

    private void write(Path directory, MetaProperties properties) throws Exception {
        disk.createDirectories(directory);
        properties.write(disk, directory);
    }

    private MetaProperties read(Path directory) throws Exception {
        MetaProperties found = MetaProperties.read(disk, directory);
        if (found == null)
            throw new AssertionError(directory + " is not formatted");
        return found;
    }

    @Test
    void aBrokersDirectoryGetsTheVotersIdAndKeepsItsOwnAsAFormerOne() throws Exception {
        write(FIRST, new MetaProperties(3, "ours", EARLIER));
        shared.align(new VoterFile(3, VOTER, "ours"), randomness);
        assertThat(read(FIRST)).isEqualTo(new MetaProperties(3, "ours", VOTER, List.of(EARLIER), false));
        shared.align(new VoterFile(3, VOTER, "ours"), randomness);
        assertThat(read(FIRST).ids()).containsExactly(VOTER, EARLIER);
    }

    @Test
    void aMetadataLogThatWasMovedTakesItsIdAlong() throws Exception {
        write(FIRST, new MetaProperties(3, "ours", EARLIER));
        write(SECOND, new MetaProperties(3, "ours", VOTER));
        shared.align(new VoterFile(3, VOTER, "ours"), randomness);
        assertThat(read(FIRST).directoryId()).isEqualTo(VOTER);
        assertThat(read(SECOND).directoryId()).isNotEqualTo(VOTER);
        assertThat(read(SECOND).formerDirectoryIds()).containsExactly(VOTER);
    }

    @Test
    void withoutABrokerTheControllerWritesTheFileOnceItKnowsItsCluster() throws Exception {
        VoterFile joining = new VoterFile(3, VOTER, "");
        separate.align(joining, randomness);
        assertThat(MetaProperties.read(disk, FIRST)).isNull();
        separate.copy(joining, "ours");
        assertThat(read(FIRST)).isEqualTo(new MetaProperties(3, "ours", VOTER, List.of(), true));
        separate.align(new VoterFile(3, EARLIER, "ours"), randomness);
        assertThat(read(FIRST).directoryId()).isEqualTo(EARLIER);
        shared.copy(joining, "theirs");
        assertThat(read(FIRST).clusterId()).isEqualTo("ours");
    }

    /** With an empty cluster under the same id, brokers would delete their partitions. */
    @Test
    void aClusterWhoseLogIsLostIsNotFormedAgainUnderItsId() throws Exception {
        separate.copy(new VoterFile(3, VOTER, ""), "ours");
        assertThat(separate.clusterIdToForm(3, randomness)).isNotEqualTo("ours");
        write(FIRST, new MetaProperties(3, "formatted", EARLIER));
        assertThat(separate.clusterIdToForm(3, randomness)).isEqualTo("formatted");
    }

    @Test
    void anotherNodesDirectoryIsRefusedBeforeAnythingIsWritten() throws Exception {
        write(FIRST, new MetaProperties(5, "ours", EARLIER));
        assertThatThrownBy(() -> separate.clusterIdToForm(3, randomness)).isInstanceOf(IdentityRefused.class)
                .hasMessageContaining("/first belongs to node 5, not to node 3");
    }
}
