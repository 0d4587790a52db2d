package io.tidemark.testing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/** Checks that a node can load an image from its snapshot. */
public final class ImageRoundTrip {
    private ImageRoundTrip() {}

    public static void check(ClusterImage image) throws MalformedSnapshot {
        ImageReader reader = new ImageReader();
        for (MetadataRecord record : snapshot(image))
            reader.accept(record);
        assertThat(snapshot(reader.finish())).isEqualTo(snapshot(image));
    }

    private static List<MetadataRecord> snapshot(ClusterImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        new ImageWriter(image).forEachRemaining(records::add);
        return records;
    }
}
