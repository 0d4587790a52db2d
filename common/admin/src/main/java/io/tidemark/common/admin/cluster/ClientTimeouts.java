package io.tidemark.common.admin.cluster;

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
    private static final String DELIVERY = ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG;

    /** An operation has time for a request and one retry. */
    private static final int REQUESTS_PER_OPERATION = 2;

    /** The default of Kafka's producer. Its delivery timeout, unless one is set, follows this one by itself. */
    private static final int PRODUCER_REQUEST_MS = 30_000;

    private ClientTimeouts() {}

    /** Returns the settings of an admin client. */
    static Map<String, Object> forAdmin(Map<String, Object> defaults, Map<String, Object> given) {
        return combine(defaults, given, CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG);
    }

    /**
     * Returns the setting that gives a request two thirds of an admin operation's time, unless the operator has set its own.
     * The rest is for another broker, in case the first has frozen.
     */
    static Map<String, Object> forChange(Map<String, Object> ofAdmin, Map<String, Object> given) {
        try {
            long operationMs = number(ofAdmin, CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG);
            return operationMs == 0 || given.containsKey(REQUEST) ? Map.of()
                    : Map.of(REQUEST, (int) (operationMs * 2 / 3));
        } catch (NumberFormatException placeholder) {
            return Map.of();
        }
    }

    /** Returns how long an admin client waits for one response; without end if only the client can resolve the value. */
    static long requestMs(Map<String, Object> ofAdmin) {
        try {
            return ofAdmin.containsKey(REQUEST) ? number(ofAdmin, REQUEST) : Long.MAX_VALUE;
        } catch (NumberFormatException placeholder) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns the settings of a producer. */
    static Map<String, Object> forProducer(Map<String, Object> defaults, Map<String, Object> given) {
        Map<String, Object> withRequest = new HashMap<>(defaults);
        withRequest.putIfAbsent(REQUEST, PRODUCER_REQUEST_MS);
        return combine(withRequest, given, DELIVERY);
    }

    private static Map<String, Object> combine(Map<String, Object> defaults, Map<String, Object> given,
            String operation) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.putAll(given);
        if (!all.containsKey(operation))
            return all;
        try {
            long requestMs = number(all, REQUEST);
            long operationMs = number(all, operation);
            long lingerMs = operation.equals(DELIVERY) ? number(all, ProducerConfig.LINGER_MS_CONFIG) : 0;
            if (!given.containsKey(operation))
                all.put(operation, Math.clamp(requestMs * REQUESTS_PER_OPERATION + lingerMs,
                        (int) operationMs, Integer.MAX_VALUE));
            else if (!given.containsKey(REQUEST))
                all.put(REQUEST,
                        Math.clamp((operationMs - lingerMs) / REQUESTS_PER_OPERATION, 0, (int) requestMs));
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
