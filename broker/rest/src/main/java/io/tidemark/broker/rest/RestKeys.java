package io.tidemark.broker.rest;

import io.tidemark.broker.rest.webhook.WebhookSettings;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.ValueType;
import java.util.List;
import java.util.Optional;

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

    public static final ConfigKey<String> HTTP_WEBHOOKS = TABLE.text("http.webhooks", "").own().served()
            .doc("The webhooks whose signature replaces a login, with semicolons between them, such as"
                    + " `name=shop signature=stripe topic=payments user=stripe`.");

    public static final ConfigKey<Optional<Secret>> HTTP_WEBHOOK_SECRETS = TABLE
            .optional("http.webhook.secrets", ValueType.SECRET).own().served()
            .doc("The secrets of `http.webhooks`, as `NAME=SECRET` with commas between them. A name may occur twice"
                    + " while its secret is rotated.");

    @Override
    public Optional<String> problem(ConfigValues values) {
        try {
            WebhookSettings.parse(values.get(HTTP_WEBHOOKS), values.get(HTTP_WEBHOOK_SECRETS));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
