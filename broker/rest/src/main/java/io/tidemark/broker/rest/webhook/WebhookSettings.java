package io.tidemark.broker.rest.webhook;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.config.key.Secret;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Parses {@code http.webhooks} and {@code http.webhook.secrets}. Only a node's file has them: a webhook acts as any user
 * that it names, so no right in the cluster must suffice to define one. No message quotes a part of the secrets.
 */
public final class WebhookSettings {
    /** Anyone can try a guess with one request. */
    private static final int MIN_SECRET_CHARS = 16;
    /** The old one and the new one. Each costs a hash of every body that claims a signature. */
    private static final int MAX_SECRETS = 2;
    private static final Pattern NAME = Pattern.compile("[\\w-]+");
    private static final List<String> OPTIONS = Stream
            .concat(Stream.of("name", "signature", "topic", "user"), WebhookOptions.NAMES.stream()).toList();

    private WebhookSettings() {}

    /** Returns the webhooks; throws an {@link IllegalArgumentException} with a sentence for the operator. */
    public static SignedWebhooks parse(String definitions, Optional<Secret> secretList) {
        Map<String, List<Secret>> secrets = secrets(secretList.map(Secret::reveal).orElse(""));
        Map<String, SignedWebhook> webhooks = new HashMap<>();
        for (String each : items(definitions, ";")) {
            try {
                Map<String, List<String>> options = options(each);
                String name = required(options, "name");
                if (!NAME.matcher(name).matches() || webhooks.containsKey(name))
                    throw RestError.malformed("name must be unique, and have only letters, digits, - and _.");
                webhooks.put(name, webhook(options, secrets.getOrDefault(name, List.of())));
            } catch (RestError e) {
                throw new IllegalArgumentException(
                        "Webhook " + (webhooks.size() + 1) + " of http.webhooks is wrong: " + e.message(), e);
            }
        }
        if (!webhooks.keySet().containsAll(secrets.keySet()))
            throw new IllegalArgumentException(
                    "http.webhook.secrets has a name that http.webhooks lacks, or a secret with a comma.");
        return new SignedWebhooks(Map.copyOf(webhooks));
    }

    private static List<String> items(String text, String separator) {
        return Stream.of(text.split(separator)).map(String::strip).filter(each -> !each.isEmpty()).toList();
    }

    private static Map<String, List<Secret>> secrets(String text) {
        Map<String, List<Secret>> byName = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (String each : items(text, ",")) {
            String[] pair = each.split("\\s*=\\s*", 2);
            if (pair.length < 2 || pair[1].length() < MIN_SECRET_CHARS)
                throw new IllegalArgumentException(
                        "Each item of http.webhook.secrets must be NAME=SECRET, with a"
                                + " secret of at least " + MIN_SECRET_CHARS
                                + " characters and without a comma.");
            if (!seen.add(pair[1]))
                throw new IllegalArgumentException(
                        "http.webhook.secrets has a secret twice. The URL is not signed,"
                                + " so a request for one webhook would be valid for the other: give each its own secret.");
            byName.computeIfAbsent(pair[0], _ -> new ArrayList<>()).add(new Secret(pair[1]));
        }
        return byName;
    }

    private static Map<String, List<String>> options(String definition) {
        Map<String, List<String>> options = new HashMap<>();
        for (String each : items(definition, "\\s")) {
            String[] pair = each.split("=", 2);
            if (pair.length < 2 || !OPTIONS.contains(pair[0]))
                throw RestError.malformed(
                        "each word must be OPTION=VALUE, where OPTION is one of " + String.join(", ", OPTIONS)
                                + ".");
            options.computeIfAbsent(pair[0], _ -> new ArrayList<>()).add(pair[1]);
        }
        return options;
    }

    private static String required(Map<String, List<String>> options, String name) {
        String value = WebhookOptions.single(options, name);
        if (value == null || value.isEmpty())
            throw RestError.malformed(name + " is missing.");
        return value;
    }

    private static SignedWebhook webhook(Map<String, List<String>> options, List<Secret> secrets) {
        SignatureScheme scheme = switch (required(options, "signature")) {
            case "github" -> SignatureScheme.GITHUB;
            case "stripe" -> SignatureScheme.STRIPE;
            default -> throw RestError.malformed("signature must be github or stripe.");
        };
        String topic = required(options, "topic");
        if (!Topic.isValid(topic))
            throw RestError.malformed("topic must be a valid name of a topic.");
        if (options.containsKey("key_header"))
            throw RestError.malformed("headers are not signed, so the key must come from key_field.");
        if (secrets.isEmpty() || secrets.size() > MAX_SECRETS)
            throw RestError.malformed("http.webhook.secrets must have one or two secrets with its name.");
        String user = required(options, "user").replaceFirst("^User:", "");
        return new SignedWebhook(topic, WebhookOptions.of(options),
                new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user),
                scheme, secrets);
    }
}
