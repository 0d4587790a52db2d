package io.tidemark.broker.quota;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The field {@code throttle_time_ms} of a response. Kafka's generated classes have it in common, but no interface for
 * it. Found by reflection once for each class; safe on any thread.
 */
final class ThrottleTime {
    private record Accessors(Method getter, Method setter) {}

    private static final ClassValue<Optional<Accessors>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Optional<Accessors> computeValue(Class<?> response) {
            try {
                return Optional.of(new Accessors(response.getMethod("throttleTimeMs"),
                        response.getMethod("setThrottleTimeMs", int.class)));
            } catch (NoSuchMethodException without) {
                return Optional.empty();
            }
        }
    };

    private ThrottleTime() {}

    /** Returns the delay that a response reports; 0 if it has no such field. */
    static int of(ApiMessage response) {
        return ACCESSORS.get(response.getClass()).map(each -> (int) call(each.getter(), response)).orElse(0);
    }

    /** Sets the delay, if the response has such a field. */
    static void set(ApiMessage response, long delayMs) {
        int bounded = (int) Math.min(delayMs, Integer.MAX_VALUE);
        ACCESSORS.get(response.getClass()).ifPresent(each -> call(each.setter(), response, bounded));
    }

    private static Object call(Method method, ApiMessage response, Object... arguments) {
        try {
            return method.invoke(response, arguments);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(method + " cannot be called", e);
        }
    }
}
