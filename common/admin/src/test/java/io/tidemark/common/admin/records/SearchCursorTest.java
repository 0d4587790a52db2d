package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class SearchCursorTest {
    @Test
    void aSearchThatContinuesFromAUrlKeepsWhatItHasSkipped() throws CommandException {
        SearchCursor cursor = new SearchCursor(new Uuid(-1, 2),
                List.of(new SearchCursor.Span(3, 10, 4, 0, 2, OptionalLong.of(1_800_000_000_000L)),
                        SearchCursor.Span.of(4, 7, 0),
                        new SearchCursor.Span(5, 9, 8, 0, 0, OptionalLong.of(-1))),
                1);

        SearchCursor decoded = SearchCursor.decode(cursor.encode());

        assertThat(decoded).isEqualTo(cursor);
        assertThat(new PartitionSearch(decoded.spans().getFirst()).span().text())
                .isEqualTo("partition 3: offsets 4 to 9, except 2 skipped; not offsets 0 to 3");
    }
}
