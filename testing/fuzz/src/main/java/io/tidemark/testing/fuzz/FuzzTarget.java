package io.tidemark.testing.fuzz;

import java.util.List;

/**
 * A parser, and what must hold for any input to it. A target is in the package of its parser. It opens no connection,
 * and no file that an input names.
 */
public interface FuzzTarget {
    /** Returns the inputs that the fuzzer starts from. The parser accepts each. */
    List<byte[]> validInputs() throws Exception;

    /**
     * Parses an input and checks the result. Anything that this method throws is a finding.
     *
     * @return false if the parser has refused the input in a way that its callers in the product handle
     */
    boolean accepts(byte[] input) throws Exception;

    /** Returns how much {@link #accepts} may allocate for an input of a few KiB, garbage and checks included. */
    default long maxAllocatedBytes() {
        return 16 << 20;
    }
}
