package io.tidemark.common.metrics;

/** Says in one sentence why a {@link MetricSource} has no values now. Nothing is broken; the next page may have them. */
public final class ValuesUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ValuesUnavailableException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
