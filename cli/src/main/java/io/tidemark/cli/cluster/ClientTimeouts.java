package io.tidemark.cli.cluster;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Combines a command's default timeouts with the operator's settings. Kafka's clients refuse a timeout for a whole
 * operation that is shorter than the one for a request, so a default follows the timeout that the operator has set.
 */
final class ClientTimeouts {
    private static final String REQUEST = CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG;

    /** An operation has time for a request and one retry. */
    private static final int REQUESTS_PER_OPERATION = 2;

    private ClientTimeouts() {}

    /** Returns the settings of an admin client. */
    static Map<String, Object> forAdmin(Map<String, Object> defaults, Map<String, Object> given) {
        return combine(defaults, given, CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG);
    }

    /** Returns the settings of a producer. */
    static Map<String, Object> forProducer(Map<String, Object> defaults, Map<String, Object> given) {
        return combine(defaults, given, ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG);
    }

    private static Map<String, Object> combine(Map<String, Object> defaults, Map<String, Object> given,
            String operation) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.putAll(given);
        if (!defaults.containsKey(operation) || !defaults.containsKey(REQUEST))
            return all;
        try {
            long requestMs = number(all, REQUEST);
            long operationMs = number(all, operation);
            if (!given.containsKey(operation))
                all.put(operation, Math.clamp(
                        requestMs * REQUESTS_PER_OPERATION + number(all, ProducerConfig.LINGER_MS_CONFIG),
                        (int) operationMs, Integer.MAX_VALUE));
            else if (!given.containsKey(REQUEST))
                all.put(REQUEST, (int) Math.min(requestMs, operationMs / REQUESTS_PER_OPERATION));
        } catch (NumberFormatException placeholder) {
            // The client resolves the value or reports it, and its own defaults suit any other.
            all.keySet().removeIf(
                    key -> (key.equals(operation) || key.equals(REQUEST)) && !given.containsKey(key));
        }
        return all;
    }

    private static long number(Map<String, Object> settings, String key) {
        return Integer.parseInt(settings.getOrDefault(key, 0).toString().strip());
    }
}
