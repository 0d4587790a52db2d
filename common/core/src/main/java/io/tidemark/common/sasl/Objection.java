package io.tidemark.common.sasl;

/**
 * Why a client may not log in.
 *
 * @param kind one of a few constants, without the client's input, so that equal cases can be counted
 * @param sentence for the operator, without a full stop; may quote the client's input, but never a password or a token
 */
public record Objection(String kind, String sentence) {}
