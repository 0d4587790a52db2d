package io.tidemark.testing.system.cluster;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageFingerprint;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.system.OsDisk;
import io.tidemark.controller.inspect.LoadedMetadata;
import io.tidemark.controller.inspect.MetadataEntrySink;
import io.tidemark.controller.inspect.MetadataLogReader;
import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.testing.cluster.MetadataWriter;
import io.tidemark.testing.cluster.MetadataWriter.Acknowledged;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the metadata log of a stopped controller. */
public final class MetadataOnDisk {
    private final ClusterImage image;
    private final Map<String, List<String>> retentions = new HashMap<>();
    private final List<String> damages = new ArrayList<>();

    private MetadataOnDisk(ClusterImage image) {
        this.image = image;
    }

    /** Reads a directory {@code __cluster_metadata-0} whose log is complete from its beginning. */
    public static MetadataOnDisk read(Path directory) throws Exception {
        MetadataOnDisk found = new MetadataOnDisk(
                LoadedMetadata.ofDirectory(OsDisk.INSTANCE, directory).image());
        MetadataLogReader reader = new MetadataLogReader(OsDisk.INSTANCE, 0, found.new Values());
        try (Stream<Path> files = Files.list(directory)) {
            for (Path segment : files.filter(each -> each.toString().endsWith(".log")).sorted().toList())
                reader.run(segment);
        }
        return found;
    }

    public ClusterImage image() {
        return image;
    }

    /** Returns equal strings for equal images. */
    public String fingerprint() {
        return ImageFingerprint.of(image);
    }

    /** Returns the values of a topic's retention.ms in all effective batches, in log order. */
    public List<String> retentions(String topic) {
        return retentions.getOrDefault(topic, List.of());
    }

    /** Returns the values of a topic's retention.ms that occur more than once. */
    public Set<String> duplicates(String topic) {
        Set<String> seen = new HashSet<>();
        return retentions(topic).stream().filter(value -> !seen.add(value)).collect(Collectors.toSet());
    }

    /** Returns the acknowledged values of a writer that are not in the log. */
    public List<Long> missing(MetadataWriter writer) {
        Set<String> logged = new HashSet<>(retentions(writer.topic()));
        return writer.acknowledged().stream().map(Acknowledged::value)
                .filter(value -> !logged.contains(Long.toString(value))).toList();
    }

    /** Returns the damaged places, apart from an incomplete end of the log after a kill. */
    public List<String> damages() {
        return damages;
    }

    private final class Values implements MetadataEntrySink {
        private ClusterImage before = ClusterImage.EMPTY;

        @Override
        public void entry(EntryPosition entryPosition, LoggedEntry entry) {
            if (!(entry instanceof LoggedEntry.Events(var batch)))
                return;
            var replayed = before.replay(batch, entryPosition.offset() + 1);
            before = replayed.after();
            if (replayed.followed())
                batch.getRecordsList().forEach(this::note);
        }

        private void note(MetadataRecord record) {
            for (ConfigEntry entry : record.getConfigChanged().getEntriesList()) {
                if (entry.getKey().equals("retention.ms"))
                    retentions.computeIfAbsent(record.getConfigChanged().getName(), _ -> new ArrayList<>())
                            .add(entry.getValue());
            }
        }

        @Override
        public void damage(Finding finding) {
            damages.add(finding.toString());
        }

        @Override
        public void note(Finding finding) {}

        @Override
        public boolean wantsMore() {
            return true;
        }
    }
}
