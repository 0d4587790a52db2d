package io.tidemark.cli.verify.history;

/**
 * Names an operation.
 *
 * @param file the name of the file that has it
 * @param number its number in the file, after {@code "begin":} and {@code "end":}
 */
public record OperationId(String file, long number) {
    /** The bits of a number. */
    public static final int NUMBER_BITS = 48;

    @Override
    public String toString() {
        return file + " operation " + number;
    }
}
