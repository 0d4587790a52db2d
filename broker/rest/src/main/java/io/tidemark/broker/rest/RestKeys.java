package io.tidemark.broker.rest;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.ValueType;
import java.util.List;

/** The keys of records over HTTP. */
public final class RestKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Records over HTTP");

    public static final ConfigKey<Boolean> HTTP_RECORDS_ENABLE = TABLE.flag("http.records.enable", false)
            .own()
            .served().doc("Whether `http.listener` serves records and queues.");

    public static final ConfigKey<List<String>> HTTP_RECORDS_ALLOWED_ORIGINS = TABLE
            .key("http.records.allowed.origins", ValueType.LIST).defaultsTo(List.of())
            .matching("origins without a path, such as https://example.com",
                    origins -> origins.stream().allMatch(each -> each.matches("https?://[\\w.:\\[\\]-]+")))
            .own().served()
            .doc("The origins whose pages may use records and queues from a browser, such as `https://example.com`.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
