package io.tidemark.common.config.key;

/** The result of parsing a value. */
public sealed interface Parsed<T> {
    /** A valid value. */
    record Good<T>(T value) implements Parsed<T> {}

    /**
     * An invalid value.
     *
     * @param problem names the key, the value (unless it is secret) and the valid values, without a full stop
     * @param without describes the effect of not setting the key, as the end of "to ..."
     */
    record Bad<T>(String problem, String without) implements Parsed<T> {
        /** The message for a value in a node's file. */
        public String inFile() {
            return problem + ": correct the line, or remove it to " + without + ".";
        }

        /** The message for a value in a client's request. */
        public String inRequest() {
            return problem + ": give another value, or leave the key out to " + without + ".";
        }
    }
}
