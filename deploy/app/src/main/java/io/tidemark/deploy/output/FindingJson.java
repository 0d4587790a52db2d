package io.tidemark.deploy.output;

import io.tidemark.replication.inspect.Finding;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A finding in JSON. Position and offset are null if it has none. */
public record FindingJson(Path file, @Nullable Long position, @Nullable Long offset, String what) {
    public static FindingJson of(Finding finding) {
        return new FindingJson(finding.file(), finding.position() < 0 ? null : (Long) finding.position(),
                finding.offset() < 0 ? null : (Long) finding.offset(), finding.description());
    }

    public static List<FindingJson> of(List<Finding> findings) {
        return findings.stream().map(FindingJson::of).toList();
    }
}
