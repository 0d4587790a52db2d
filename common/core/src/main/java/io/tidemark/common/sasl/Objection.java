package io.tidemark.common.sasl;

/**
 * Why a client may not log in.
 *
 * @param kind one of a few constants, without the client's input, so that equal cases can be counted
 * @param sentence for the operator, without a full stop; may quote the client's input, but never a password or a token
 * @param user the name under which the client has tried to log in; empty if there is none
 */
public record Objection(String kind, String sentence, String user) {
    public Objection(String kind, String sentence) {
        this(kind, sentence, "");
    }
}
