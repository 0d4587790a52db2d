package io.tidemark.common.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * The two entries to Jackson, both with its default limits on depth and length. A user sets further features on its own
 * parser, generator or reader; only other limits need another factory. Safe on any thread.
 */
public final class SharedJson {
    /** For parsers and generators. It interns no names, since those come from clients. */
    public static final JsonFactory STREAMS = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES).build();

    private SharedJson() {}

    /** Returns the mapper for trees and records. It is created at its first use, which most commands are spared. */
    public static JsonMapper mapper() {
        return LazyMapper.INSTANCE;
    }

    private static final class LazyMapper {
        static final JsonMapper INSTANCE = JsonMapper.builder()
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();
    }
}
